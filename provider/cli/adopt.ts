// honest-paas adopt check: reads a kubeadm cluster and prints the spec that adopts it, or what stands against that.
import { resolve } from "node:path";
import { kubeadmServerName } from "../../constructs/spec/adoption.js";
import { UserError } from "../base/user-error.js";
import { connect } from "../clients/kube/client.js";
import { describeFailure } from "../clients/kube/outcome.js";
import { importPki } from "../clients/pki/import.js";
import { issueClient } from "../clients/pki/issue.js";
import { type Checked, checkAdoption, suggestedSpec } from "../cluster/hosted/adoption/check.js";
import type { Finding } from "../cluster/hosted/adoption/findings.js";
import { type Command, type FlagValues, first, has, type Io } from "./command.js";

function endpointFrom(flags: FlagValues): string {
  const given = first(flags, "endpoint")?.trim();
  if (!given) throw new UserError('Missing --endpoint. It is the "server" of the cluster\'s kubeconfig, such as https://192.0.2.10:6443.');
  const text = given.includes("://") ? given : `https://${given}`;
  if (URL.canParse(text) && new URL(text).protocol === "https:") return new URL(text).origin;
  throw new UserError(`--endpoint is "${given}". Allowed: an HTTPS URL, such as https://192.0.2.10:6443.`);
}

const section = (title: string, findings: readonly Finding[]): string =>
  findings.length === 0 ? "" : `${title}\n${findings.map(({ message, fix }) => `  - ${message} ${fix}\n`).join("")}\n`;

const nextSteps = "Add name, iaas, vpc_config, control_plane.hosted and node groups to this spec (docs/guides/adoption.md):";

function text({ obstacles, warnings }: Checked, spec: object | null): string {
  if (spec === null) return `${section("The cluster cannot be adopted:", obstacles)}${section("Warnings:", warnings)}`.trimEnd();
  return `The cluster can be adopted.\n\n${section("Warnings:", warnings)}${nextSteps}\n${JSON.stringify(spec, null, 2)}`;
}

async function check(flags: FlagValues, io: Io): Promise<number> {
  const endpoint = endpointFrom(flags);
  const given = first(flags, "pki-folder");
  if (!given) throw new UserError("Missing --pki-folder. It is a copy of /etc/kubernetes/pki from a control plane node.");
  const folder = resolve(io.cwd, given);
  const { ca, sa } = importPki(folder, Date.now());
  const access = { endpoint, server_name: kubeadmServerName, ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
  const client = connect(access, { issue: issueClient });
  const checked = await checkAdoption(client, sa.pub, { signal: io.signal }).finally(() => client.close());
  if (!checked.ok)
    throw new UserError(
      `Cannot read the cluster at ${endpoint}: ${describeFailure(checked.failure)}. Check --endpoint, and that ${folder} is from this cluster.`,
    );
  const { found, obstacles, warnings } = checked.value;
  const spec = obstacles.length === 0 ? suggestedSpec(found, { endpoint, pki_folder: folder }) : null;
  io.out(`${has(flags, "json") ? JSON.stringify({ format: 1, obstacles, warnings, spec }) : text(checked.value, spec)}\n`);
  return spec === null ? 2 : 0;
}

export const adoptCheck: Command = {
  name: "adopt check",
  summary: "Check whether a kubeadm cluster can be adopted, and print the spec for it or what stands against it.",
  details: [
    "The command changes nothing. It signs in with a ten-minute certificate from the cluster's CA.",
    "Exit codes: 0 the cluster can be adopted; 1 the folder or the cluster cannot be read; 2 something stands against it.",
    "  honest-paas adopt check --endpoint https://192.0.2.10:6443 --pki-folder ./pki",
  ],
  flags: [
    { name: "endpoint", value: "URL", help: "The cluster's API endpoint. Required." },
    { name: "pki-folder", value: "FOLDER", help: "A copy of /etc/kubernetes/pki from a control plane node, with the keys. Required." },
    { name: "json", help: "Print one JSON object instead of text." },
  ],
  run: check,
};
