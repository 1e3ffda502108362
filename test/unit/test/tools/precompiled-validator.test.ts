import { createRequire } from "node:module";
import { runInThisContext } from "node:vm";
import type { ValidateFunction } from "ajv";
import { expect, it } from "vitest";
import { validator } from "../../../../constructs/spec/validator.js";
import { validatorSource } from "../../../tools/precompiled-validator.js";

it("the precompiled validator reports what the one compiled at run time does", () => {
  const module = {} as { exports: ValidateFunction };
  runInThisContext(`(module, require) => {${validatorSource()}}`)(module, createRequire(import.meta.url));
  const valid = { name: "demo", version: "1.36.3", iaas: { local: {} } };
  const invalid = {
    name: "Ü".repeat(70),
    iaas: { locale: {} },
    control_plane: { replicas: 2, zones: ["a", "a"] },
    node_groups: { "a b": { scaling_config: { desired_size: -1 }, taint: [{ key: 1 }] } },
  };
  const results = (validate: ValidateFunction) => [valid, invalid].map((spec) => [validate(spec), validate.errors]);
  expect(results(module.exports)).toEqual(results(validator()));
  expect(module.exports.errors?.length).toBeGreaterThan(5);
});
