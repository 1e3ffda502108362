import { expect, it } from "vitest";
import { validateBoot } from "../../../../../provider/resources/boot/validate.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { partial } from "../../../../support/fixtures/values.js";

const part = { content_type: "text/x-shellscript", content: "#!/bin/sh\n" };

it.each<[ObjectValue, string]>([
  [{ spec: { endpoint_name: "api evil" } }, "spec.endpoint_name"],
  [{ spec: { component_flags: { "etcd.a=b\nc": "1" } } }, "spec.component_flags"],
  [{ spec: { component_flags: { "etcd.a": "\0" } } }, "spec.component_flags"],
  [{ spec: { user_data_parts: { 'a"b': part } } }, "spec.user_data_parts"],
  [{ spec: { user_data_parts: { a: { ...part, content_type: "text/plain\nX: y" } } } }, "spec.user_data_parts"],
  [{ labels: { a: "b,c=d" } }, "labels"],
  [{ taints: ["no-effect"] }, "taints"],
])("refuses %j", (config, path) => {
  expect(validateBoot(partial(config)).map((found) => `${found.code} ${found.path?.join(".")}`)).toEqual([`invalid-value ${path}`]);
});

it("accepts any other text as a flag's value, and values that are unknown", () => {
  const spec = { component_flags: { "kubelet.a": '$X %n "\n', "kubelet.b": unknown }, user_data_parts: { "my script.sh": part } };
  expect(
    validateBoot(partial({ spec, labels: { "example.org/a": "", b: unknown }, taints: ["a=b:NoSchedule", "c:NoExecute", unknown] })),
  ).toEqual([]);
});
