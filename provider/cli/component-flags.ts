// The flags that choose what a mirror or a machine image holds: Kubernetes versions and component overrides.

import { componentVersion, kubernetesVersion } from "../../constructs/spec/spellings.js";
import { UserError } from "../base/user-error.js";
import { type Components, componentsOf, defaultVersion, supportedVersions } from "../clients/mirror/versions.js";
import { type Flag, type FlagValues, first } from "./command.js";

const minorOf = (version: string): string => version.replace(/\.\d+$/, "");
const allowedVersions = `every patch of ${[...new Set(supportedVersions.map(minorOf))].join(", ")}`;

export const versionFlag: Flag = {
  name: "version",
  value: "VERSION",
  many: true,
  help: `Kubernetes: ${allowedVersions} (tested: ${supportedVersions.join(", ")}); may be repeated. Default ${defaultVersion}.`,
};

const overridable = [
  { flag: "containerd", component: "containerd" },
  { flag: "runc", component: "runc" },
  { flag: "cni", component: "cni" },
  { flag: "etcd", component: "etcd" },
  { flag: "kube-router", component: "kubeRouter" },
] as const;

export const overrideFlags: readonly Flag[] = overridable.map(({ flag }) => ({
  name: flag,
  value: "VERSION",
  help: `Replaces the pinned version, as component_versions.${flag.replace("-", "_")} does in a spec.`,
}));

function overridesFrom(flags: FlagValues): Partial<Components> {
  return Object.fromEntries(
    overridable.flatMap(({ flag, component }) => {
      const text = first(flags, flag);
      if (text === undefined) return [];
      if (!/^\d{1,4}\.\d{1,4}\.\d{1,4}$/.test(componentVersion(text)))
        throw new UserError(`--${flag} is "${text}". Allowed: major.minor.patch, such as ${componentsOf(defaultVersion)?.[component]}.`);
      return [[component, componentVersion(text)]];
    }),
  );
}

/** One entry for each --version, with the overrides applied to all of them. */
export function componentsFrom(flags: FlagValues): readonly Components[] {
  const overrides = overridesFrom(flags);
  return (flags.version ?? [defaultVersion]).map((version) => {
    const found = componentsOf(kubernetesVersion(version));
    if (!found) throw new UserError(`--version is "${version}". Supported: ${allowedVersions}, such as ${defaultVersion}.`);
    return { ...found, ...overrides };
  });
}
