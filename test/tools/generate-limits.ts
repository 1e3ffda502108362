// Writes docs/reference/limits.md from the constants that enforce the limits. With --check nothing is written; the exit code says
// whether the file is up to date.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { formatCount, limits } from "../../constructs/spec/limits.js";
import { clusterSchema, follow, type SchemaNode } from "../../constructs/spec/schema.js";
import { responseLimits } from "../../provider/base/net/body.js";
import { fileLimits } from "../../provider/base/read-input.js";
import { yamlLimits } from "../../provider/base/yaml/syntax.js";

const target = resolve(import.meta.dirname, "../../docs/reference/limits.md");

type Row = readonly [what: string, most: number, unit: string];

/** The lists that the schema limits further, and the size of a node group. */
function schemaRows(given: SchemaNode, path: string): readonly Row[] {
  const node: SchemaNode & { readonly maxItems?: number; readonly maximum?: number } = follow(given);
  const member = typeof node.additionalProperties === "object" ? [["NAME", node.additionalProperties] as const] : [];
  return [
    ...(node.maxItems === undefined ? [] : [[`\`${path}\``, node.maxItems, "elements"] as const]),
    ...(path.endsWith(".desired_size") && node.maximum ? [[`\`${path}\``, node.maximum, "workers"] as const] : []),
    ...[...Object.entries(node.properties ?? {}), ...member].flatMap(([name, below]) => schemaRows(below, path ? `${path}.${name}` : name)),
  ];
}

const rows: readonly Row[] = [
  ["Node groups of a cluster", limits.nodeGroups, "groups"],
  ["Workers of a cluster", limits.workers, "workers"],
  ...schemaRows(clusterSchema, ""),
  ["Any other list or map, such as `labels` or `tags`", limits.elements, "elements"],
  ["A list or map of a low-level resource, such as `honest_boot`", limits.lowLevelElements, "elements"],
  ["A map key", limits.key, "characters"],
  ["An addon's `manifest`", limits.manifest, "characters"],
  ["A certificate field, an addon's values, or the `content` of a user-data part", limits.document, "characters"],
  ["A component flag, an S3 credential, a passphrase or `restore.url`", limits.longText, "characters"],
  ["Any other string", limits.text, "characters"],
  ["All user-data parts of the control plane or of one node group", limits.userData, "characters"],
  ["A cloud-config", limits.yamlTokens, "YAML tokens"],
  ["User-data parts, labels, flags and `mirror.ca`, summed over all workers", limits.machineText, "characters"],
  ["All strings of a spec", limits.allText, "characters"],
  ["All values of a spec", limits.values, "values"],
  ["Nesting, in a spec; an object must not contain itself", limits.depth, "levels"],
  [
    "A file of certificates or a key: `--ca`, `--tls-cert`, `--tls-key`, `--pki-folder`, `DOCKER_CERT_PATH`, `OS_CACERT`, a kubeconfig's, a database URL's",
    fileLimits.certificates,
    "MiB",
  ],
  ["The key file of `serve`, and PostgreSQL's service file", fileLimits.credentials, "MiB"],
  ["A passphrase file", fileLimits.passphrase, "MiB"],
  ["A kubeconfig file, for `kubeconfig --merge` and `capi`", fileLimits.kubeconfig, "MiB"],
  ["The manifest at an addon's `source.url`", fileLimits.manifest, "MiB"],
  ["The fleet file", fileLimits.fleet, "MiB"],
  ["The file of `serve apply`", fileLimits.service, "MiB"],
  ["The version file of `upgrade`", fileLimits.version, "MiB"],
  ["One [YAML](yaml.md) or JSON document", yamlLimits.tokens, "YAML tokens"],
  ["A YAML or JSON file", yamlLimits.documents, "documents"],
  ["Nesting, in a YAML or JSON document", yamlLimits.depth, "levels"],
  ["A state, stack or bundle file, for `handover`", fileLimits.state, "MiB"],
  [
    "A Terraform file that is searched for [unknown attributes](../validation.md#unknown-attributes-in-hcl); a larger one is skipped",
    fileLimits.configuration,
    "MiB",
  ],
  ["A response of an OIDC issuer at sign-in, or of the service to `login`", responseLimits.identity, "MiB"],
  [
    "An index, checksum, image manifest or S3 document; a response to `capi` or to `doctor`'s check of an issuer",
    responseLimits.document,
    "MiB",
  ],
  ["A response of a cloud's API", responseLimits.cloud, "MiB"],
];

const text = `<!-- Written by test/tools/generate-limits.ts from constructs/spec/limits.ts; edit those. -->

# Limits

The constructs check these limits at synth, and the provider at \`terraform validate\` or, for unknown values, as soon as they are known.

| What | At most | Unit |
|---|---:|---|
${rows.map(([what, most, unit]) => `| ${what} | ${formatCount(most)} | ${unit} |`).join("\n")}

Files that Terraform or honest-paas wrote (the local state, checkpoints, journals) have only Node.js's limit of 512 MiB.
The size of a YAML text includes what its aliases stand for. Many fields have a stricter format; see the [constructs reference](constructs.md). Each \`honest_node_group\` is checked by itself, so in HCL the
sums over a cluster are not enforced. The [cloud](../clouds/index.md) also limits a machine's compressed user-data, which the plan checks.
\`addNodeGroup\` builds each group as it is added, so it refuses a sum only after the work for the groups that fit.

Binaries, image layers and snapshots are streamed to disk and checked by their digests, so only the disk limits them. Helm limits a chart to 100 MiB
unpacked, and the service limits a request's body to 256 KiB.

## Errors

The error for an exceeded limit names the field, its size and the limit, and quotes nothing. Its code starts with \`limit.\` in a \`SpecError\`, and is
\`limit-exceeded\` in Terraform. Other errors quote only the start of a long value, and at most ${limits.problems} problems are reported at once.
[Performance](../internals/performance.md#refusals) has the time and memory that a refusal takes, also for [files](../internals/performance.md#files).
`;

if (!process.argv.includes("--check")) writeFileSync(target, text);
else if (!existsSync(target) || readFileSync(target, "utf8") !== text) {
  console.error("docs/reference/limits.md is not up to date. Run: npx tsx test/tools/generate-limits.ts");
  process.exitCode = 1;
}
