// A sample chart, and a chart repository and an OCI registry on loopback that serve it.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";

export const sha256 = (data: string | Buffer): string => createHash("sha256").update(data).digest("hex");

/** Writes a chart into a new folder below `parent`. `files` are by path in the chart. */
export function writeChart(parent: string, name: string, version: string, files: Readonly<Record<string, string>>): string {
  const folder = join(mkdtempSync(join(parent, "chart-")), name);
  for (const [path, text] of Object.entries({ "Chart.yaml": `apiVersion: v2\nname: ${name}\nversion: ${version}\n`, ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

export async function packChart(folder: string, name: string, version: string): Promise<Buffer> {
  const helm = await findHelm({ signal: new AbortController().signal });
  await runProgram(helm, ["package", folder, "--version", version, "--destination", dirname(folder)]);
  return readFileSync(join(dirname(folder), `${name}-${version}.tgz`));
}

/** A CRD of the kind KIND in example.org, whose spec takes any field. */
export const crd = (kind: string, versions: Readonly<Record<string, boolean>> = { v1: true }): object => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${kind.toLowerCase()}s.example.org` },
  spec: {
    group: "example.org",
    scope: "Namespaced",
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: Object.entries(versions).map(([name, served], n) => ({
      name,
      served,
      storage: n === 0,
      schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
    })),
  },
});

/** A chart with a values schema, a random key, a key that `lookup` keeps, its own CRD with a resource, and optional hooks. */
export const sampleChart: Readonly<Record<string, string>> = {
  "values.yaml": "greeting: hello\npassword: none\nhooks: false\n",
  "values.schema.json": JSON.stringify({ properties: { greeting: { type: "string" }, password: { pattern: "^[a-z0-9-]+$" } } }),
  "crds/gadget.yaml": JSON.stringify(crd("Gadget")),
  "templates/gadget.yaml": "apiVersion: example.org/v1\nkind: Gadget\nmetadata:\n  name: {{ .Release.Name }}\n",
  "templates/config.yaml": `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  greeting: {{ .Values.greeting | quote }}
  upgrade: "{{ .Release.IsUpgrade }}"
`,
  "templates/secret.yaml": `apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
data:
  random: {{ randAlphaNum 16 | b64enc }}
  kept: {{ dig "data" "kept" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" .Release.Namespace .Release.Name) }}
stringData:
  password: {{ .Values.password | quote }}
`,
  "templates/hooks.yaml": `{{- range $name, $hook := dict "z-first" "pre-install,pre-upgrade/-1" "a-second" "pre-install/1" "after" "post-install/0" "leave" "pre-delete/0" "try" "test/0" }}
{{- if $.Values.hooks }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  annotations:
    helm.sh/hook: {{ dir $hook }}
    helm.sh/hook-weight: "{{ base $hook }}"
    helm.sh/hook-delete-policy: {{ eq $name "after" | ternary "hook-succeeded" "before-hook-creation" }}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: job, image: "example.org/job:1" }]
{{- end }}
{{- end }}
`,
};

export interface ChartServer {
  /** "127.0.0.1:PORT". The repository is at http://HOST/charts, the registry at oci://HOST/charts. */
  readonly host: string;
  /** The paths that were asked for. */
  readonly requests: string[];
  /** Returns the digest of the OCI manifest. */
  publish(name: string, version: string, archive: Buffer): string;
  serve(path: string, body: string | Buffer): void;
  close(): Promise<void>;
}

/** `login`: "USER:PASSWORD", which every request then needs. */
export async function chartServer(login?: string): Promise<ChartServer> {
  const files = new Map<string, { readonly body: Buffer; readonly type: string }>();
  const entries: Record<string, object[]> = {};
  const requests: string[] = [];
  const put = (path: string, body: string | Buffer, type = "application/octet-stream") =>
    files.set(path, { body: Buffer.from(body), type });
  const server = createServer(({ url = "", headers, method }, response) => {
    requests.push(url);
    const file = files.get(url);
    if (login && headers.authorization !== `Basic ${btoa(login)}`)
      response.writeHead(401, { "www-authenticate": 'Basic realm="charts"' }).end();
    else if (!file) response.writeHead(404).end();
    else {
      const about = {
        "content-type": file.type,
        "content-length": file.body.length,
        "docker-content-digest": `sha256:${sha256(file.body)}`,
      };
      response.writeHead(200, about).end(method === "HEAD" ? undefined : file.body);
    }
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    host: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    serve: (path, body) => void put(path, body),
    publish(name, version, archive) {
      const about = { apiVersion: "v2", name, version };
      entries[name] = [{ ...about, urls: [`${name}-${version}.tgz`] }, ...(entries[name] ?? [])];
      put("/charts/index.yaml", JSON.stringify({ apiVersion: "v1", entries }));
      put(`/charts/${name}-${version}.tgz`, archive);
      const blob = (mediaType: string, body: string | Buffer) => {
        put(`/v2/charts/${name}/blobs/sha256:${sha256(body)}`, body);
        return { mediaType, digest: `sha256:${sha256(body)}`, size: Buffer.byteLength(body) };
      };
      const mediaType = "application/vnd.oci.image.manifest.v1+json";
      const config = blob("application/vnd.cncf.helm.config.v1+json", JSON.stringify(about));
      const layers = [blob("application/vnd.cncf.helm.chart.content.v1.tar+gzip", archive)];
      const manifest = JSON.stringify({ schemaVersion: 2, mediaType, config, layers });
      for (const reference of [version, `sha256:${sha256(manifest)}`])
        put(`/v2/charts/${name}/manifests/${reference}`, manifest, mediaType);
      return sha256(manifest);
    },
    async close() {
      server.closeAllConnections();
      await new Promise((done) => server.close(done));
    },
  };
}
