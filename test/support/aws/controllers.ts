// AWS's real service controller and EBS CSI driver and the real external-provisioner, at the versions of the pinned images.
import { cloudImages } from "../../../constructs/spec/cloud-images.js";
import type { GoBuild } from "../../../provider/clients/mirror/artefact.js";
import { componentRecipe } from "../../../provider/clients/mirror/component-recipes.js";
import { splitReference } from "../../../provider/clients/mirror/tags.js";
import { builtProgram } from "../programs/built-module.js";

const version = "1.36.3";
const images = cloudImages("aws", version);

const build = (module: string, image: string, path: string, name: string): GoBuild => ({
  module,
  version: splitReference(image).tag,
  packages: [{ path, name }],
  alignedWith: `v${version}`,
});

async function binary(of: GoBuild | { readonly npm: string } | undefined): Promise<string> {
  if (of === undefined || "npm" in of) throw new TypeError("not a Go program");
  const { missing, path } = await builtProgram(of, console.log);
  if (missing !== null) throw new Error(missing);
  return path;
}

/** The paths of the binaries, which are built once. */
export async function awsControllers(): Promise<Readonly<Record<"controller" | "driver" | "provisioner", string>>> {
  const controller = "aws-cloud-controller-manager";
  return {
    controller: await binary(build("k8s.io/cloud-provider-aws", images.cloud_controller, `cmd/${controller}`, controller)),
    driver: await binary(build("github.com/kubernetes-sigs/aws-ebs-csi-driver", images.csi_driver, "cmd", "aws-ebs-csi-driver")),
    provisioner: await binary(componentRecipe(images.csi_provisioner)?.programs[0]?.build),
  };
}
