// Findings from the boot markers and consoles of machines. Pure.
import type { Evidence, Finding, MachineEvidence } from "./evidence.js";
import { bootReasons, expiredCertificates, expiredDeadline, memberCount } from "./node-messages.js";
import { isRefusedAddress, refusedAddress } from "./refused-address.js";

const fullPercent = 97;

/** Undefined unless the machines show that etcd has lost quorum. */
export function lackOfQuorum({ machines, controlPlanes, hosted }: Evidence): Finding | undefined {
  // Some or all voters are then no machines.
  if (hosted) return undefined;
  const members = (machines ?? []).filter((m) => m.role === "control-plane");
  const total = Math.max(controlPlanes.length, members.length);
  const quorum = Math.floor(total / 2) + 1;
  const off = members.filter((m) => !m.running);
  const etcdDown = members.filter((m) => m.running && m.distress?.etcd !== undefined && !/^active/.test(m.distress.etcd));
  const reporting = members.filter((m) => m.running && m.distress?.etcd !== undefined);
  const seesMinority = reporting.some((m) => {
    const count = memberCount(m.distress?.etcd ?? "");
    return count !== null && count.responding < Math.floor(count.total / 2) + 1;
  });
  const absent = controlPlanes.filter((name) => machines !== null && !members.some((m) => m.name === name));
  const lost = off.length + etcdDown.length + absent.length;
  if (total - lost >= quorum && !seesMinority) return undefined;
  const parts = [
    ...off.map((m) => `${m.name} is not running`),
    ...absent.map((name) => `${name} does not exist`),
    ...etcdDown.map((m) => `etcd on ${m.name} is ${m.distress?.etcd}`),
  ];
  return {
    cause: "no-quorum",
    sureness: "certain",
    text: `etcd has no quorum: ${total - lost} of ${total} members are available, and ${quorum} are required.`,
    evidence: [...parts, ...reporting.map((m) => `${m.name} reports: etcd ${m.distress?.etcd}`)],
    fix: [
      ...(off.length + absent.length > 0
        ? ["Run terraform apply to start stopped machines and recreate missing ones. They keep their disks and addresses."]
        : []),
      ...(etcdDown.length > 0
        ? [`On ${etcdDown.map((m) => m.name).join(", ")}, check journalctl -u honest-etcd, then run systemctl restart honest-etcd.`]
        : []),
      "If most etcd disks are lost, restore a snapshot.",
    ],
  };
}

export function ofMachines(evidence: Evidence): readonly Finding[] {
  const { machines, refused } = evidence;
  if (machines === null) return [];
  return machines.flatMap((machine) => [
    ...(machine.running ? ofDistress(machine) : refused === null ? [stoppedMachine(machine)] : []),
    ...ofMarker(machine, evidence),
  ]);
}

const stoppedMachine = ({ name }: MachineEvidence): Finding => ({
  cause: "machine",
  sureness: "certain",
  text: `Machine ${name} is not running.`,
  evidence: [],
  fix: ["Run terraform apply to start it."],
});

function ofDistress({ name, distress, role }: MachineEvidence): readonly Finding[] {
  if (distress === null) return [];
  const full = ["disk etcd", "disk /"].filter((disk) => Number.parseInt(distress[disk] ?? "", 10) >= fullPercent);
  const unmounted = distress["disk etcd"] === "not mounted";
  const expired = expiredCertificates(distress.certificates ?? "");
  return [
    ...full.map(
      (disk): Finding => ({
        cause: "disk",
        // A full root disk does not explain why etcd stopped.
        sureness: disk === "disk etcd" ? "certain" : "likely",
        text: `The ${disk === "disk etcd" ? "etcd disk" : "root disk"} of ${name} is full (${distress[disk]}).`,
        evidence: [...(distress.etcd === undefined ? [] : [`etcd on ${name}: ${distress.etcd}`])],
        fix: [
          disk === "disk etcd"
            ? `Increase control_plane.etcd_volume.size_gib and apply. The agent on ${name} then grows the file system, and etcd restarts. If the disk cannot be resized (local cloud, managed clusters), delete unrelated files or old snapshots in /var/lib/honest-paas/etcd-disk on that node.`
            : `Free space on ${name} (journalctl --vacuum-size=200M, crictl rmi --prune), or increase disk_size, which starts a rolling update.`,
        ],
      }),
    ),
    ...(unmounted && role === "control-plane"
      ? [
          {
            cause: "disk" as const,
            sureness: "certain" as const,
            text: `The etcd disk of ${name} is not mounted.`,
            evidence: [],
            fix: [`Check in your cloud that the disk is attached to ${name}. Run terraform apply to attach it.`],
          },
        ]
      : []),
    ...(expired === undefined
      ? []
      : [
          {
            cause: "certificate" as const,
            sureness: "certain" as const,
            text: `Certificates on ${name} have expired: ${expired}.`,
            evidence: [`time on the machine: ${distress.clock ?? "unknown"}`],
            fix: [
              role === "control-plane"
                ? `The agent should have renewed them. Check journalctl -u honest-agent on ${name}.`
                : `Run terraform apply to rejoin ${name}.`,
            ],
          },
        ]),
  ];
}

/** Explains the reason that a waiting or failed boot stage left in its marker. */
function ofMarker({ name, marker }: MachineEvidence, { mirrors, now }: Evidence): readonly Finding[] {
  if (marker === null || marker.ok) return [];
  const seen = [`stage "${marker.stage}" of ${name}: ${marker.reason}`];
  const finding = (cause: Finding["cause"], text: string, fix: readonly string[]): readonly Finding[] => [
    { cause, sureness: "certain", text, evidence: seen, fix },
  ];
  const deadline = expiredDeadline(marker.reason);
  // If the deadline has passed on this host too, the node's clock is not the cause.
  if (deadline !== undefined && Date.parse(deadline) < now)
    return finding("machine", `The bootstrap deadline expired at ${deadline}, so ${name} will not bootstrap etcd.`, [
      "Run terraform destroy, then terraform apply. Applying alone cannot complete this bootstrap. See docs/guides/first-apply.md.",
    ]);
  if (marker.stage === "clock" || bootReasons.clock.test(marker.reason) || bootReasons.deadlineExpired.test(marker.reason))
    return finding("clock", `The clock of ${name} is wrong or not synchronized, which blocks its boot.`, [
      `Allow ${name} to reach an NTP server (udp/123). Check with chronyc tracking or timedatectl on the node.`,
    ]);
  if (bootReasons.diskFull.test(marker.reason))
    return finding("disk", `A disk of ${name} is full.`, [`Increase the disk size, or free space on ${name}.`]);
  if (/disk/i.test(marker.stage) || bootReasons.etcdDisk.test(marker.reason))
    return finding("disk", `The etcd disk of ${name} is missing or unusable.`, [
      "Follow the node's message above. A node never formats a disk whose content it does not recognize.",
    ]);
  if (marker.stage === "preflight")
    return finding("machine", `The image of ${name} lacks programs that a node needs.`, [
      "Use a stock Debian or Ubuntu cloud image, or install them with user_data_parts; docs/bootstrap.md lists them.",
    ]);
  if (marker.stage === "address")
    return finding("machine", `${name} has no address in the cluster's network.`, [
      `Check in your cloud that ${name} is attached to the private network and that the subnet has DHCP. The boot then continues automatically.`,
    ]);
  if (marker.stage === "boot stage")
    return finding("machine", `${name} has not received its boot stage.`, [
      "Run terraform apply: the provider delivers it through the API endpoint while it waits for the node.",
      "If an apply is waiting, check that this host reaches the endpoint, and that honest_boot.boot_stage is passed to honest_node and honest_barrier.",
    ]);
  if (isRefusedAddress(marker.reason)) return [refusedAddress([name], seen)];
  const downloads = marker.stage === "artefacts" || marker.stage === "images";
  if (downloads && bootReasons.checksum.test(marker.reason))
    return finding("mirror", `A file that ${name} downloaded does not match its published checksum, so it was not installed.`, [
      "Run honest-paas mirror verify. If you use no mirror, look for a proxy that modifies downloads. The machine retries automatically.",
    ]);
  if (downloads && bootReasons.dns.test(marker.reason))
    return finding("mirror", `${name} cannot resolve the host that it downloads from.`, [
      "Give the subnet a DNS server that resolves it (on OpenStack: iaas.openstack.dns_nameservers). The machine retries automatically.",
    ]);
  if (downloads && mirrors.length === 0)
    return finding("mirror", `${name} cannot download from upstream, and the cluster has no mirror.`, [
      "Check that the version exists, and allow egress (vpc_config.egress) or set mirror.binaries and mirror.images. The machine retries automatically.",
    ]);
  if (downloads || mirrors.some((host) => marker.reason.includes(host)))
    return finding("mirror", `${name} cannot download from the mirror${mirrors.length > 0 ? ` (${mirrors.join(", ")})` : ""}.`, [
      "Start the mirror, or check that machines can reach it. The machine retries automatically.",
      "Run honest-paas mirror verify to check its files.",
    ]);
  return [];
}

/** For clouds whose consoles only the user can read. */
export const consoleAdvice = (names: readonly string[]): string =>
  `Open the console of ${names.join(", ")} in your cloud and find the last line that starts with "honest: distress:". It shows the state of the machine's etcd, disks, certificates and clock.`;

/** For the local cloud, whose consoles are read automatically. */
export const retryAdvice = "Run honest-paas doctor again in a minute. Machines report their state 30 s after the API becomes unreachable.";
