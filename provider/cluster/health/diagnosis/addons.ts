// Addons that are unhealthy, or whose last apply did not finish.
import { addonTrouble } from "../status/addons.js";
import type { Evidence, Finding } from "./evidence.js";

export const ofAddons = ({ addons = [] }: Evidence): readonly Finding[] =>
  addons.flatMap((addon) => {
    const text = addonTrouble({ ...addon, health_issues: [] });
    const pods = `Find the cause with: kubectl -n ${addon.namespace} get pods,events`;
    const apply = "Run terraform apply: it continues where the last one stopped, and shows the error if it fails again.";
    const fix = [...(addon.health_issues.length > 0 ? [pods] : []), ...(addon.status === "DEGRADED" ? [] : [apply])];
    return text === null ? [] : [{ cause: "addon", sureness: "certain", text, evidence: addon.health_issues, fix }];
  });
