// Hints name fields as the user writes them: camelCase in TypeScript, and the resource's own attributes in HCL.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { fromCamel, inCamel } from "../../../../constructs/spec/casing.js";
import { fieldNames } from "../../../../constructs/spec/field-names.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { type Problem, wordProblem } from "../../../../constructs/spec/problem.js";
import { clusterSchema } from "../../../../constructs/spec/schema.js";
import { inGroupResource } from "../../../../provider/composite/group-problem.js";

const hint = (fix: string, more: Partial<Problem> = {}): Problem => ({ code: "x", path: [], message: "m", fix, ...more });

describe("in TypeScript", () => {
  const errors = (over: object): string =>
    (parse(fromCamel({ name: "demo", version: "1.36.3", iaas: { local: {} }, ...over })).problems ?? [])
      .map((problem) => wordProblem(inCamel(problem)))
      .join("\n");
  const group = (over: object) => ({ nodeGroups: { web: { scalingConfig: { desiredSize: 1 }, ...over } } });

  it.each([
    [
      group({ instanceType: "x" }),
      /^nodeGroups.web.instanceType: .*allowed: scalingConfig, .*Fix: write instanceTypes, which takes a list$/,
    ],
    [group({ disk_size: 20 }), /^nodeGroups.web.disk_size: no such field .*Fix: write diskSize$/],
    [group({ updateConfig: { maxSurge: 0 } }), /maxSurge: is 0 without maxUnavailable.*Fix: increase maxSurge, or set maxUnavailable$/],
    [{ outpostConfig: {} }, /^outpostConfig: not supported by this version.*controlPlane.instanceType sets/],
    [{ vpcConfig: { egress: "x" } }, /^vpcConfig.egress: .*"nat_per_zone"/],
  ])("%j", (over, wanted) => expect(errors(over)).toMatch(wanted));

  it("leaves the user's keys and values alone", () => {
    const fix = 'set vpc_config.subnets.disk_size.public_cidr, not "network_id" or honest_pki.ca_hours; rename max_size';
    expect(inCamel(hint(fix, { path: ["tags", "max_size"], got: { min_size: 1 } }))).toMatchObject({
      path: ["tags", "max_size"],
      got: { min_size: 1 },
      fix: 'set vpcConfig.subnets.disk_size.publicCidr, not "network_id" or honest_pki.ca_hours; rename max_size',
    });
  });

  it("converts the field names inside the value found", () =>
    expect(inCamel(hint("", { path: ["control_plane", "extra_disks"], got: { disk_size: { size_gib: 1 } } })).got).toEqual({
      disk_size: { sizeGib: 1 },
    }));

  it("has no snake_case left in any sentence of a file that reports problems, except for names from outside the spec", () => {
    const root = join(import.meta.dirname, "../../../../constructs");
    const sentences = readdirSync(root, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".ts"))
      .map((file) => readFileSync(join(root, file), "utf8"))
      .filter((source) => /\bProblem\b/.test(source))
      .flatMap((source) => source.split("\n").filter((line) => !/^\s*(\/\/|\/?\*)|throw new/.test(line)))
      .flatMap((line) => [...line.replace(/\$\{[^{}]*\}/g, "X").matchAll(/"([^"]*)"|'([^']*)'|`([^`]*)`/g)])
      .map(([, ...texts]) => texts.find((text) => text !== undefined) ?? "")
      .filter((text) => /\w \w|^[a-z_]+\.[a-z_.]+$/.test(text) && !/^[a-z_]+\.[a-z_]+$/.test(text));
    expect(sentences.length).toBeGreaterThan(200);
    const left = sentences.flatMap((text) => inCamel(hint(text)).fix?.match(/\b[a-z][a-z0-9]*(_[a-z0-9]+)+\b/g) ?? []);
    const values =
      JSON.stringify(clusterSchema)
        .match(/"enum":\[[^\]]*\]/g)
        ?.join() ?? "";
    const foreign = /^(honest_|aws_|cloud_\w+_modules$|ebs_block_device$|prevent_destroy$|create_before_destroy$)/;
    expect([...new Set(left)].filter((word) => fieldNames.has(word) || !(foreign.test(word) || values.includes(`"${word}"`)))).toEqual([]);
  });
});

describe("on honest_node_group", () => {
  it.each([
    [["node_groups", "web", "taint", 0, "key"], "use node_groups.web.zones", "taint.0.key: m. Fix: use zones"],
    [["node_groups", "web"], "use another version", "name: m. Fix: use another version"],
    [["vpc_config", "cidr"], "raise max_surge", "vpc_config.cidr of honest_cluster: m. Fix: raise max_surge"],
    [
      ["node_groups", "web", "labels", "example.org/a"],
      "move it to control_plane.component_flags",
      "labels.example.org/a: m. Fix: move it to control_plane.component_flags of honest_cluster",
    ],
  ])("%j", (path, fix, wanted) => expect(wordProblem(inGroupResource(hint(fix, { path }), "web"))).toBe(wanted));
});
