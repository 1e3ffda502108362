// The optional features in status and doctor, in the order in which they are shown.
import { addons } from "./addons.js";
import { apiServers } from "./api-servers.js";
import { autoscaling } from "./autoscaling.js";
import { cloudIntegration } from "./cloud-integration.js";
import type { FeatureSources, HealthFeature } from "./feature.js";
import { gpus } from "./gpus.js";

const registry = [
  // One line for each feature.
  autoscaling,
  gpus,
  cloudIntegration,
  apiServers,
  addons,
] as const;

type FieldsOf<Features> = Features extends readonly [HealthFeature<infer First>, ...infer Rest] ? First & FieldsOf<Rest> : unknown;

/** The fields of all features together. */
export type FeatureFields = FieldsOf<typeof registry>;

/** Each feature gets all fields, and reads its own. */
export const features: readonly Omit<HealthFeature<FeatureFields>, "unread" | "read">[] = registry;

export const unreadFeatures: FeatureFields = Object.assign({}, ...registry.map(({ unread }) => unread));

export const readFeatures = async (sources: FeatureSources): Promise<FeatureFields> =>
  Object.assign({}, ...(await Promise.all(registry.map((feature) => feature.read(sources)))));
