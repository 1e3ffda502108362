// A member's pod. The agent, konnectivity and etcd are native sidecars: they start in that order, each when the one before permits it,
// and stop in reverse after the API server has drained. Pure.

import { createHash } from "node:crypto";
import { componentImages } from "../../../../constructs/spec/component-images.js";
import {
  hostedLabels,
  type MemberLetter,
  memberHost,
  memberName,
  memberSelector,
  memberSizes,
  peerPort,
} from "../../../../constructs/spec/hosted-names.js";
import type { Container, PodSpec, PodTemplate, Probe } from "../../../clients/kube/manifest-types.js";
import { etcdProxyEnvironment, konnectivityServer } from "../../components/konnectivity/server.js";
import { apiServerFeatures } from "./document.js";
import { type Component, commandOf } from "./flags.js";
import type { PodInput } from "./input.js";
import { agentPaths, memberObjects, memberPaths, memberPorts, revisionLabel } from "./layout.js";

/** The names of the immutable objects that a pod mounts. */
export interface Sources {
  readonly revision: string;
  readonly document: string;
  readonly code: string;
}

/**
 * Each container's parts of the member's CPU request, memory request and memory limit, in 32nds. The agent's limit allows a test restore.
 * On a busy node a CPU request is a weight: a starting API server must not starve etcd, or konnectivity, which carries peer traffic.
 */
const shares = {
  agent: [2, 2, 4],
  "konnectivity-server": [4, 1, 1],
  etcd: [10, 4, 5],
  "kube-apiserver": [11, 18, 16],
  "kube-controller-manager": [3, 5, 4],
  "kube-scheduler": [2, 2, 2],
} as const;

const get = (port: number, path: string, scheme = "HTTP"): Probe => ({ httpGet: { port, path, scheme }, timeoutSeconds: 5 });
/** No deadline: a member that waits for its peers must not be restarted into a back-off. */
const startup = (port: number, path: string): Probe => ({ ...get(port, path), periodSeconds: 1, failureThreshold: 2 ** 31 - 1 });
const liveness = (probe: Probe, initialDelaySeconds = 0): Probe => ({
  ...probe,
  initialDelaySeconds,
  periodSeconds: 10,
  timeoutSeconds: 15,
  failureThreshold: 8,
});
const mount = (name: string, mountPath: string, readOnly = false) => ({ name, mountPath, ...(readOnly ? { readOnly } : {}) });
const variables = (values: Readonly<Record<string, string>>) => Object.entries(values).map(([name, value]) => ({ name, value }));
const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

function container(name: keyof typeof shares, { size }: PodInput, own: Partial<Container>): Container {
  const { cpuMillis, memoryMib, memoryLimitMib } = memberSizes[size];
  const [cpu, memory, most] = shares[name];
  const limit = (memoryLimitMib * most) / 32;
  const isAgent = name === "agent";
  return {
    ...own,
    name,
    // Go collects garbage harder near GOMEMLIMIT, which puts off an OOM kill.
    env: [...(own.env ?? []), ...(isAgent ? [] : [{ name: "GOMEMLIMIT", value: `${Math.floor(limit * 0.85)}MiB` }])],
    resources: {
      requests: { cpu: `${Math.floor((cpuMillis * cpu) / 32)}m`, memory: `${(memoryMib * memory) / 32}Mi` },
      limits: { memory: `${limit}Mi` },
    },
    volumeMounts: [mount("config", memberPaths.config, !isAgent), ...(own.volumeMounts ?? [])],
    terminationMessagePolicy: "FallbackToLogsOnError",
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      // Upstream's kube-apiserver has this as a file capability, and cannot be executed without it.
      capabilities: { drop: ["ALL"], ...(name === "kube-apiserver" ? { add: ["NET_BIND_SERVICE"] } : {}) },
    },
  };
}

function sidecars(input: PodInput, letter: MemberLetter, revision: string): readonly Container[] {
  const name = memberName(input.cluster, input.shard, letter);
  const host = memberHost(input.namespace, letter);
  const environment = {
    PATH: `/usr/local/bin:/usr/bin:/bin:${memberPaths.etcdImage}/usr/local/bin`,
    // glibc would give each of the agent's threads an arena of its own
    MALLOC_ARENA_MAX: "2",
    PYTHONDONTWRITEBYTECODE: "1",
    HONEST_NAMESPACE: input.namespace,
    HONEST_REVISION: revision,
    HONEST_NODE: name,
    HONEST_HOST: host,
    HONEST_PEER_URL: `https://${host}:${peerPort(input.portSet, letter)}`,
  };
  const volume = mount("etcd", memberPaths.volume);
  return [
    container("agent", input, {
      image: componentImages.python,
      command: ["python3", `${memberPaths.code}/member_main.py`],
      env: [...variables(environment), field("HONEST_POD", "metadata.name"), field("HONEST_POD_UID", "metadata.uid")],
      volumeMounts: [
        mount("state", memberPaths.state),
        volume,
        mount("audit", memberPaths.audit, true),
        mount("tools", memberPaths.etcdImage, true),
        ...(["code", "document", "settings", "management"] as const).map((one) => mount(one, memberPaths[one], true)),
      ],
      // The kubelet acts on a hook at once, and on a startup probe up to two seconds late. But a pod cannot be deleted during a hook, so it
      // suits only this wait, which depends on nothing outside the container.
      lifecycle: { postStart: { exec: { command: ["sh", "-c", `until [ -e ${memberPaths.installed} ]; do sleep 0.05; done`] } } },
      livenessProbe: liveness(get(memberPorts.agent, agentPaths.keys)),
    }),
    container("konnectivity-server", input, {
      ...konnectivityServer(memberPaths.pki),
      // It holds etcd back, and is running meanwhile: a member that joins from another place needs it to ask.
      startupProbe: startup(memberPorts.agent, agentPaths.admitted),
    }),
    container("etcd", input, {
      image: componentImages.etcd,
      command: ["/usr/local/bin/etcd", `--config-file=${memberPaths.etcdConfig}`],
      env: variables(etcdProxyEnvironment(input.namespace)),
      volumeMounts: [volume],
      // Ready once it is a voter with a quorum.
      startupProbe: startup(memberPorts.etcdMetrics, "/readyz"),
      livenessProbe: liveness(get(memberPorts.etcdMetrics, "/livez")),
      lifecycle: { preStop: { httpGet: { port: memberPorts.agent, path: agentPaths.stopping } } },
    }),
  ].map((one) => ({ ...one, restartPolicy: "Always" }));
}

function components(input: PodInput): readonly Container[] {
  // Without a startup probe, readiness is reported a second earlier. The delay of the liveness probe takes its place.
  const component = (name: Component, port: number, own: Partial<Container> = {}): Container =>
    container(name, input, {
      image: `registry.k8s.io/${name}:v${input.version}`,
      command: commandOf(name, input),
      livenessProbe: liveness(get(port, name === "kube-apiserver" ? "/livez?exclude=etcd" : "/healthz", "HTTPS"), 240),
      ...own,
    });
  return [
    component("kube-apiserver", memberPorts.api, {
      command: commandOf("kube-apiserver", input, apiServerFeatures(input)?.flags),
      ports: [{ name: "api", containerPort: memberPorts.api }],
      volumeMounts: [mount("audit", memberPaths.audit)],
      readinessProbe: { ...get(memberPorts.api, "/readyz", "HTTPS"), timeoutSeconds: 15, periodSeconds: 1, failureThreshold: 3 },
    }),
    component("kube-controller-manager", memberPorts.controllerManager),
    component("kube-scheduler", memberPorts.scheduler),
  ];
}

/** Each cluster has its own, far above the IDs of the host's users. */
const userIdOf = (uid: string): number => 1_000_000_000 + (createHash("sha256").update(uid).digest().readUInt32BE(0) % 1_000_000_000);

/** Preferences only: a volume ties its member to a zone, and a hard rule could then leave it without a node. */
function placement(zone: string | undefined): Partial<PodSpec> {
  const labelSelector = { matchLabels: memberSelector };
  const zoneKey = "topology.kubernetes.io/zone";
  const prefer = <Term>(term: Term) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, ...term }] });
  const inZone = (name: string) => ({ preference: { matchExpressions: [{ key: zoneKey, operator: "In", values: [name] }] } });
  return {
    affinity: {
      podAntiAffinity: prefer({ podAffinityTerm: { labelSelector, topologyKey: "kubernetes.io/hostname" } }),
      ...(zone === undefined ? {} : { nodeAffinity: prefer(inZone(zone)) }),
    },
    topologySpreadConstraints: [{ labelSelector, topologyKey: zoneKey, maxSkew: 1, whenUnsatisfiable: "ScheduleAnyway" }],
  };
}

export function podTemplate(input: PodInput, letter: MemberLetter, sources: Sources, zone?: string): PodTemplate {
  const user = userIdOf(input.pki.uid);
  const account = [
    { serviceAccountToken: { path: "token" } },
    { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
  ];
  return {
    metadata: { labels: { ...memberSelector, [hostedLabels.member]: letter, [revisionLabel]: sources.revision } },
    spec: {
      serviceAccountName: memberObjects.common,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      nodeSelector: input.nodeSelector,
      ...(input.priorityClass ? { priorityClassName: input.priorityClass } : {}),
      ...placement(zone),
      // the delay, a minute for requests in flight, and time to leave etcd and upload the audit log
      terminationGracePeriodSeconds: input.shutdownDelaySeconds + 110,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: user,
        runAsGroup: user,
        fsGroup: user,
        fsGroupChangePolicy: "OnRootMismatch",
        seccompProfile: { type: "RuntimeDefault" },
      },
      initContainers: sidecars(input, letter, sources.revision),
      containers: components(input),
      volumes: [
        { name: "config", emptyDir: { medium: "Memory", sizeLimit: "8Mi" } },
        ...["state", "audit"].map((name) => ({ name, emptyDir: {} })),
        { name: "tools", image: { reference: componentImages.etcd, pullPolicy: "IfNotPresent" } },
        { name: "code", configMap: { name: sources.code } },
        { name: "document", secret: { secretName: sources.document, defaultMode: 0o440 } },
        { name: "settings", secret: { secretName: memberObjects.settings, defaultMode: 0o440 } },
        { name: "management", projected: { sources: account, defaultMode: 0o440 } },
      ],
    },
  };
}
