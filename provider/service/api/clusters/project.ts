// What a project's tenants can choose from.
import { Type } from "@sinclair/typebox";
import { supportedVersions } from "../../../../constructs/spec/version.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { object } from "../schemas.js";

const Names = Type.Array(Type.String());

export const projectRoutes = [
  route({
    id: "DescribeChoices",
    method: "GET",
    path: "/projects/{project}/choices",
    tag: "Clusters",
    summary: "List the versions, zones and instance types that the project can use",
    access: inProject("read"),
    answer: object({ versions: Names, zones: Names, instance_types: Names }, { title: "Choices" }),
    async handle({ who }) {
      const { zones, instance_types: types = {} } = who.project.settings;
      return { versions: supportedVersions, zones, instance_types: Object.keys(types) };
    },
  }),
] as const;
