// Every route of /api/v1. A fixed path comes before one with a parameter in its place.
import { projectRoutes } from "./clusters/project.js";
import { clusterFleetRoutes } from "./fleet/clusters.js";
import { fleetRoutes } from "./fleet/fleet.js";
import { accountRoutes } from "./tenancy/accounts.js";
import { auditRoutes } from "./tenancy/audit.js";
import { billingRoutes } from "./tenancy/billing.js";
import { networkRoutes } from "./tenancy/network.js";
import { organizationRoutes } from "./tenancy/organization.js";
import { selfRoutes } from "./tenancy/self.js";

// biome-ignore format: one group a line
export const routes = [
  ...projectRoutes,
  ...selfRoutes,
  ...organizationRoutes,
  ...accountRoutes,
  ...networkRoutes,
  ...billingRoutes,
  ...auditRoutes,
  ...clusterFleetRoutes,
  ...fleetRoutes,
] as const;
