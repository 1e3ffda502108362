// The names under which an addon appears in its cluster.
import { type KubeObject, prefix } from "../../clients/kube/object.js";

/** On every object of an addon, with the addon's name. An object without it is never deleted. */
export const addonLabel = `${prefix}addon`;

/** Identifies the run that created a hook, so that a resumed apply waits for its Job instead of starting it again. */
export const runAnnotation = `${prefix}hook-run`;

/** The addon's field manager, and the name of its inventory ConfigMap and of its record Secret. */
export const storedName = (addon: string): string => `honest-paas-addon-${addon}`;

export const belongsTo = (object: KubeObject, addon: string): boolean => object.metadata.labels?.[addonLabel] === addon;
