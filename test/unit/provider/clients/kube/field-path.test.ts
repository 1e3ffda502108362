import { expect, it } from "vitest";
import { withoutField } from "../../../../../provider/clients/kube/field-path.js";

it.each([
  [".labels.a.b/c", { labels: { a: "1", "a.b/c": "2" } }, { labels: { a: "1" } }],
  ['.items[name="a]b"].image', { items: [{ name: "a]b", image: "x" }] }, { items: [{ name: "a]b" }] }],
  [
    '.ports[port=53,protocol="TCP"].name',
    {
      ports: [
        { port: 53, protocol: "UDP", name: "u" },
        { port: 53, name: "t" },
      ],
    },
    { ports: [{ port: 53, protocol: "UDP", name: "u" }, { port: 53 }] },
  ],
  ['.finalizers[="b"]', { finalizers: ["a", "b"] }, { finalizers: ["a"] }],
  [".spec.other", { spec: { replicas: 1 } }, { spec: { replicas: 1 } }],
])("removes %s", (path, before, after) => {
  expect(withoutField(before, path)).toEqual(after);
});
