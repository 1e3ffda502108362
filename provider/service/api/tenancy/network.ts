// A project's network, floating addresses and quota.
import { Type } from "@sinclair/typebox";
import { projectFootprint } from "../../clusters/quota.js";
import { Refusal } from "../../core/errors.js";
import { objectAt } from "../../core/model.js";
import type { Project } from "../../core/project.js";
import { listAddresses, releaseAddress, reserveAddress } from "../../network/addresses.js";
import { createNetwork, deleteNetwork, findNetwork } from "../../network/networks.js";
import type { Database } from "../../store/database.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { Done, nullable, object, oneOf, Time } from "../schemas.js";
import { listOf, QuotaUse, quotaUse } from "./shared.js";

const tag = "Network";
const Issues = Type.Array(object({ code: Type.String(), message: Type.String() }));
const AddressName = Type.String({ pattern: "^[a-z]([a-z0-9-]{0,16}[a-z0-9])?$" });

const Network = object(
  { status: oneOf(["CREATING", "ACTIVE", "DELETING"]), cidr: Type.String(), network_id: nullable(Type.String()), issues: Issues },
  { title: "Network" },
);

const Address = object(
  {
    name: Type.String(),
    status: oneOf(["CREATING", "ACTIVE", "DELETING", "CREATE_FAILED"]),
    addresses: Type.Array(Type.String(), { description: "On AWS one for each zone. On the local cloud HOST:PORT." }),
    cluster: nullable(Type.String({ description: "The cluster that was created with the tag honest-paas/address=NAME." })),
    issues: Issues,
    created_at: Time,
  },
  { title: "FloatingAddress" },
);

async function networkView(db: Database, projectId: string) {
  const network = await findNetwork(db, projectId);
  if (!network) throw new Refusal("not-found", "The project has no network of its own.");
  const { status, settings, vpc_config: config, issues } = network;
  return { status, cidr: settings.network.cidr, network_id: config ? String(config.network_id) : null, issues };
}

async function addressViews(db: Database, { id, settings }: Project) {
  const host = objectAt(objectAt(settings.cluster, "iaas"), "local").published_address ?? "127.0.0.1";
  return (await listAddresses(db, id).execute()).map(({ name, status, ips, local_port: port, cluster, issues, created_at }) => ({
    name,
    status,
    addresses: port === null ? ips : [`${host}:${port}`],
    cluster,
    issues,
    created_at: created_at.toISOString(),
  }));
}

export const networkRoutes = [
  route({
    id: "DescribeQuota",
    method: "GET",
    path: "/projects/{project}/quota",
    tag: "Usage",
    summary: "Show what the project uses of its quota",
    access: inProject("read"),
    answer: object({ items: QuotaUse }),
    handle: async ({ who: { project }, service }) => ({ items: quotaUse(project.quota, await projectFootprint(service.db, project)) }),
  }),
  route({
    id: "DescribeNetwork",
    method: "GET",
    path: "/projects/{project}/network",
    tag,
    summary: "Describe the network that the project's clusters share",
    access: inProject("read"),
    answer: Network,
    handle: ({ who, service }) => networkView(service.db, who.project.id),
  }),
  route({
    id: "CreateNetwork",
    method: "PUT",
    path: "/projects/{project}/network",
    tag,
    summary: "Create the network that the operator has declared, after it was deleted",
    access: inProject("change-network"),
    answer: Network,
    status: 202,
    handle: ({ who }) =>
      who.change("network", null, async ({ transaction: tx, project }) => {
        await createNetwork(tx, project);
        return networkView(tx, project.id);
      }),
  }),
  route({
    id: "DeleteNetwork",
    method: "DELETE",
    path: "/projects/{project}/network",
    tag,
    summary: "Delete the network, if it has no clusters and no addresses",
    access: inProject("change-network"),
    answer: Network,
    status: 202,
    handle: ({ who }) =>
      who.change("network", null, async ({ transaction: tx, project }) => {
        await deleteNetwork(tx, project.id);
        return networkView(tx, project.id);
      }),
  }),
  route({
    id: "ListAddresses",
    method: "GET",
    path: "/projects/{project}/addresses",
    tag,
    summary: "List the project's floating addresses",
    access: inProject("read"),
    answer: listOf(Address),
    handle: async ({ who, service }) => ({ items: await addressViews(service.db, who.project) }),
  }),
  route({
    id: "ReserveAddress",
    method: "POST",
    path: "/projects/{project}/addresses",
    tag,
    summary: "Reserve a floating address. It is billed until it is released",
    access: inProject("change-clusters"),
    body: object({ name: AddressName }),
    answer: Address,
    status: 202,
    handle: ({ who, body }) =>
      who.change(body.name, body, async ({ transaction: tx, project }) => {
        await reserveAddress(tx, project, body.name);
        const [view] = (await addressViews(tx, project)).filter(({ name }) => name === body.name);
        if (!view) throw new Error(`address ${body.name} was reserved but does not exist`);
        return view;
      }),
  }),
  route({
    id: "ReleaseAddress",
    method: "DELETE",
    path: "/projects/{project}/addresses/{name}",
    tag,
    summary: "Release a floating address that no cluster uses",
    access: inProject("change-clusters"),
    params: { name: AddressName },
    answer: Done,
    status: 202,
    handle: ({ who, params: { name } }) =>
      who.change(name, null, async ({ transaction: tx, project }) => {
        await releaseAddress(tx, project, name);
        return {};
      }),
  }),
] as const;
