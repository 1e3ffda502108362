// The caller's own identity and session.
import { Type } from "@sinclair/typebox";
import { allows, allRoles, isProjectAction, permissions, principalArn, roles, rolesOf } from "../../core/permissions.js";
import { heldRoles } from "../../tenancy/identity.js";
import { endSession, sessionCookie } from "../../tenancy/sessions.js";
import { wide } from "../access.js";
import { route } from "../route.js";
import { Done, object, oneOf } from "../schemas.js";
import { auditWide } from "./shared.js";

const actions = Object.keys(permissions) as readonly (keyof typeof permissions)[];
const Actions = Type.Array(oneOf(actions), { description: "What the caller may do here." });

export const selfRoutes = [
  route({
    id: "DescribeSelf",
    method: "GET",
    path: "/self",
    tag: "Identity",
    summary: "Describe the caller, with its roles and projects",
    access: wide("read-self"),
    answer: object(
      {
        kind: oneOf(["user", "service-account"]),
        name: Type.String(),
        organization: object({ id: Type.String(), name: Type.String() }),
        roles: Type.Array(oneOf(allRoles), { description: "Its roles outside projects." }),
        actions: Actions,
        projects: Type.Array(object({ id: Type.String(), name: Type.String(), role: oneOf(roles), arn: Type.String(), actions: Actions })),
      },
      { title: "Self" },
    ),
    handle: async ({ who }) => ({
      kind: who.kind,
      name: who.name,
      organization: who.organization,
      roles: who.wideRoles,
      actions: actions.filter((action) => !isProjectAction(action) && allows(heldRoles(who), action)),
      projects: who.projects.map(({ project: { id, name }, principal }) => ({
        id,
        name,
        role: principal.role,
        arn: principalArn(principal),
        actions: actions.filter((action) => isProjectAction(action) && allows(rolesOf(principal), action)),
      })),
    }),
  }),
  route({
    id: "SignOut",
    method: "POST",
    path: "/self/sign-out",
    tag: "Identity",
    summary: "End the browser's session",
    access: wide("read-self"),
    answer: Done,
    async handle(request) {
      const { who, cookie, service, responseHeaders } = request;
      if (who.via !== "cookie" || cookie === undefined) return {};
      await service.db.transaction().execute(async (tx) => {
        await endSession(tx, cookie);
        await auditWide(tx, request, "console");
      });
      responseHeaders.set("set-cookie", `${sessionCookie}=; Max-Age=0; Path=/`);
      return {};
    },
  }),
] as const;
