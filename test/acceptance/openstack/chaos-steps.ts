// The steps of chaos-three.test.ts and chaos.test.ts, and the expected result of each.
import type { Step } from "./chaos-life.js";
import type { Wanted } from "./managed-fixture.js";

/** A control plane that was taken out of service for a run that is killed serves again after five minutes; here sooner. */
export const timing = { patienceMs: 20_000 };

const cp = { replicas: 1, zones: ["a"] };
const other = { instance_type: "m1.medium" };
const initial: Wanted = { controlPlane: cp, groups: { web: { zones: ["a", "b"] } } };
const grown: Wanted = {
  cluster: { tags: { owner: "acceptance", team: "web" } },
  controlPlane: cp,
  groups: { web: { zones: ["a", "b"], labels: { tier: "web" }, scaling_config: { desired_size: 2 } } },
};
const rolled: Wanted = {
  ...grown,
  controlPlane: { ...cp, ...other },
  groups: { web: { ...grown.groups?.web, instance_types: ["m1.medium"] } },
};
const two = ["demo-cp-a", "demo-web-a-0"];
const three = [...two, "demo-web-b-0"];

/** Each of them disturbed by whom the seed says. */
export const whole: readonly Step[] = [
  { operation: "create", wanted: initial, usual: 36, servers: two, objects: 32 },
  { operation: "update", wanted: grown, usual: 18, servers: three, objects: 33 },
  { operation: "replace", wanted: rolled, usual: 14, servers: three, objects: 33 },
  { operation: "delete", wanted: rolled, usual: 36, servers: [], objects: 0 },
];

const initialSmall: Wanted = { controlPlane: cp, groups: { web: { zones: ["a"] } } };
const rolledSmall: Wanted = { controlPlane: { ...cp, ...other }, groups: { web: { zones: ["a"], instance_types: ["m1.medium"] } } };

/** One of each kind of death. */
export const short: readonly Step[] = [
  { operation: "create", wanted: initialSmall, usual: 36, servers: two, objects: 32, disturbance: "vendor" },
  { operation: "replace", wanted: rolledSmall, usual: 10, servers: two, objects: 32, disturbance: "provider" },
  { operation: "delete", wanted: rolledSmall, usual: 36, servers: [], objects: 0, disturbance: "terraform" },
];
