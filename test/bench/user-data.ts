// How much of each cloud's user-data limit a machine of each role uses.
import { randomBytes } from "node:crypto";
import type { MachineSpec } from "../../constructs/blueprint/machine-spec.js";
import { defaultVersion } from "../../provider/clients/mirror/versions.js";
import { bundleOf } from "../../provider/clients/pki/bundle.js";
import { createPki } from "../../provider/clients/pki/create.js";
import { deliveredStage, renderUserData, spareBytes } from "../../provider/cluster/lifecycle/boot/user-data.js";
import { largestInputs } from "../../provider/resources/boot/sample.js";
import type { Section } from "./section.js";
import { table } from "./table.js";

const most = 16_384;

export interface UserDataSizes {
  readonly roles: readonly { readonly role: string; readonly bytes: number; readonly bootStage: number; readonly document: number }[];
}

const shape = { instance_type: "local.cpu2.mem2048", image: `honest-paas/machine:${defaultVersion}`, root_disk_gib: 20 };
const spec = (role: MachineSpec["role"], name: string): MachineSpec => ({
  cluster: "production",
  pool: role === "worker" ? "workers" : "cp",
  name,
  role,
  version: defaultVersion,
  template_epoch: 1,
  endpoint_name: "api.production.honest.internal",
  endpoint_port: 6443,
  pod_ipv4_cidr: "10.244.0.0/16",
  service_ipv4_cidr: "10.96.0.0/16",
  cert_names: role === "worker" ? [] : ["127.0.0.1", "localhost"],
  component_flags: {},
  mirror_binaries: null,
  mirror_images: null,
  mirror_ca: null,
  shape,
});

export const userData: Section<UserDataSizes> = {
  title: "User-data",

  async measure() {
    const pki = JSON.stringify(
      bundleOf(createPki("production", 87_600), { leafSeconds: 31_536_000, ticketNotAfter: new Date().toISOString() }),
    );
    const late = { endpoint_address: "10.98.0.10", address: null, etcd_disk: null, pki, members: {} };
    const common = { taints: [], labels: {}, born: false };
    const measured = (role: string, inputs: Parameters<typeof renderUserData>[0]) => {
      const data = renderUserData(inputs, "gzip_base64", deliveredStage(inputs, "gzip_base64", most));
      const used = data.used();
      return { role, bytes: data.bytes, bootStage: used["boot stage"], document: used["boot document"] };
    };
    const controlPlanes = [1, 3, 5].map((count) => {
      const names = ["a", "b", "c", "d", "e"].slice(0, count).map((letter, n) => [`production-cp-${letter}`, `10.98.0.${11 + n}`] as const);
      const own = {
        ...late,
        address: "10.98.0.11",
        etcd_disk: "/dev/disk/by-id/honest-disk-0123456789",
        members: Object.fromEntries(names),
      };
      return measured(`control plane, 1 of ${count}`, { ...common, spec: spec("control-plane", "production-cp-a"), late: own });
    });
    // as long as the certificate of an RSA-4096 CA
    const mirror = { mirror_binaries: "https://mirror.example.com", mirror_ca: randomBytes(1420).toString("base64") };
    const largest = largestInputs({ ...spec("control-plane", "production-cp-a"), ...mirror });
    const rotating = { number: 40, state: "promote" } as const;
    const audit = { level: "request", max_size_mib: 100, keep: 5 } as const;
    const api_server = { oidc: true, audit, encryption: rotating, service_account: rotating };
    const secured = largestInputs({ ...spec("control-plane", "production-cp-a"), api_server });
    const worker = spec("worker", "production-workers-a-0");
    return {
      roles: [
        ...controlPlanes,
        measured("control plane, 1 of 5, mirror CA, restore, rotation", { ...common, ...largest }),
        measured("control plane, 1 of 5, restore, OIDC, audit, 40 key rotations", { ...common, ...secured }),
        measured("worker", { ...common, spec: worker, late }),
        measured("worker, mirror CA", { ...common, spec: { ...worker, ...mirror }, late }),
      ],
    };
  },

  limits: ({ roles }) =>
    roles.map(({ role, bytes }) => ({
      what: `user-data of a machine, packed: ${role}`,
      figure: `${bytes} bytes`,
      value: bytes,
      most: most - spareBytes,
      unit: " bytes",
    })),

  page: ({ roles }) =>
    `Sizes vary by a few bytes with the generated keys. The smallest limit of any cloud is ${most} bytes before base64,
of which ${spareBytes} are kept free. A boot stage that would not leave them is [delivered by the provider](../bootstrap.md#how-the-boot-stage-reaches-a-machine).

${table(
  ["role", "all", "code alone", "boot document alone"],
  roles.map(({ role, bytes, bootStage, document }) => [role, String(bytes), String(bootStage), String(document)]),
)}`,
};
