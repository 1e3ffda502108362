import { expect, it } from "vitest";
import { componentsFrom } from "../../../../provider/cli/component-flags.js";
import { componentsOf, defaultVersion } from "../../../../provider/clients/mirror/versions.js";

it("gives the default version's pins without flags", () => expect(componentsFrom({})).toEqual([componentsOf(defaultVersion)]));

it("applies overrides to every version", () => {
  const flags = { containerd: ["2.3.8"], runc: ["v1.3.6"], cni: ["1.10.0"], etcd: ["3.6.17"], "kube-router": ["2.1.0"] };
  const overridden = { containerd: "2.3.8", runc: "1.3.6", cni: "1.10.0", etcd: "3.6.17", kubeRouter: "2.1.0" };
  expect(componentsFrom({ ...flags, version: ["1.36.3", "1.37.2"] })).toEqual([
    { ...componentsOf("1.36.3"), ...overridden },
    { ...componentsOf("1.37.2"), ...overridden },
  ]);
});

it.each([
  [{ version: ["1.20.0"] }, '--version is "1.20.0". Supported: every patch of 1.35, 1.36, 1.37'],
  [{ runc: ["latest"] }, '--runc is "latest". Allowed: major.minor.patch'],
])("rejects %j", (flags, message) => expect(() => componentsFrom(flags)).toThrow(message));

it("accepts any patch of a supported minor", () =>
  expect(componentsFrom({ version: ["1.36.9"] })).toEqual([{ ...componentsOf("1.36.3"), kubernetes: "1.36.9" }]));
