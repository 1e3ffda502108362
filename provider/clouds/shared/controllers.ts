// What a cloud tells about its upstream controller and CSI driver. The workloads around them are the same on every cloud.
import type { CloudIntegration } from "./integration.js";

export interface CloudInput extends CloudIntegration {
  readonly cluster: string;
}

/** A container of an upstream image. */
export interface Program {
  /** For an image without an entrypoint. */
  readonly command?: string;
  readonly args: readonly string[];
  /** Null values are left out. */
  readonly env: Readonly<Record<string, string | null>>;
  /** Variables that get the value of a key of the Secret. */
  readonly secretEnv?: Readonly<Record<string, string>>;
  /** The metadata service answers only root in the host's network (cloud-init/honest/prepare.py). */
  readonly needsMetadata: boolean;
}

export interface Driver {
  /** "ebs.csi.aws.com" */
  readonly name: string;
  readonly controller: Program;
  /** Runs on every worker and gets no credentials. */
  readonly node: Program & { readonly readsNodes: boolean };
  /** Fields of the StorageClass. */
  readonly storageClass: { readonly parameters: Readonly<Record<string, string>>; readonly allowedTopologies?: readonly object[] };
}

export interface CloudControllers {
  /** Files in `configFolder` that hold no credentials. */
  readonly files: Readonly<Record<string, string>>;
  /** The keys of the one Secret. They are files in `configFolder` too. */
  readonly secrets: Readonly<Record<string, string>>;
  readonly controller: Program & { readonly provider: string; readonly annotatesServices: boolean };
  readonly driver: Driver;
}

export const configFolder = "/etc/cloud-config";
export const socketFolder = "/csi";
export const socketPath = `${socketFolder}/csi.sock`;

/** The settings "PREFIX.KEY" as entries by key, sorted. */
export const settingsBelow = ({ settings }: CloudIntegration, prefix: string): readonly (readonly [string, string])[] =>
  Object.entries(settings)
    .filter(([name]) => name.startsWith(`${prefix}.`))
    .map(([name, value]) => [name.slice(prefix.length + 1), value] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));

/** The file with the CA certificates of the cloud's API, if there is one. */
export const caFile = ({ settings: { ca } }: CloudIntegration): { files: Readonly<Record<string, string>>; path: string | null } =>
  ca ? { files: { "ca.crt": ca }, path: `${configFolder}/ca.crt` } : { files: {}, path: null };

type Section = Readonly<Record<string, string | null | undefined>>;

/** The Git-like syntax of Go's gcfg package, for which npm has no writer. Quoted, because ";" and "#" would start a comment. */
export function gcfg(sections: Readonly<Record<string, Section>>): string {
  const quoted = (value: string) => `"${value.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;
  const lines = (section: Section) => Object.entries(section).flatMap(([name, value]) => (value ? [`${name} = ${quoted(value)}\n`] : []));
  return Object.entries(sections)
    .map(([name, section]) => `[${name}]\n${lines(section).join("")}`)
    .join("\n");
}
