// Whether honest-paas upgrade raises the version. Pure.
import { offeredVersion, type ReleaseChannel } from "../../../constructs/spec/channels.js";
import { wordProblem } from "../../../constructs/spec/problem.js";
import type { StatusReport } from "../../cluster/health/status/shape.js";
import { clusterVersionProblem } from "../../cluster/lifecycle/rollout/versions.js";

export interface UpgradeInput {
  /** The version in the file. */
  readonly written: string;
  /** The version of the last apply. */
  readonly applied: string;
  readonly channel: ReleaseChannel;
  readonly report: Pick<StatusReport, "pending" | "window" | "verdict" | "problems" | "nodes">;
  /** The caller applies later, and the plan holds the machines until the window opens. */
  readonly outsideWindow: boolean;
}

export interface Decision {
  /**
   * "upgrade": write `to`. "in-progress": an earlier change must be applied first. "blocked": the cluster needs attention.
   */
  readonly result: "upgrade" | "up-to-date" | "in-progress" | "outside-window" | "blocked";
  /** The version that the channel offers. */
  readonly to: string | null;
  /** A sentence for the user. */
  readonly reason: string;
}

export function decideUpgrade({ written, applied, channel, report, outsideWindow }: UpgradeInput): Decision {
  const to = offeredVersion(applied, channel);
  const { pending, window, verdict, problems, nodes } = report;
  const decided = (result: Decision["result"], reason: string): Decision => ({ result, to, reason });
  if (written !== applied)
    return decided("in-progress", `The file has ${written}, and the last apply had ${applied}. Run honest-paas converge to apply it.`);
  if (pending.length > 0) return decided("in-progress", "A rolling update is pending. Run honest-paas converge to finish it.");
  if (to === null) return decided("up-to-date", `The ${channel} channel offers nothing newer than ${applied}.`);
  const offer = `The ${channel} channel offers ${to}`;
  if (window && !window.open && !outsideWindow)
    return decided("outside-window", `${offer}, but the maintenance window is closed${window.opens ? ` until ${window.opens}` : ""}.`);
  if (verdict !== "healthy") {
    const found = problems.filter(({ severity }) => severity === "problem").map(({ text }) => text);
    return decided("blocked", `${offer}, but the cluster is not healthy. ${found.join(" ")}`);
  }
  const versionsOf = (role: string) => Object.fromEntries(nodes.filter((n) => n.role === role).map((n) => [n.name, n.version]));
  const skew = clusterVersionProblem(to, { running: versionsOf("control-plane"), kubelets: versionsOf("worker") });
  return skew ? decided("blocked", `${offer}, but ${wordProblem(skew)}`) : decided("upgrade", `${offer}.`);
}
