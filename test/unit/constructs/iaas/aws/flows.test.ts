// Connections that a cluster needs or must refuse, evaluated as EC2 does: against the sender's egress rules and the receiver's ingress
// rules. A rule that names a group matches the addresses of that group's interfaces, never those of pods behind them.
import { describe, expect, it } from "vitest";
import { awsVendor, k2Vendor } from "../../../../../constructs/iaas/aws/vendor.js";
import { type Args, refsIn } from "../../../../../constructs/iaas/resource.js";
import { contains, parseCidr } from "../../../../../constructs/spec/cidr.js";
import { ec2, zonesOf } from "../../../../support/fixtures/ec2-cluster.js";

interface End {
  readonly address: string;
  /** Groups of the interface that the packet passes; null: nothing filters there. */
  readonly groups: readonly string[] | null;
  readonly pod?: true;
}
type Flow = readonly [what: string, from: End, to: End, protocol: "tcp" | "udp" | "4", port?: number];

function matches(rule: Args, peer: End, [, , , protocol, port = 0]: Flow): boolean {
  const ranges = [rule.cidr_ipv4 ?? rule.cidr_blocks ?? []].flat().map((range) => parseCidr(String(range)));
  const [group] = refsIn(
    (rule.self ? rule.security_group_id : (rule.referenced_security_group_id ?? rule.source_security_group_id)) ?? null,
  );
  const address = parseCidr(`${peer.address}/32`);
  const byRange = ranges.some((range) => range !== null && address !== null && contains(range, address));
  const byGroup = group !== undefined && !peer.pod && peer.groups?.includes(group) === true;
  const ruleProtocol = rule.ip_protocol ?? rule.protocol;
  const byPort = protocol === "4" || (Number(rule.from_port) <= port && port <= Number(rule.to_port));
  return (byRange || byGroup) && (ruleProtocol === "-1" || (ruleProtocol === protocol && byPort));
}

const modes = [awsVendor, k2Vendor].flatMap(({ name, egress }) => egress.map((mode) => [name, mode] as const));

describe.each(modes)("on %s with egress %s", (cloud, egress) => {
  const { all, args } = ec2(cloud, { vpc_config: { egress }, kubernetes_network_config: { pod_ipv4_cidr: "172.20.0.0/16" } });
  const rules = (direction: string, { groups }: End): readonly Args[] =>
    all
      .filter(({ type, args }) => type === `aws_vpc_security_group_${direction}_rule` || args.type === direction)
      .filter(({ args }) => refsIn(args.security_group_id ?? null).some((group) => groups?.includes(group)))
      .map(({ args }) => args);
  const passes = (flow: Flow): boolean => {
    const [, from, to] = flow;
    return (
      (from.groups === null || rules("egress", from).some((rule) => matches(rule, to, flow))) &&
      (to.groups === null || rules("ingress", to).some((rule) => matches(rule, from, flow)))
    );
  };

  const end = (address: string, resource: string, argument: string): End => {
    const groups = args(resource)[argument];
    return { address, groups: groups ? refsIn(groups) : null };
  };
  const cp = end("10.98.0.11", "cp/a/address", "security_groups");
  const otherCp = end("10.98.16.12", "cp/b/address", "security_groups");
  const worker = end("10.98.0.100", `group/web/${zonesOf[cloud][0]}/0/machine`, "vpc_security_group_ids");
  const otherWorker = { ...worker, address: "10.98.0.101" };
  const balancer = end("10.98.0.10", "endpoint/balancer", "security_groups");
  const podOn = (node: End, n: number): End => ({ ...node, address: `172.20.${n}.2`, pod: true });
  const pod = podOn(worker, 1);
  const otherPod = podOn(otherWorker, 2);
  const podOnCp = podOn(cp, 0);
  const internet: End = { address: "198.51.100.7", groups: null };

  const needed: readonly Flow[] = [
    ["pod to pod in one subnet", pod, otherPod, "tcp", 8080],
    ["pod to a DNS pod on a worker", pod, otherPod, "udp", 53],
    ["pod to a DNS pod on the control plane", pod, podOnCp, "udp", 53],
    ["node to a DNS pod on the control plane", worker, podOnCp, "tcp", 53],
    ["node to a pod", worker, otherPod, "tcp", 8080],
    ["API server to a webhook", cp, pod, "tcp", 9443],
    ["pod to the API", pod, cp, "tcp", 6443],
    ["pod to a kubelet", pod, otherWorker, "tcp", 10250],
    ["IP-in-IP between subnets", worker, otherCp, "4"],
    ["BGP", worker, cp, "tcp", 179],
    ["node to the endpoint", worker, balancer, "tcp", 6443],
    ["endpoint to the API", balancer, otherCp, "tcp", 6443],
    ["control plane node to another's API", cp, otherCp, "tcp", 6443],
    ["etcd peers", cp, otherCp, "tcp", 2380],
    ["API server to a kubelet", cp, worker, "tcp", 10250],
  ];
  const forbidden: readonly Flow[] = [
    ["pod to etcd", pod, cp, "tcp", 2379],
    ["worker to etcd", worker, cp, "tcp", 2379],
    ["internet to the API, past the load balancer", internet, cp, "tcp", 6443],
    ["internet to a kubelet", internet, worker, "tcp", 10250],
  ];

  it("lets through what the cluster needs", () => expect(needed.filter((flow) => !passes(flow)).map(([what]) => what)).toEqual([]));
  it("refuses the rest", () => expect(forbidden.filter(passes).map(([what]) => what)).toEqual([]));
  it("reaches the internet only with egress", () => expect(passes(["download", worker, internet, "tcp", 443])).toBe(egress !== "none"));
});
