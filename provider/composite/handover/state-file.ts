// The parts of Terraform's state file (version 4) that a handover needs.
import { HandoverFailed, type Problem } from "./problem.js";

export type PathStep = { readonly type: "get_attr"; readonly value: string } | { readonly type: "index"; readonly value: unknown };

export interface StateInstance {
  readonly index_key?: string | number;
  readonly schema_version: number;
  readonly attributes: Readonly<Record<string, unknown>>;
  readonly sensitive_attributes?: readonly (readonly PathStep[])[];
  /** The provider's private data in base64. */
  readonly private?: string;
  readonly dependencies?: readonly string[];
  readonly create_before_destroy?: boolean;
  /** "tainted": the next apply replaces it. */
  readonly status?: string;
  /** The key of a deposed object, which was replaced but not yet destroyed. */
  readonly deposed?: string;
}
export interface StateResource {
  readonly module?: string;
  readonly mode: "managed" | "data";
  readonly type: string;
  readonly name: string;
  /** `provider["registry.terraform.io/honest-paas/honest"]` */
  readonly provider: string;
  readonly instances: readonly StateInstance[];
}
export interface StateOutput {
  readonly value: unknown;
  readonly type: unknown;
  readonly sensitive?: boolean;
}
export interface StateFile {
  readonly version: 4;
  readonly terraform_version: string;
  readonly serial: number;
  readonly lineage: string;
  readonly outputs: Readonly<Record<string, StateOutput>>;
  readonly resources: readonly StateResource[];
  readonly check_results?: unknown;
}

/** Returns null for empty input, which `state pull` prints before the first apply. @throws HandoverFailed */
export function parseState(text: string, where: string): StateFile | null {
  if (text.trim() === "") return null;
  const fix = "Pass the output of `terraform state pull` or `tofu state pull`.";
  let parsed: Readonly<Record<string, unknown>>;
  try {
    parsed = JSON.parse(text) as typeof parsed;
  } catch {
    // The parser's message is omitted, because it quotes the input, which contains private keys.
    throw new HandoverFailed({ where, what: "is not a Terraform state: invalid JSON", fix });
  }
  if (typeof parsed === "object" && parsed !== null && "encrypted_data" in parsed)
    throw new HandoverFailed({
      where,
      what: "is an encrypted state",
      fix: "Run `tofu state pull` in the directory that has the encryption key, and pass its output.",
    });
  if (typeof parsed !== "object" || parsed === null || parsed.version !== 4 || !Array.isArray(parsed.resources))
    throw new HandoverFailed({
      where,
      what: "has an unsupported state format",
      got: `version ${JSON.stringify(parsed?.version ?? null)}`,
      allowed: "version 4 with resources",
      fix,
    });
  return parsed as unknown as StateFile;
}

/** The address without instance keys, as a removed block needs it: "module.a.honest_pki.demo_pki_1A2B3C4D". */
export const addressOf = ({ module, type, name }: Pick<StateResource, "module" | "type" | "name">): string =>
  [module?.replace(/\[[^\]]*\]/g, ""), type, name].filter(Boolean).join(".");

export const noState = (where: string): Problem => ({
  where,
  what: "has no state: nothing was applied there",
  fix: "Pass the directory or the state of the configuration that created the cluster.",
});
