// A machine's boot stage and its delivery. It is embedded in the user-data if there is room. Otherwise the provider delivers it,
// and the user-data pins its SHA-256 (cloud-init/honest/delivery.py).
import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import type { MachineSpec } from "../../../../constructs/blueprint/machine-spec.js";
import { gzip } from "./encode.js";
import { bootPieces, sentTo } from "./gen/cloud-init-sources.js";

export interface BootStage {
  /** The digest of the boot stage's source text. */
  readonly sha256: string;
  /** base64 of its gzip: the value of honest_boot.boot_stage. */
  readonly packed: string;
}

/** The boot stage, with only the modules that this kind of machine runs. */
export function bootProgram(role: MachineSpec["role"], restored: boolean, gpu = false): string {
  const foreign = new Set([
    ...sentTo[role === "worker" ? "control-plane" : "worker"],
    ...(restored ? [] : sentTo.restored),
    ...(gpu ? [] : sentTo.gpu),
  ]);
  return bootPieces.flatMap(([name, text]) => (foreign.has(name) ? [] : [text])).join("");
}

const digestOf = (program: string | Buffer): string => createHash("sha256").update(program).digest("hex");
const current = new Map<MachineSpec["role"], BootStage>();

/** The boot stage that this version delivers to a role. Size does not matter here, so there is one for each role. */
export function currentStage(role: MachineSpec["role"]): BootStage {
  const known = current.get(role);
  if (known) return known;
  const program = bootProgram(role, role === "control-plane", role === "worker");
  const made = { sha256: digestOf(program), packed: gzip(program).toString("base64") };
  current.set(role, made);
  return made;
}

/** Parses honest_boot.boot_stage, which an earlier version may have written; undefined for any other text. */
export function parseStage(packed: string): BootStage | undefined {
  try {
    return { sha256: digestOf(gunzipSync(Buffer.from(packed, "base64"), { maxOutputLength: 1 << 20 })), packed };
  } catch {
    return undefined;
  }
}
