// Every route of /api/v1. A fixed path comes before one with a parameter in its place.

import { clusterRoutes } from "./clusters/clusters.js";
import { detailRoutes } from "./clusters/details.js";
import { partRoutes } from "./clusters/parts.js";
import { planRoutes } from "./clusters/plans.js";
import { progressRoutes } from "./clusters/progress.js";
import { projectRoutes } from "./clusters/project.js";
import { clusterFleetRoutes } from "./fleet/clusters.js";
import { fleetRoutes } from "./fleet/fleet.js";
import { operationRoutes } from "./fleet/operations.js";
import { accountRoutes } from "./tenancy/accounts.js";
import { auditRoutes } from "./tenancy/audit.js";
import { billingRoutes } from "./tenancy/billing.js";
import { networkRoutes } from "./tenancy/network.js";
import { organizationRoutes } from "./tenancy/organization.js";
import { selfRoutes } from "./tenancy/self.js";

// biome-ignore format: one group a line
export const routes = [
  ...projectRoutes,
  ...clusterRoutes,
  ...detailRoutes,
  ...partRoutes,
  ...planRoutes,
  ...progressRoutes,
  ...selfRoutes,
  ...organizationRoutes,
  ...accountRoutes,
  ...networkRoutes,
  ...billingRoutes,
  ...auditRoutes,
  ...clusterFleetRoutes,
  ...fleetRoutes,
  ...operationRoutes,
] as const;
