// What ten addons add to a plan without changes, on a real local cluster. The runs with and without them alternate.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { chartServer, packChart, writeChart } from "../support/addons/charts.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section } from "./section.js";

export interface AddonPlans {
  /** Of all addons together. */
  readonly objects: number;
  /** Seconds. */
  readonly with: Figures;
  readonly without: Figures;
  readonly ratio: Figures;
}

const count = 10;
const cli = resolve(import.meta.dirname, "../../dist/cli/honest-paas.js");

/** An operator: three components with their RBAC, and three CRDs of about 100 kB. Its pods are not scheduled. */
const operator = `{{- range $part := list "controller" "webhook" "agent" }}
{{- $name := printf "%s-%s" $.Release.Name $part }}
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: {{ $name }} } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: {{ $name }} }, data: { settings: {{ repeat 200 "setting " | quote }} } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: {{ $name }} }, stringData: { key: {{ randAlphaNum 2000 | quote }} } }
---
{ apiVersion: v1, kind: Service, metadata: { name: {{ $name }} }, spec: { selector: { app: {{ $name }} }, ports: [{ port: 443 }] } }
{{- range $kind := list "ClusterRole" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata: { name: {{ $name }} }
rules: [{ apiGroups: [""], resources: [pods, services], verbs: [get, list, watch] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata: { name: {{ $name }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $name }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ $.Release.Namespace }} }]
{{- end }}
---
apiVersion: apps/v1
kind: {{ eq $part "agent" | ternary "DaemonSet" "Deployment" }}
metadata: { name: {{ $name }} }
spec:
  selector: { matchLabels: { app: {{ $name }} } }
  template:
    metadata: { labels: { app: {{ $name }} } }
    spec:
      serviceAccountName: {{ $name }}
      nodeSelector: { example.org/none: "true" }
      containers:
        - name: main
          image: example.org/operator:1
          env: [{{ range until 20 }}{ name: SETTING_{{ . }}, value: "{{ . }}" },{{ end }}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: {{ $part }}s.{{ $.Release.Name }}.example.org }
spec:
  group: {{ $.Release.Name }}.example.org
  scope: Namespaced
  names: { kind: {{ title $part }}, plural: {{ $part }}s }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
{{- range until 300 }}
            field{{ . }}: { type: string, description: {{ repeat 30 "A setting. " | quote }} }
{{- end }}
{{- end }}
`;

function configuration(name: string, repository: string | null): string {
  const cluster = "$" + "{honest_cluster.this.handle}";
  const addon = (n: number) => ({
    cluster,
    addon_name: `addon-${n}`,
    namespace: `addon-${n}`,
    wait: false,
    chart: { repository, name: "operator", version: "1.0.0" },
  });
  return JSON.stringify({
    terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
    resource: {
      honest_cluster: {
        this: { name, version: "1.36.3", iaas: { local: {} }, control_plane: { replicas: 1 }, deletion_protection: false },
      },
      honest_node_group: { workers: { cluster, name: "workers", scaling_config: { desired_size: 1 } } },
      ...(repository === null
        ? {}
        : { honest_addon: Object.fromEntries(Array.from({ length: count }, (_, n) => [`addon_${n}`, addon(n)])) }),
    },
  });
}

export const addonPlans: Section<AddonPlans> = {
  title: "Addons",

  async measure({ rounds = 9, say, signal }) {
    const name = `${process.env.HONEST_DEMO_NAME ?? "bench"}-addons`;
    const root = mkdtempSync(join(tmpdir(), "hp-bench-addons-"));
    const full = join(root, "with");
    const bare = join(root, "without");
    const env = { ...process.env, CHECKPOINT_DISABLE: "1", TF_CLI_CONFIG_FILE: join(root, "none.tfrc") };
    const terraform = (cwd: string, ...args: string[]) => output("terraform", [...args, "-no-color"], { cwd, env, signal });
    const timed = async (cwd: string): Promise<number> => {
      const begun = performance.now();
      await terraform(cwd, "plan", "-detailed-exitcode");
      return (performance.now() - begun) / 1000;
    };
    const server = await chartServer();
    try {
      server.publish(
        "operator",
        "1.0.0",
        await packChart(writeChart(root, "operator", "1.0.0", { "templates/all.yaml": operator }), "operator", "1.0.0"),
      );
      mkdirSync(full);
      writeFileSync(env.TF_CLI_CONFIG_FILE, "");
      writeFileSync(join(full, "main.tf.json"), configuration(name, null));
      await output(process.execPath, [cli, "provider", "install", "--plugins", join(full, "terraform.d", "plugins")], { signal });
      await terraform(full, "init");
      try {
        await terraform(full, "apply", "-auto-approve");
        cpSync(full, bare, { recursive: true, filter: (path) => !path.endsWith(".terraform") });
        await terraform(bare, "init");
        writeFileSync(join(full, "main.tf.json"), configuration(name, `http://${server.host}/charts`));
        await terraform(full, "apply", "-auto-approve", "-parallelism=2");
        const many: number[] = [];
        const none: number[] = [];
        for (let round = 0; round <= rounds; round++) {
          const pair = [await timed(full), await timed(bare)] as const;
          say(`addons: plan with ${pair[0].toFixed(2)} s, without ${pair[1].toFixed(2)} s`);
          // The first round warms the caches.
          if (round > 0) many.push(pair[0]);
          if (round > 0) none.push(pair[1]);
        }
        const { resources } = JSON.parse(await output("terraform", ["state", "pull"], { cwd: full, env, signal })) as {
          resources: { instances: { attributes: { objects?: string[] } }[] }[];
        };
        const objects = resources.flatMap(({ instances }) => instances[0]?.attributes.objects ?? []).length;
        return { objects, with: figures(many), without: figures(none), ratio: ratios(many, none) };
      } finally {
        await output("terraform", ["destroy", "-auto-approve"], { cwd: full, env });
      }
    } finally {
      await server.close();
      rmSync(root, { recursive: true, force: true });
    }
  },

  limits: ({ ratio }) => [
    { what: "empty plan with ten addons ÷ without", figure: word(ratio, 2), value: ratio.median, most: 1.5, unit: "" },
  ],

  page: (data) =>
    `A \`honest_cluster\` and a node group on the local cloud, with ten \`honest_addon\` charts of ${data.objects} objects in all, among them 30 CRDs of
about 100 kB. A plan without changes takes ${word(data.with, 2, " s")} with the addons and ${word(data.without, 2, " s")} without them.`,
};
