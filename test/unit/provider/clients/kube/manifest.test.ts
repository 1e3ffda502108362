import { expect, it } from "vitest";
import { parseManifest } from "../../../../../provider/clients/kube/manifest.js";

it("skips empty documents, flattens lists and drops what a server has set", () => {
  const text = `\ufeff# nothing\r\n---\r\n---\r\nkind: List\r\nitems:\r\n- { apiVersion: v1, kind: Pod, metadata: { name: a, uid: b, labels: null } }\r\n`;
  expect(parseManifest(text)).toEqual([{ apiVersion: "v1", kind: "Pod", metadata: { name: "a" } }]);
});

it.each([
  ["a: 1\npassword: [secret", "line 2 is not valid YAML"],
  ["---\n---\nsecret", "the document at line 3 is a string, not a Kubernetes object"],
  ["{ apiVersion: v1, kind: Job, metadata: { generateName: secret } }", "needs metadata.name"],
  ["{ apiVersion: v1, kind: Pod, metadata: { name: a, namespace: a secret } }", "has an invalid metadata.namespace"],
  ["a: *secret", "cannot be resolved"],
])("refuses %j without quoting it", (text, message) => {
  expect(() => parseManifest(text)).toThrow(message);
  expect(() => parseManifest(text)).not.toThrow("secret");
});
