// Every route of /api/v1. A fixed path comes before one with a parameter in its place.
import { projectRoutes } from "./clusters/project.js";

// biome-ignore format: one group a line
export const routes = [
  ...projectRoutes,
] as const;
