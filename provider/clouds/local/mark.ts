// Marks an object as owned by a Terraform state. The mark is an empty labeled volume, for objects that cannot hold a file. A marked
// object is in a state, and is never adopted. For an unmarked one, see ownership.ts.
import type { Core } from "./core.js";
import { labelsOf } from "./labels.js";

const volumeOf = (cluster: string, object: string): string => `${cluster}.claimed.${object}`;

export const hasMark = async (core: Core, cluster: string, object: string): Promise<boolean> =>
  (await core.find(`/volumes/${volumeOf(cluster, object)}`)) !== null;

export async function setMark(core: Core, cluster: string, object: string): Promise<void> {
  const name = volumeOf(cluster, object);
  await core.json("/volumes/create", { method: "POST", json: { Name: name, Labels: labelsOf(cluster, "mark", object) } });
}

export async function dropMark(core: Core, cluster: string, object: string): Promise<void> {
  await core.drop(`/volumes/${volumeOf(cluster, object)}`);
}
