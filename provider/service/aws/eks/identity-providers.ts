// The operations on a cluster's OIDC identity providers.
import { requireIdle } from "../../clusters/change.js";
import type { Scope } from "../../clusters/scope.js";
import { invalid } from "../../core/errors.js";
import type { Config, Issue, Resource } from "../../core/model.js";
import { newSlug } from "../../core/names.js";
import type { Project } from "../../core/project.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { arnOf, checkName, checkTags, paramsOf, updateView } from "./views.js";

function configOf({ settings }: Project, oidc: Inputs["AssociateIdentityProviderConfig"]["oidc"]): Config {
  // The control plane nodes fetch this URL from inside the operator's network.
  const allowed = settings.cluster_issuers ?? [];
  const issuer = allowed.find(({ url }) => url === oidc.issuerUrl);
  if (!issuer)
    throw invalid("oidc.issuerUrl", `is not among the operator's issuers. Allowed: ${allowed.map(({ url }) => url).join(", ") || "none"}.`);
  if (oidc.usernamePrefix === "-")
    throw invalid("oidc.usernamePrefix", 'got "-", but user names always have a prefix here. Omit it, or set one such as "corp:".');
  const prefix = `${issuer.url}#`;
  const spec = {
    name: newSlug(oidc.identityProviderConfigName),
    issuer_url: issuer.url,
    ca: issuer.ca,
    audiences: [oidc.clientId],
    username_claim: oidc.usernameClaim || undefined,
    username_prefix: oidc.usernamePrefix || prefix,
    ...(oidc.groupsClaim ? { groups_claim: oidc.groupsClaim, groups_prefix: oidc.groupsPrefix || prefix } : {}),
    required_claims: oidc.requiredClaims,
  };
  return { spec, recorded: oidc };
}

/** Where EKS would use no prefix. Role bindings that were written for it would match nobody. */
function prefixWarnings({ issuerUrl, ...oidc }: Inputs["AssociateIdentityProviderConfig"]["oidc"]): readonly Issue[] {
  const fields = [
    ...(oidc.usernameClaim === "email" && !oidc.usernamePrefix ? ["usernamePrefix"] : []),
    ...(oidc.groupsClaim && !oidc.groupsPrefix ? ["groupsPrefix"] : []),
  ];
  return fields.map((field) => ({
    code: "default-prefix",
    message: `Warning: oidc.${field} is not set. Unlike in EKS, these names get the prefix "${issuerUrl}#". Use it in role bindings.`,
  }));
}

async function find(
  scope: Scope,
  input: Inputs["DescribeIdentityProviderConfig"],
): Promise<readonly [cluster: Resource, provider: Resource]> {
  const { type, name } = input.identityProviderConfig;
  if (type !== "oidc") throw invalid("identityProviderConfig.type", `got ${JSON.stringify(type.slice(0, 40))}. Allowed: oidc.`);
  const cluster = await scope.cluster(input.clusterName);
  return [cluster, await scope.part(cluster, "identity-provider", name)];
}

export const identityProviderOperations: Operations<
  `${"Associate" | "Describe" | "Disassociate"}IdentityProviderConfig` | "ListIdentityProviderConfigs"
> = {
  AssociateIdentityProviderConfig: {
    action: "change-access",
    fields: "identity provider",
    async change({ clusterName, oidc, tags = {} }, change) {
      const cluster = await change.cluster(clusterName);
      requireIdle(cluster);
      const name = checkName("oidc.identityProviderConfigName", oidc.identityProviderConfigName, 100);
      await change.createPart(cluster, { kind: "identity-provider", name, config: configOf(change.project, oidc), tags: checkTags(tags) });
      const update = { type: "AssociateIdentityProviderConfig", params: paramsOf({ IdentityProviderConfig: [{ type: "oidc", name }] }) };
      const started = await change.revise(cluster, cluster.config, update, true);
      // EKS has no field for warnings. They are not stored, so that the update does not look failed later.
      return { ...updateView({ ...started, issues: prefixWarnings(oidc) }), tags };
    },
  },
  DisassociateIdentityProviderConfig: {
    action: "change-access",
    async change(input, change) {
      const [cluster, provider] = await find(change, input);
      await change.remove(provider);
      const params = paramsOf({ IdentityProviderConfig: [input.identityProviderConfig] });
      return updateView(await change.revise(cluster, cluster.config, { type: "DisassociateIdentityProviderConfig", params }, true));
    },
  },
  DescribeIdentityProviderConfig: {
    async read(input, scope, { region }) {
      const [cluster, provider] = await find(scope, input);
      const status = provider.status === "CREATING" || provider.status === "DELETING" ? provider.status : "ACTIVE";
      const identity = { identityProviderConfigArn: arnOf(region, cluster, provider), clusterName: cluster.name };
      return { identityProviderConfig: { oidc: { ...provider.config.recorded, ...identity, tags: provider.tags, status } } };
    },
  },
  ListIdentityProviderConfigs: {
    async read({ clusterName }, scope, { pager }) {
      const cluster = await scope.cluster(clusterName);
      const { items, nextToken } = await pager.names((page) => scope.names(cluster, "identity-provider", page));
      return { identityProviderConfigs: items.map((name) => ({ type: "oidc", name })), nextToken };
    },
  },
};
