// files-child.ts CASE SCALE: reads one generated file, and prints the CPU time of that and the peak memory of the process.
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { messageOf } from "../../provider/base/error-message.js";
import { readYamlFile } from "../../provider/base/yaml/read.js";
import { readFleet } from "../../provider/cli/fleet/file.js";
import { parseValues } from "../../provider/clients/helm/values.js";
import { parseManifest } from "../../provider/clients/kube/manifest.js";
import { parseKubeconfig } from "../../provider/cluster/access/merge.js";
import { parseDeclaration } from "../../provider/service/tenancy/declaration.js";

const [name = "", scale = ""] = process.argv.slice(2);
const cwd = mkdtempSync(join(tmpdir(), "honest-bench-"));
const file = join(cwd, "fleet.yaml");
const many = (count: number, line: (n: number) => string): string =>
  Array.from({ length: count * Number(scale) }, (_, n) => line(n)).join("");

const head = (n: number): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c${n}\ndata:\n`;
const entry = (n: number): string => `  key${n}: a value of about the length of a description in a CRD\n`;
const manifest = () => parseManifest(readYamlFile(file, "manifest", "The file"));

function stack(n: number): string {
  mkdirSync(join(cwd, `s${n}`));
  writeFileSync(join(cwd, `s${n}`, "main.tf"), "");
  return `- stack: s${n}\n  vars: {a: one, b: [two, three]}\n`;
}

interface Case {
  readonly text: () => string;
  readonly read: () => unknown;
  readonly refusal?: RegExp;
}

const cases: Readonly<Record<string, Case>> = {
  manifest: {
    text: () => many(500, (n) => `---\n${head(n)}${Array.from({ length: 24 }, (_, key) => entry(key)).join("")}`),
    read: manifest,
  },
  "manifest, one document": { text: () => head(0) + many(12_000, entry), read: manifest },
  "manifest, JSON": {
    text: () =>
      many(
        5_000,
        (n) => `${JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: `c${n}` }, data: { a: entry(n) } })}\n`,
      ),
    read: manifest,
  },
  values: { text: () => `a:\n${many(750, entry)}`, read: () => parseValues(readYamlFile(file, "manifest", "The file")) },
  kubeconfig: {
    text: () => `clusters:\n${many(500, (n) => `- name: c${n}\n  cluster:\n    certificate-authority-data: ${"A".repeat(1_500)}\n`)}`,
    read: () => parseKubeconfig(readYamlFile(file, "kubeconfig", "The file")),
  },
  "fleet file": { text: () => `clusters:\n${many(500, stack)}`, read: () => readFleet({}, { cwd }) },
  "service file": {
    text: () => `organizations:\n${many(200, (n) => `  o${n}:\n    projects: {web: {cluster: {iaas: {local: {}}}, zones: [a]}}\n`)}`,
    read: () => parseDeclaration(readYamlFile(file, "manifest", "The file"), "the file"),
  },
  "too many bytes": { text: () => "#".repeat(64 * 2 ** 20), read: manifest, refusal: /MiB/ },
  "too many tokens": { text: () => `a: [${"b,".repeat(4e6)}]`, read: manifest, refusal: /YAML tokens/ },
  "too deep": { text: () => `a: ${"[".repeat(1e6)}`, read: manifest, refusal: /nested deeper/ },
  "aliases of aliases": {
    text: () => `a0: &a0 x\n${many(3, (n) => `a${n + 1}: &a${n + 1} [${`*a${n}, `.repeat(9)}]\n`)}`,
    read: manifest,
    refusal: /alias/,
  },
};

function refusalOf(read: () => unknown): string | null {
  try {
    read();
    return null;
  } catch (cause) {
    return messageOf(cause);
  }
}

try {
  const chosen = cases[name];
  if (!chosen) throw new Error(`no case ${name}`);
  writeFileSync(file, chosen.text());
  const before = process.cpuUsage();
  const refusal = refusalOf(chosen.read);
  const { user, system } = process.cpuUsage(before);
  if (chosen.refusal ? !chosen.refusal.test(refusal ?? "") : refusal !== null) throw new Error(`${name}: ${refusal ?? "accepted"}`);
  console.log(
    JSON.stringify({ cpuMs: (user + system) / 1_000, peakMib: process.resourceUsage().maxRSS / 1_024, mib: statSync(file).size / 2 ** 20 }),
  );
} finally {
  rmSync(cwd, { recursive: true, force: true });
}
