// A cloud's Terraform provider in a filesystem mirror, as terraform init reads it. Built from its Go module: its releases are
// not where tests can fetch them.
import { link, mkdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { exists } from "../../../provider/clients/mirror/cache.js";
import { builtProgram } from "./built-module.js";

export interface PinnedProvider {
  /** "hetznercloud/hcloud" */
  readonly source: string;
  readonly version: string;
  /** The Go module whose root is the provider's program. */
  readonly module: string;
}

export interface ProviderBinary {
  /** Why it is not there; null when it is. In CI it must be there. */
  readonly missing: string | null;
  /** Folder for `filesystem_mirror` of a CLI configuration. */
  readonly mirror: string;
  readonly program: string;
}

/** Tofu asks another host for the same name. */
const hosts = ["registry.terraform.io", "registry.opentofu.org"];

export async function providerBinary({ source, version, module }: PinnedProvider, log: (line: string) => void): Promise<ProviderBinary> {
  const name = `terraform-provider-${source.split("/").at(-1)}`;
  const { missing, path } = await builtProgram({ module, version: `v${version}`, packages: [{ path: "", name }] }, log);
  if (missing !== null) return { missing, mirror: "", program: "" };
  const mirror = join(dirname(path), "mirror");
  for (const host of hosts) {
    const folder = join(mirror, host, source, version, `linux_${hostArchitecture()}`);
    const target = join(folder, `${name}_v${version}`);
    if (await exists(target)) continue;
    await mkdir(folder, { recursive: true });
    const part = join(mirror, `${process.pid}.part`);
    await rm(part, { force: true });
    await link(path, part);
    await rename(part, target);
  }
  return { missing: null, mirror, program: path };
}

/** A CLI configuration with which init takes `source` from `mirror`, and everything else from `others`. */
export function cliConfigFor(source: string, mirror: string, ...others: readonly string[]): string {
  const include = hosts.map((host) => JSON.stringify(`${host}/${source}`)).join(", ");
  const ours = `  filesystem_mirror {\n    path    = ${JSON.stringify(mirror)}\n    include = [${include}]\n  }\n`;
  const rest = others.map((path) => `  filesystem_mirror {\n    path    = ${JSON.stringify(path)}\n    exclude = [${include}]\n  }\n`);
  return `provider_installation {\n${ours}${rest.join("")}}\n`;
}
