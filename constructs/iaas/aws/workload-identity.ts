// Publishes the cluster's issuer in the user's bucket and registers it with IAM, so that roles can trust service accounts.
import { issuerPaths, issuerUrlOf, stsAudience } from "../../blueprint/issuer-flags.js";
import { computed, hasReference } from "../../spec/reference.js";
import { pkiName } from "../honest-resources.js";
import type { Context } from "../mapping.js";
import { ref, type VendorResource } from "../resource.js";
import { tagsOf } from "./tags.js";

export const oidcProviderName = "shared/oidc-provider";

/** All of a URL before the object's key: the host, and the bucket if the URL has it in its path. Valid for JavaScript and Terraform. */
const beforeKey = /^https:\/\/(s3([.-][^/]*)?\.amazonaws\.com(\.cn)?\/)?[^/]+\//;

const keyOf = (url: string): string =>
  hasReference(url) ? computed`replace(${url}, ${`/${beforeKey.source}/`}, "")` : url.replace(beforeKey, "");

export function issuerResources(context: Context): readonly VendorResource[] {
  const url = issuerUrlOf(context.spec);
  const bucket = context.spec.workload_identity?.bucket ?? null;
  if (url === null || bucket === null) return [];
  const object = (document: keyof typeof issuerPaths, attribute: string): VendorResource => ({
    type: "aws_s3_object",
    name: `shared/issuer-${document}`,
    args: {
      bucket,
      key: keyOf(`${url}/${issuerPaths[document]}`),
      content: ref(pkiName, attribute),
      content_type: "application/json",
      // A new key must reach verifiers soon, also through a CDN.
      cache_control: "max-age=300",
    },
  });
  const objects = [object("discovery", "openid_configuration"), object("jwks", "jwks")];
  return [
    ...objects,
    {
      type: "aws_iam_openid_connect_provider",
      name: oidcProviderName,
      args: { url, client_id_list: [stsAudience], ...tagsOf(context, context.blueprint.cluster) },
      // IAM reads the documents when it creates the provider.
      dependsOn: objects.map(({ name }) => name),
    },
  ];
}
