// The routes for elastic machines. They never touch a machine that Terraform manages.
import { createHash } from "node:crypto";
import type { CloudMachine } from "../../shared/machines.js";
import { listElasticMachines } from "../elastic.js";
import { templatesOf } from "../elastic-templates.js";
import { instanceTypeLabel, poolLabel, revisionLabel } from "../labels.js";
import { createMachine } from "../machine-create.js";
import { deleteMachine } from "../machine-delete.js";
import { machinesNamed } from "../machine-find.js";
import { parseShape } from "../machine-shape.js";
import { ApiRefusal, fieldsOf, invalid, type Route, type RouteCall } from "./route.js";

export interface MachineRequest {
  readonly pool: string;
  readonly revision: string;
  readonly zone: string;
  readonly instanceType: string;
  /** Base64. */
  readonly userData: string;
}

const fields = ["pool", "revision", "zone", "instanceType", "userData"] as const;

function machineRequest(body: unknown): MachineRequest {
  const given = fieldsOf(body, "a machine", fields);
  const wrong = fields.find((field) => typeof given[field] !== "string");
  if (wrong !== undefined) throw invalid(wrong, given[wrong], "a string");
  return given as MachineRequest;
}

async function create({ core, config: { cluster, networkId }, params: [name = ""], body }: RouteCall): Promise<CloudMachine | undefined> {
  const { pool, revision, zone, instanceType, userData } = machineRequest(body);
  const find = async () => (await listElasticMachines(core, cluster)).find((machine) => machine.name === name);
  const existing = await find();
  // createMachine finishes one that was never started.
  if (existing && existing.state !== "creating") return existing;
  if (!existing && (await machinesNamed(core, cluster, name)).length > 0)
    throw new ApiRefusal(409, "local-name-conflict", `"${name}" is the name of a machine that Terraform manages`);
  const templates = await templatesOf(core, cluster, pool);
  const template = templates.find(
    (one) => one.revision === revision && one.zones.includes(zone) && one.instanceTypes.includes(instanceType),
  );
  const shape = parseShape(instanceType);
  if (!template || !shape)
    throw new ApiRefusal(
      409,
      "local-template-not-found",
      `pool "${pool}" has no template for revision ${revision}, zone "${zone}" and instance type "${instanceType}"; terraform apply registers those of honest_machine_pool`,
    );
  const hostMib = Math.floor((await core.json<{ MemTotal: number }>("/info")).MemTotal / 2 ** 20);
  if (shape.memoryMib > hostMib)
    throw new ApiRefusal(
      409,
      "local-no-capacity",
      `${instanceType} needs ${shape.memoryMib} MiB of memory, and the Docker host has ${hostMib} MiB`,
    );
  await createMachine(core, {
    cluster,
    name,
    networkId,
    zone,
    shape,
    image: template.image,
    userData: Buffer.from(userData, "base64"),
    address: null,
    hostname: null,
    diskIds: [],
    // The name of its Node, as with Terraform's workers.
    nameFor: (id) => `${name}-${createHash("sha256").update(id).digest("hex").slice(0, 5)}`,
    labels: { [poolLabel]: pool, [revisionLabel]: revision, [instanceTypeLabel]: instanceType },
  });
  const made = await find();
  if (made) return made;
  throw new ApiRefusal(409, "local-container-removed", `machine "${name}" was removed while it was being created`);
}

export const machineRoutes: readonly Route[] = [
  { method: "GET", path: "/v1/machines", handle: ({ core, config }) => listElasticMachines(core, config.cluster) },
  { method: "PUT", path: "/v1/machines/*", handle: (call) => call.core.lock(`elastic:${call.params[0]}`, () => create(call)) },
  {
    method: "DELETE",
    path: "/v1/machines/*",
    async handle({ core, config: { cluster }, params: [id = ""] }) {
      const found = (await listElasticMachines(core, cluster)).find((machine) => machine.id === id);
      if (found) await core.lock(`elastic:${found.name}`, () => deleteMachine(core, cluster, id));
    },
  },
];
