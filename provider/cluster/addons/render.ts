// Produces an addon's objects from its source: a manifest, a URL, a chart or the catalogue.

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { limits } from "../../../constructs/spec/limits.js";
import { fileLimits } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { readYamlFile } from "../../base/yaml/read.js";
import type { Chart } from "../../clients/helm/chart.js";
import { HelmFailed } from "../../clients/helm/error.js";
import type { HelmOptions } from "../../clients/helm/program.js";
import { type Release, renderChart, separateHooks } from "../../clients/helm/render.js";
import type { Values } from "../../clients/helm/values.js";
import { type Access, certificateMinutes, providerIdentity } from "../../clients/kube/access.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { servedApis } from "../../clients/kube/discovery.js";
import { parseManifest } from "../../clients/kube/manifest.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { cacheRoot, exists, sha256Of, withLock } from "../../clients/mirror/cache.js";
import { download } from "../../clients/mirror/download.js";
import { MirrorFailed } from "../../clients/mirror/errors.js";
import { createFetcher } from "../../clients/mirror/fetcher.js";
import { issueClient } from "../../clients/pki/issue.js";
import { renderKubeconfig } from "../access/render.js";
import { catalogueObjects } from "./catalogue/objects.js";
import type { Rendering } from "./install.js";
import { AddonFailed } from "./operation.js";
import { prepare } from "./prepare.js";

export type Source =
  | { readonly kind: "manifest"; readonly text: string }
  | { readonly kind: "url"; readonly url: string; readonly sha256: string }
  | { readonly kind: "chart"; readonly chart: Chart }
  | { readonly kind: "built-in"; readonly name: string; readonly version: string };

export interface RenderInput extends Pick<Release, "name" | "namespace" | "kubeVersion" | "revision" | "skipCrds"> {
  readonly source: Source;
  readonly values: Values;
  readonly role: string | null;
  /** null if the cluster does not exist yet, or is unreachable. */
  readonly cluster: { readonly client: KubeClient; readonly access: Access } | null;
}

async function fetchManifest(url: string, sha256: string, { signal, env }: HelmOptions): Promise<string> {
  const folder = join(cacheRoot(env), "manifests");
  const target = join(folder, sha256);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const fetcher = createFetcher({ signal }, env);
  try {
    const fetch = async (): Promise<void> => {
      if (!(await exists(target)) || (await sha256Of(target)) !== sha256)
        await download(fetcher, { url, target, sha256, limit: fileLimits.manifest });
    };
    await withLock(`${target}.lock`, () => undefined, signal, fetch);
    return readYamlFile(target, "manifest", "The manifest at source.url");
  } catch (cause) {
    if (!(cause instanceof MirrorFailed)) throw cause instanceof UserError ? new AddonFailed("source", cause.message) : cause;
    // The query of a presigned URL is a credential.
    throw new AddonFailed("source", `Could not download source.url ${cause.message.replaceAll(url, url.replace(/\?.*/s, ""))}.`);
  } finally {
    await fetcher.close();
  }
}

function objectsOf(text: string, attribute: string, most?: number): readonly KubeObject[] {
  try {
    const objects = parseManifest(text, most);
    if (objects.length > 0) return objects;
    throw new InvalidDocument("there is no object. To delete all of its objects, remove the addon");
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new AddonFailed("invalid", `In ${attribute}, ${cause.message}.`) : cause;
  }
}

async function kubeconfigOf({ endpoint, ca_bundle, client_ca_cert, client_ca_key, server_name }: Access): Promise<string> {
  const keys = { caCert: client_ca_cert, caKey: client_ca_key };
  const user = await issueClient({ ...keys, ...providerIdentity, minutes: certificateMinutes });
  const cluster = { cluster: "cluster", endpoint, caBundle: ca_bundle, serverName: server_name || null };
  return JSON.stringify(renderKubeconfig({ ...cluster, clientCaCert: client_ca_cert, clientCaKey: client_ca_key }, "helm", user));
}

/** Helm can use the cluster only if that serves every kind in the chart, which it does not before the chart's CRDs are applied. */
async function renderRelease(chart: Chart, input: RenderInput, options: HelmOptions): Promise<Rendering> {
  const { cluster } = input;
  if (!cluster) return renderChart(chart, input, options);
  try {
    return await renderChart(chart, { ...input, kubeconfig: await kubeconfigOf(cluster.access) }, options);
  } catch (cause) {
    if (!(cause instanceof HelmFailed)) throw cause;
    const apis = await servedApis(cluster.client, { signal: options.signal, timeoutMs: 5_000 });
    if (!apis.ok) throw cause;
    const offline = await renderChart(chart, { ...input, apiVersions: apis.value }, options);
    // Otherwise `lookup` would find nothing, and a chart could replace a password that it generated earlier.
    if (offline.objects.every(({ apiVersion, kind }) => apis.value.includes(`${apiVersion}/${kind}`))) throw cause;
    return { ...offline, provisional: true };
  }
}

async function renderSource(input: RenderInput, options: HelmOptions): Promise<Rendering> {
  const { source, name: addonName, namespace, values } = input;
  switch (source.kind) {
    case "chart":
      return renderRelease(source.chart, input, options);
    case "manifest":
      return separateHooks(objectsOf(source.text, "manifest", limits.manifest));
    case "url":
      return separateHooks(objectsOf(await fetchManifest(source.url, source.sha256, options), "the manifest at source.url"));
    case "built-in":
      return separateHooks(catalogueObjects(source.name, { addonName, version: source.version, namespace, values }));
  }
}

/** @throws UserError */
export async function renderAddon(input: RenderInput, options: HelmOptions): Promise<Rendering> {
  const rendering = await renderSource(input, options);
  return { ...rendering, ...prepare(rendering, input.name, input.role) };
}
