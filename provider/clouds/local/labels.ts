// Labels of the Docker objects that honest-paas creates. They identify our objects after an interrupted run and distinguish them from
// foreign ones.
import { createHash } from "node:crypto";
import { type EngineError, refused } from "./error.js";

const prefix = "honest-paas.dev/";
export const ownerLabel = `${prefix}owner`;
export const clusterLabel = `${prefix}cluster`;
export const kindLabel = `${prefix}kind`;
export const idLabel = `${prefix}id`;
/** The name as configured; the Docker name may have a prefix or suffix. */
export const nameLabel = `${prefix}name`;
/** Digest of the object's inputs. Distinguishes the leftover of an interrupted create from an object with other inputs. */
export const inputLabel = `${prefix}input`;
/** The Terraform state that created the object. Objects of the cloud API and of earlier releases have none. */
export const stateLabel = `${prefix}state`;
export const zoneLabel = `${prefix}zone`;
export const sizeLabel = `${prefix}size-gib`;
/** The node group of an elastic machine or of a template. Terraform's machines do not have it. */
export const poolLabel = `${prefix}pool`;
export const revisionLabel = `${prefix}revision`;
export const instanceTypeLabel = `${prefix}instance-type`;
export const templateLabel = `${prefix}template`;
export const owner = "honest-paas";

export type Kind =
  | "network"
  | "disk"
  | "machine"
  | "machine-data"
  | "machine-template"
  | "balancer"
  | "balancer-network"
  | "service-balancer"
  | "api"
  | "container-image"
  | "helper"
  | "mark";
export type Labels = Readonly<Record<string, string>>;

export const labelsOf = (cluster: string, kind: Kind, id: string, more: Labels = {}): Labels => ({
  [ownerLabel]: owner,
  [clusterLabel]: cluster,
  [kindLabel]: kind,
  [idLabel]: id,
  ...more,
});

/** The `filters` query parameter that selects a cluster's objects. */
export const filterOf = (cluster: string, kind?: Kind, more: Labels = {}): string =>
  JSON.stringify({
    label: [
      `${ownerLabel}=${owner}`,
      `${clusterLabel}=${cluster}`,
      ...(kind ? [`${kindLabel}=${kind}`] : []),
      ...Object.entries(more).map(([key, value]) => `${key}=${value}`),
    ],
  });

export const isOurs = (labels: Labels | null | undefined, cluster: string, kind: Kind): boolean =>
  labels?.[ownerLabel] === owner && labels[clusterLabel] === cluster && labels[kindLabel] === kind;

/** The object's owner, for an error message. */
export const describeOwner = (labels: Labels | null | undefined): string =>
  labels?.[ownerLabel] === owner && labels[clusterLabel] !== undefined
    ? `it is labeled as a ${labels[kindLabel] ?? "resource"} of cluster "${labels[clusterLabel]}"`
    : "it has no labels of honest-paas";

/** The error for an object that has the name we need but not our labels. */
export function nameConflict(host: string, type: "container" | "network" | "volume", name: string, labels: Labels | null): EngineError {
  const remove = type === "container" ? "docker rm -f" : `docker ${type} rm`;
  return refused(
    "local-name-conflict",
    `Docker ${type} name "${name}" is already in use`,
    `A ${type} with this name exists on ${host}, and ${describeOwner(labels)}.`,
    `Remove it (${remove} ${name}) if it is no longer needed, or use another ${type === "volume" ? "disk" : "cluster"} name.`,
  );
}

export const digestOf = (...parts: readonly (string | number | boolean | null | undefined)[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 16);
