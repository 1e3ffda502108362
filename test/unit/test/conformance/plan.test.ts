import { expect, it } from "vitest";
import { readOptions } from "../../../conformance/options.js";
import { focusOn, planSteps, selectTests } from "../../../conformance/plan.js";

const dns = "[sig-network] DNS resolves [Conformance]";
const secret = "[sig-node] Secrets can be patched [Conformance]";
const probe = "[sig-node] Probing container should *not* be restarted (tcp:8080) [Conformance]";
const daemon = "[sig-apps] Daemon set [Serial] rolls back [Conformance]";
const taint = "[sig-node] Taints evict [Disruptive] [Conformance]";
const all = [dns, secret, probe, daemon, taint];

it("runs long waits beside the parallel tests, then serial and disruptive tests one at a time", () => {
  expect(planSteps(all, 16)).toEqual([
    [
      { name: "long", tests: [probe], procs: 1 },
      { name: "parallel", tests: [dns, secret], procs: 2 },
    ],
    [{ name: "serial", tests: [daemon, taint], procs: 1 }],
  ]);
});

it("runs the aggregator's test alone", () => {
  const aggregator = "[sig-api-machinery] Aggregator Should be able to support the 1.17 Sample API Server [Conformance]";
  expect(planSteps([aggregator, dns], 16).at(-1)).toEqual([{ name: "serial", tests: [aggregator], procs: 1 }]);
});

it("runs one test at a time with one process, and plans no empty step", () => {
  expect(planSteps([dns, probe], 1)).toEqual([[{ name: "parallel", tests: [dns, probe], procs: 1 }]]);
});

it("selects by focus and by phase", () => {
  expect(selectTests(all, undefined, undefined)).toEqual(all);
  expect(selectTests(all, undefined, "serial")).toEqual([daemon, taint]);
  expect(selectTests(all, /sig-node/, "parallel")).toEqual([secret, probe]);
});

it("focuses on exactly the given names, whatever characters they contain", () => {
  const focus = new RegExp(focusOn([dns, probe]));
  expect([...all, `${dns} twice`].filter((name) => focus.test(`Kubernetes e2e suite ${name}`))).toEqual([dns, probe]);
});

it.each([
  [{ only: ["both"] }, '--only is "both". Allowed: parallel, serial.'],
  [{ focus: ["[sig"] }, '--focus is "[sig". Allowed: a regular expression'],
  [{ procs: ["0"] }, '--procs is "0"'],
  [{ version: ["1.2.3"] }, '--version is "1.2.3". Supported:'],
  [{ destroy: [""], keep: [""] }, "--destroy takes no other flag"],
])("rejects the flags %j", (values, message) => {
  expect(() => readOptions(values)).toThrow(message);
});
