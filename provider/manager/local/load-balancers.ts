// The local cloud's service controller: one load balancer for each Service of type LoadBalancer.
import { isDeepStrictEqual } from "node:util";
import { messageOf } from "../../base/error-message.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { type KubeObject, keyOf, prefix } from "../../clients/kube/object.js";
import type { LocalApi } from "../../clouds/local/api/client.js";
import type { BalancerInfo } from "../../clouds/local/api/protocol.js";
import type { Controller, FeatureContext, FeatureFactory } from "../feature.js";
import { apiOf, hasFinalizer, must, setMetadata } from "./access.js";
import { backendsOf, balancerName, requestFor, wantsBalancer } from "./service.js";

/** Not Kubernetes' own finalizer, which other controllers of this cluster may also set and remove. */
const finalizer = `${prefix}load-balancer`;
const publishedAnnotation = `${prefix}published`;
/** An unchanged load balancer is checked at this interval, not at every change of a Node. */
const everyMs = 20_000;

export function serviceController({ client, clock, log }: FeatureContext, api: LocalApi): Controller {
  const applied = new Map<string, { readonly request: unknown; readonly at: number; readonly balancer: BalancerInfo }>();
  /** The last error that each Service has an event for. */
  const warned = new Map<string, string>();
  let sweptAt = Number.NEGATIVE_INFINITY;

  const setIngress = async (service: KubeObject, ingress: readonly object[] | null, signal: AbortSignal): Promise<void> => {
    const now = statusAs("Service", service).loadBalancer?.ingress ?? null;
    if (isDeepStrictEqual(now, ingress)) return;
    const patch = { metadata: { uid: service.metadata.uid }, status: { loadBalancer: { ingress } } };
    must(await client.patch(keyOf(service), patch, { subresource: "status", signal }));
  };

  const ensure = async (listed: KubeObject, backends: readonly string[], signal: AbortSignal): Promise<void> => {
    const name = balancerName(listed);
    const request = requestFor(listed, backends);
    // First, so that a load balancer never outlives its Service.
    const service = await setMetadata(client, listed, { finalizer, held: true, annotations: {} }, signal);
    if (!service) return;
    let last = applied.get(name);
    if (!last || !isDeepStrictEqual(last.request, request) || clock.now() - last.at >= everyMs) {
      if (!isDeepStrictEqual(last?.request, request)) log(`${name} forwards to ${backends.join(", ") || "no node"}`);
      applied.delete(name);
      last = { request, at: clock.now(), balancer: must(await api.putBalancer(name, request, signal)) };
      applied.set(name, last);
    }
    const annotations = { [publishedAnnotation]: JSON.stringify(last.balancer.published) };
    await setMetadata(client, service, { finalizer, held: true, annotations }, signal);
    await setIngress(service, [{ ip: last.balancer.address, ipMode: "Proxy" }], signal);
  };

  // The API server clears the status when the type changes.
  const release = async (service: KubeObject, signal: AbortSignal): Promise<void> => {
    must(await api.deleteBalancer(balancerName(service), signal));
    log(`deleted ${balancerName(service)}`);
    await setMetadata(client, service, { finalizer, held: false, annotations: { [publishedAnnotation]: null } }, signal);
  };

  const warn = async (service: KubeObject, message: string, signal: AbortSignal): Promise<void> => {
    const { name, namespace = "default", uid } = service.metadata;
    if (warned.get(balancerName(service)) === message) return;
    const at = new Date(client.now()).toISOString().replace(/\.\d+Z$/, "Z");
    const event: KubeObject = {
      apiVersion: "v1",
      kind: "Event",
      metadata: { name: `${name}.${client.now().toString(16)}`, namespace },
      involvedObject: { ...keyOf(service), uid },
      type: "Warning",
      reason: "SyncLoadBalancerFailed",
      message: message.slice(0, 1000),
      source: { component: "honest-paas-manager" },
      firstTimestamp: at,
      lastTimestamp: at,
      count: 1,
    };
    if ((await client.create(event, { signal })).ok) warned.set(balancerName(service), message);
  };

  /** Deletes load balancers without a Service, as after a restore of etcd or the removal of a finalizer by hand. */
  const sweep = async (wanted: ReadonlySet<string>, signal: AbortSignal): Promise<void> => {
    for (const known of [applied, warned]) for (const name of known.keys()) if (!wanted.has(name)) known.delete(name);
    if (clock.now() - sweptAt < everyMs) return;
    for (const { name } of must(await api.listBalancers(signal))) if (!wanted.has(name)) must(await api.deleteBalancer(name, signal));
    sweptAt = clock.now();
  };

  return {
    name: "load-balancers",
    watches: ["/api/v1/services", "/api/v1/nodes"],
    everyMs,
    async reconcile(signal) {
      const services = must(await client.list("v1", "Service", { signal }));
      const wanted = services.filter(wantsBalancer);
      const backends = wanted.length > 0 ? backendsOf(must(await client.list("v1", "Node", { signal }))) : [];
      const problems: string[] = [];
      for (const service of services.filter((one) => wantsBalancer(one) || hasFinalizer(one, finalizer))) {
        try {
          await (wantsBalancer(service) ? ensure(service, backends, signal) : release(service, signal));
        } catch (cause) {
          problems.push(`Service ${service.metadata.namespace}/${service.metadata.name}: ${messageOf(cause)}`);
          await warn(service, messageOf(cause), signal);
        }
      }
      await sweep(new Set(wanted.map(balancerName)), signal).catch((cause: unknown) => problems.push(messageOf(cause)));
      return problems;
    },
  };
}

export const localLoadBalancers: FeatureFactory = (context) => ({ controllers: [serviceController(context, apiOf(context))] });
