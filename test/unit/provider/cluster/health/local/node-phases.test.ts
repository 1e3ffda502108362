import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { createEngine } from "../../../../../../provider/clouds/local/engine.js";
import { packTar } from "../../../../../../provider/clouds/local/tar.js";
import { createPhaseReader, nodePhase } from "../../../../../../provider/cluster/health/local/node-phases.js";
import { fakeDocker } from "../../../../../support/fakes/docker/docker.js";

const node = (status: string, unschedulable = false) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "demo-cp-a" },
  spec: { unschedulable },
  status: { conditions: [{ type: "Ready", status }] },
});
const booted = { stage: "ready", ok: true };

it.each([
  ["created", undefined, undefined, "booting"],
  ["running", undefined, node("True"), "booting"],
  ["running", { stage: "kernel", ok: true }, undefined, "booting"],
  ["running", { stage: "artefacts", ok: false }, undefined, "installing"],
  ["running", { stage: "etcd", ok: false }, node("True"), "etcd"],
  ["running", { stage: "etcd", ok: true }, undefined, "control-plane"],
  ["running", booted, undefined, "joining"],
  ["running", booted, node("False"), "not-ready"],
  ["running", booted, node("True"), "ready"],
  ["running", booted, node("True", true), "cordoned"],
  ["exited", booted, node("True"), "stopped"],
])("container %s with marker %j (case %#)", (state, marker, object, phase) => {
  expect(nodePhase(state, marker, object)).toBe(phase);
});

it("knows every boot stage from the installation on", () => {
  const source = readFileSync(new URL("../../../../../../cloud-init/honest/boot.py", import.meta.url), "utf8");
  const stages = [...source.matchAll(/\("([a-z ]+)", \w+\.\w+\)/g)].map(([, stage = ""]) => stage);
  const later = stages.slice(stages.indexOf("artefacts"));
  expect(later.length).toBeGreaterThan(10);
  expect(later.filter((stage) => nodePhase("running", { stage, ok: false }, undefined) === "booting")).toEqual([]);
});

it("reads the marker of running machines only, and not again after the boot", async () => {
  const containers = [
    { Id: "a", Names: ["/demo-cp-a"], State: "running" },
    { Id: "b", Names: ["/demo-workers-a-0-52ca4"], State: "created" },
  ];
  const bytes = await packTar([{ path: "marker.json", mode: 0o644, content: JSON.stringify(booted) }]);
  const fake = await fakeDocker({ "GET /containers/json": { json: containers }, "GET /containers/a/archive": { bytes } });
  const engine = createEngine(fake.host);
  onTestFinished(() => engine.close().then(() => fake.close()));
  const read = createPhaseReader(engine, "demo");
  const { signal } = new AbortController();
  expect(Object.fromEntries(await read([], signal))).toEqual({ "demo-cp-a": "joining", "demo-workers-a-0-52ca4": "booting" });
  expect((await read([node("True")], signal)).get("demo-cp-a")).toBe("ready");
  expect(fake.calls().filter((call) => call.endsWith("/archive"))).toEqual(["GET /containers/a/archive"]);
});
