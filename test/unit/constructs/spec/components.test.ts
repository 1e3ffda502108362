// Security patches without an honest-paas release: any patch of a supported minor, and versions of what runs beside Kubernetes.
import { expect, it } from "vitest";
import { bootGeneration } from "../../../../constructs/spec/boot-generation.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { clusterSchema } from "../../../../constructs/spec/schema.js";
import { warnings } from "../../../../constructs/spec/warnings.js";
import { componentsOf } from "../../../../provider/clients/mirror/versions.js";
import { programsOf } from "../../../../provider/cluster/lifecycle/boot/programs.js";
import { clusterOn, inputOf } from "../../../support/fixtures/cloud-specs.js";

function machines(more: object) {
  const { blueprint, byName } = clusterOn("aws", { more });
  const controlPlane = blueprint.controlPlanes[0];
  const worker = blueprint.groups[0]?.workers[0];
  if (!controlPlane || !worker) throw new Error("the cluster lacks a role");
  return { controlPlane, worker, barrier: byName.get("barrier")?.args };
}

it("takes a patch that the table does not list, with the components of its minor", () => {
  expect(machines({ version: "1.36.9" }).worker.spec.version).toBe("1.36.9");
  expect(componentsOf("1.36.9")).toEqual({ ...componentsOf("1.36.3"), kubernetes: "1.36.9" });
  expect(parse(inputOf("aws", { more: { version: "1.34.1" } })).problems).toMatchObject([{ code: "version.unsupported" }]);
});

it.each([
  [{ containerd: "2.3.9" }, true, true],
  [{ runc: "1.3.9" }, true, true],
  [{ cni: "1.9.2" }, true, true],
  [{ etcd: "3.6.20" }, true, false],
  [{ kube_router: "2.11.2" }, false, false],
  [{}, false, false],
])("%j replaces control plane nodes: %s, workers: %s", (component_versions, controlPlane, worker) => {
  const before = machines({});
  const after = machines({ component_versions });
  expect(after.controlPlane.release !== before.controlPlane.release).toBe(controlPlane);
  expect(after.worker.release !== before.worker.release).toBe(worker);
});

it("has the machine download exactly the version that is set, with or without its v", () => {
  const { worker, barrier } = machines({ component_versions: { runc: "v1.3.9", kube_router: "v2.11.2" } });
  expect(worker.release).toBe(machines({ component_versions: { runc: "1.3.9" } }).worker.release);
  expect(barrier?.kube_router_version).toBe("2.11.2");
  const components = componentsOf(worker.spec.version, worker.spec.component_versions ?? {});
  const programs = components ? programsOf(worker.spec, components) : [];
  expect(programs.map(({ files, exact }) => `${files[0]} ${exact}`)).toEqual([
    "containerd false",
    "runc true",
    "bridge false",
    "crictl false",
    "kubelet true",
  ]);
  expect(programs[1]).toMatchObject({
    path: "github.com/opencontainers/runc/releases/download/v1.3.9/runc.{arch}",
    checksum: "github.com/opencontainers/runc/releases/download/v1.3.9/runc.sha256sum",
  });
});

it.each([
  ["containerd", "1.7.27", "2.0.0 or a later 2.x"],
  ["etcd", "3.5.21", "any patch of 3.6"],
  ["etcd", "3.7.0", "any patch of 3.6"],
  ["runc", "01.3.5", "1.2.0 or a later 1.x"],
])("refuses %s %s", (name, got, allowed) => {
  const { problems } = parse(inputOf("aws", { more: { component_versions: { [name]: got } } }));
  expect(problems).toMatchObject([{ code: "version.component", path: ["component_versions", name], got, allowed }]);
});

it("replaces every machine for the newest template epoch, and none by default", () => {
  expect(clusterSchema.properties?.template_epoch).toMatchObject({ default: 1, maximum: bootGeneration });
  expect(machines({ template_epoch: bootGeneration }).worker.release).not.toBe(machines({}).worker.release);
});

it.each([
  [{}, "set mirror.binaries and mirror.images"],
  [{ binaries: "https://m.example" }, "set mirror.images"],
  [{ binaries: "https://m.example", images: "https://m.example" }, null],
])("without egress and with the mirror %j warns: %s", (mirror, fix) => {
  const found = warnings(clusterOn("aws", { network: { egress: "none" }, more: { mirror } }).spec).filter(
    ({ code }) => code === "egress.none",
  );
  expect(found.map((one) => one.fix)).toEqual(fix === null ? [] : [`allow egress, or ${fix}`]);
});
