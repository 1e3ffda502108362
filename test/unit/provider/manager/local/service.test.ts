import { expect, it } from "vitest";
import type { KubeObject } from "../../../../../provider/clients/kube/object.js";
import { backendsOf, balancerName, requestFor } from "../../../../../provider/manager/local/service.js";

const service = (spec: object, metadata: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web", namespace: "default", uid: "0123abcd-0000", ...metadata },
  spec: { type: "LoadBalancer", ports: [{ port: 80, nodePort: 30_080 }], ...spec },
});

it("uses the nodes that Kubernetes' service controller would, except those that are still starting", () => {
  const label = "node.kubernetes.io/exclude-from-external-load-balancers";
  const node = (n: number, ready: string, labels = {}, taints: readonly { key: string }[] = []) => ({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name: `n${n}`, labels },
    spec: { taints },
    status: { addresses: [{ type: "InternalIP", address: `192.0.2.${n}` }], conditions: [{ type: "Ready", status: ready }] },
  });
  const nodes = [
    node(1, "True"),
    node(2, "Unknown"),
    node(3, "True", { [label]: "false" }),
    node(4, "False"),
    node(5, "True", { [label]: "" }),
    node(6, "True", {}, [{ key: "ToBeDeletedByClusterAutoscaler" }]),
  ];
  expect(backendsOf(nodes)).toEqual(["192.0.2.1", "192.0.2.2", "192.0.2.3"]);
});

it.each([
  [{}, {}, { healthPort: 10_256, sticky: false, sourceRanges: [] }],
  [{ healthCheckNodePort: 31_000, sessionAffinity: "ClientIP" }, {}, { healthPort: 31_000, sticky: true }],
  [{ loadBalancerSourceRanges: [" 192.0.2.0/24 ", "2001:db8::/32"] }, {}, { sourceRanges: ["192.0.2.0/24"] }],
  [{ loadBalancerSourceRanges: ["2001:db8::/32"] }, {}, { sourceRanges: ["0.0.0.0/32"] }],
  [
    {},
    { "service.beta.kubernetes.io/load-balancer-source-ranges": "192.0.2.1/32, 192.0.2.2/32" },
    { sourceRanges: ["192.0.2.1/32", "192.0.2.2/32"] },
  ],
])("translates %j with the annotations %j", (spec, annotations, request) => {
  expect(requestFor(service(spec, { annotations }), [])).toMatchObject(request);
});

it("refuses a port without a node port", () => {
  expect(() => requestFor(service({ ports: [{ port: 80 }] }), [])).toThrow("allocateLoadBalancerNodePorts");
});

it("gives the longest Service a name of 63 characters that ends with its uid", () => {
  expect(balancerName(service({}, { name: "s".repeat(63), namespace: "n".repeat(63) }))).toMatch(/^n{54}-0123abcd$/);
});
