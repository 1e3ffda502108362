// Writes test/support/schemas/kubevirt-crds.json: names, types and constraints of the kinds that the KubeVirt mapping creates, without
// their descriptions. No registry serves these CRDs, so the arguments are checkouts of the two projects.
//   node --import tsx test/tools/extract-crds.ts KUBE_OVN_CHECKOUT KUBEVIRT_CHECKOUT
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseAllDocuments } from "yaml";

const [kubeOvn, kubeVirt] = process.argv.slice(2);
if (!kubeOvn || !kubeVirt) throw new Error("usage: extract-crds.ts KUBE_OVN_CHECKOUT KUBEVIRT_CHECKOUT");

interface Crd {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly kind: string; readonly plural: string };
    readonly versions: readonly { readonly schema: { readonly openAPIV3Schema: Schema } }[];
  };
}
interface Schema {
  readonly properties: { readonly spec: unknown };
}

/** A field that is itself called "description" has a schema, not a string. */
const withoutProse = (schema: Schema | undefined): string =>
  JSON.stringify(schema?.properties.spec, (key, value: unknown) =>
    ["description", "message", "messageExpression"].includes(key) && typeof value === "string" ? undefined : value,
  );

const line = (kind: string, group: string, plural: string, scope: string, schema: Schema | undefined): string =>
  `  "${kind}": {"group":"${group}","plural":"${plural}","scope":"${scope}","spec":${withoutProse(schema)}}`;

const kinds = ["IP", "OvnEip", "OvnSnatRule", "RouterLBRule", "SecurityGroup", "Subnet", "SwitchLBRule", "Vpc"];
const ovn = parseAllDocuments(readFileSync(join(kubeOvn, "charts/kube-ovn-v2/crds/kube-ovn-crd.yaml"), "utf8"))
  .flatMap((document) => (document.toJS() as Crd | null)?.spec ?? [])
  .filter(({ names }) => kinds.includes(names.kind))
  .map(({ names, group, scope, versions }) => line(names.kind, group, names.plural, scope, versions[0]?.schema.openAPIV3Schema));

const validations = readFileSync(join(kubeVirt, "pkg/virt-operator/resource/generate/components/validations_generated.go"), "utf8");
const machine = parse(/"virtualmachine": `([^`]*)`/.exec(validations)?.[1] ?? "") as { readonly openAPIV3Schema: Schema };

const all = [...ovn, line("VirtualMachine", "kubevirt.io", "virtualmachines", "Namespaced", machine.openAPIV3Schema)];
const origin = "the CRDs of Kube-OVN 1.17 (commit 1533681d) and KubeVirt 1.9.0, both Apache-2.0, by test/tools/extract-crds.ts";
writeFileSync(
  new URL("../support/schemas/kubevirt-crds.json", import.meta.url),
  `{\n "origin": "${origin}",\n "kinds": {\n${all.join(",\n")}\n }\n}\n`,
);
