import { expect, it } from "vitest";
import { parseDocuments, parseManifest } from "../../../../../provider/clients/kube/manifest.js";

it.each([
  ["yes", true],
  ["off", false],
  ["0644", 420],
  ["0x10", 16],
  ["1_000", 1000],
  ["1.10", 1.1],
  ["12:30", "12:30"],
  ["2020-01-01", "2020-01-01"],
  ["1234e567", "1234e567"],
  ['"yes"', "yes"],
  ["~", null],
  ["{ <<: { b: 1 }, c: 2, c: 3 }", { b: 1, c: 3 }],
])("reads %s as kubectl does", (text, value) => {
  expect(parseDocuments(`a: ${text}`)).toEqual([{ line: 1, value: { a: value } }]);
});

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
