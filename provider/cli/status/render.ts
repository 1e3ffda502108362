// The report as aligned text. Pure.

import { isChartCni } from "../../../constructs/spec/pod-networks.js";
import { count } from "../../base/plural.js";
import { features } from "../../cluster/health/features/registry.js";
import type { AvailabilityReport, SpanReport } from "../../cluster/health/status/availability.js";
import { costText } from "../../cluster/health/status/cost.js";
import { ago, short, span, table } from "../../cluster/health/status/format.js";
import type { StatusReport } from "../../cluster/health/status/shape.js";
import type { SnapshotsReport } from "../../cluster/health/status/snapshots.js";
import { isAhead } from "../../cluster/lifecycle/rollout/snapshots.js";

const memberStates = { dead: "UNREACHABLE", disputed: "DISPUTED", learner: "LEARNER", absent: "ABSENT" } as const;

const yes = (is: boolean): string => (is ? "yes" : "NO");

export function statusText(report: StatusReport): string {
  const now = Date.parse(report.at);
  const since = (at: string | null): string => (at === null ? "-" : ago(at, now));
  const version = report.version === null ? "" : `  Kubernetes ${report.version}`;
  const members = table(
    ["ETCD", "STATE", "LEADER", "REPORTED"],
    report.members.map((m) => [
      m.name,
      m.state === "answers" ? "healthy" : memberStates[m.state],
      m.leader === null ? "-" : m.leader ? "yes" : "",
      since(m.reported_at),
    ]),
  );
  const nodes = table(
    ["NODE", "GROUP", "VERSION", "REVISION", "READY", "AGENT", "STAGE", "UP"],
    report.nodes.map((n) => [
      n.name,
      n.pool || "-",
      versions(n),
      n.release === null ? "-" : short(n.release),
      `${yes(n.ready)}${n.unschedulable ? ", cordoned" : ""}`,
      n.agent_fresh ? since(n.agent_at) : `STALE ${since(n.agent_at)}`,
      n.stage?.split(":")[0] ?? "-",
      since(n.booted_at),
    ]),
  );
  const certificates = table(
    ["CERTIFICATE", "EXPIRES", "SOURCE"],
    report.certificates.map((c) => [
      c.name,
      c.not_after.replace("T", " ").replace(/:\d\dZ$/, "Z"),
      c.source === "state" ? "state" : c.trusted ? "handshake" : "handshake, NOT TRUSTED",
    ]),
  );
  const sections = [
    [`${report.cluster}${version}  ${report.endpoint}  ${report.verdict}`],
    ...(report.members.length > 0 ? [members] : []),
    ...(report.nodes.length > 0 ? [nodes] : []),
    ...features.flatMap((feature) => feature.tables(report)),
    ...(report.certificates.length > 0 ? [certificates] : []),
    ...(report.availability.length > 0 ? [availabilityTable(report.availability)] : []),
    snapshotLines(report.snapshots, report.at),
    table(
      ["", ""],
      [
        ...(report.hosted ?? []).map(({ shard, namespace, moving }) => [
          "hosted in",
          `shard ${shard}, namespace ${namespace}${moving ? ", migrating" : ""}`,
        ]),
        ...rows(report),
        ...(isChartCni(report.cni) ? [["pod network", report.cni]] : []),
        ...(report.oidc_issuer ? [["token issuer", report.oidc_issuer]] : []),
        ...channelAndCostRows(report),
      ],
    ).slice(1),
    report.problems.map(({ severity, text }) => `${severity === "problem" ? "!" : "-"} ${text}`),
  ];
  return `${sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n")}\n`;
}

/** The kubelet version, followed by the components whose version differs. */
function versions({ version, api_server, kube_proxy }: StatusReport["nodes"][number]): string {
  const others = [
    ...(api_server !== null && api_server !== version ? [`API server ${api_server}`] : []),
    ...(kube_proxy !== null && kube_proxy !== version ? [`kube-proxy ${kube_proxy}`] : []),
  ];
  return [version ?? "-", ...others].join(", ");
}

const availabilityTable = (reports: readonly AvailabilityReport[]): readonly string[] =>
  table(
    ["API SEEN BY", "LAST", "MEDIAN", "WORST", "LONGEST GAP", "MEASURED"],
    reports.flatMap((report) => [availabilityRow(report, "day"), availabilityRow(report, "month")]),
  );

function availabilityRow(report: AvailabilityReport, name: "day" | "month"): readonly string[] {
  const spanOf: SpanReport | null = report[name];
  const who = `${count(report.nodes, report.seen_from)} (${report.asks})`;
  if (spanOf === null) return [name === "day" ? who : "", name, "-", "-", "-", "-"];
  const { median_percent, worst_percent, worst_node, longest_gap_seconds, since, measured_percent } = spanOf;
  return [
    name === "day" ? who : "",
    name,
    `${median_percent} %`,
    `${worst_percent} %${report.nodes > 1 ? ` ${worst_node}` : ""}`,
    // Minutes are too coarse for a short outage.
    longest_gap_seconds < 600 ? `${longest_gap_seconds} s` : span(longest_gap_seconds * 1000),
    `${measured_percent} % since ${since.slice(0, 16).replace("T", " ")}Z`,
  ];
}

function rows({
  complete,
  torn_down,
  lease,
  pending,
  window,
  api_error,
  nearest_expiry,
  at,
}: StatusReport): readonly (readonly string[])[] {
  const created = complete === null ? "unknown" : torn_down ? "being destroyed" : complete ? "yes" : "no";
  const waiting = pending.length === 0 ? "nothing" : pending.map(({ name, release }) => `${name} (${short(release)})`).join(", ");
  const held =
    lease === null ? (api_error === null ? "free" : "unknown") : `${lease.holder}, ${lease.age_sec} s${lease.drained ? ", drained" : ""}`;
  return [
    ["created", created],
    ["update lease", held],
    ["pending", waiting],
    ["window", windowText(window)],
    ...(nearest_expiry === null ? [] : [["next expiry", expiryText(nearest_expiry, Date.parse(at))]]),
  ];
}

const channelAndCostRows = ({ release_channel: channel, available_upgrade: offer, estimated_monthly_cost: cost }: StatusReport) => [
  ...(channel === null ? [] : [["channel", `${channel}, ${offer === null ? "up to date" : `offers ${offer}`}`]]),
  ...(cost === null ? [] : [["cost", costText(cost)]]),
];

function expiryText({ node, name, not_after }: NonNullable<StatusReport["nearest_expiry"]>, now: number): string {
  const left = Date.parse(not_after) - now;
  return `${name} on ${node}, ${left > 0 ? `in ${span(left)}` : `${ago(not_after, now)} AGO`} (${not_after})`;
}

function windowText(window: StatusReport["window"]): string {
  if (window === null) return "always open";
  const days = window.days.length === 0 ? "every day" : window.days.join(", ");
  const when = `${days} at ${String(window.hour).padStart(2, "0")}:00 ${window.timezone}, ${window.duration_hours} h`;
  return window.open ? `open (${when})` : `closed (${when})${window.opens === null ? "" : `, opens at ${window.opens}`}`;
}

/** The age of a timestamp in the future is unknown. */
const age = (at: string, now: number): string => (isAhead(Date.parse(at), now) ? "?" : ago(at, now));

function snapshotLines(reports: readonly SnapshotsReport[], at: string): readonly string[] {
  if (reports.length === 0) return [];
  const now = Date.parse(at);
  return table(
    ["SNAPSHOTS", "LAST", "SIZE", "KEPT", "EVERY", "UPLOADED", "TEST RESTORE"],
    reports.map(({ node, last, held, schedule_seconds, uploaded, target, drill }) => [
      node,
      last === null ? "NONE" : age(last.at, now),
      last === null ? "-" : `${(last.size / (1 << 20)).toFixed(1)} MiB`,
      String(held),
      schedule_seconds === 0 ? "off" : span(schedule_seconds * 1000),
      uploaded === null ? (target ? "-" : "no target") : age(uploaded.taken_at, now),
      drill === null ? "-" : `${age(drill.at, now)}, ${drill.objects} objects`,
    ]),
  );
}
