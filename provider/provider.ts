// The provider's schema and resource list. Loaded after the handshake.

import { honestAddon } from "./resources/addon/resource.js";
import { honestAddonVersions } from "./resources/addon-versions/data-source.js";
import { honestAdoption } from "./resources/adoption/resource.js";
import { honestBarrier } from "./resources/barrier/resource.js";
import { honestBoot } from "./resources/boot/resource.js";
import { honestCluster } from "./resources/cluster/resource.js";
import { createVendorFactory } from "./resources/composite/session.js";
import { honestHostedControlPlane } from "./resources/hosted-control-plane/resource.js";
import { honestKubeconfig } from "./resources/kubeconfig/resource.js";
import { honestLocalApi } from "./resources/local/api.js";
import { honestLocalBalancer } from "./resources/local/balancer.js";
import { honestLocalDisk } from "./resources/local/disk.js";
import { honestLocalImages } from "./resources/local/images.js";
import { honestLocalMachine } from "./resources/local/machine.js";
import { honestLocalNetwork } from "./resources/local/network.js";
import { refusingOtherStates } from "./resources/local/other-state.js";
import { honestMove } from "./resources/move/resource.js";
import { honestNode } from "./resources/node/resource.js";
import { honestNodeGroup } from "./resources/node-group/resource.js";
import { honestPki } from "./resources/pki/resource.js";
import { poolCloud } from "./resources/pool/cloud.js";
import { machinePool } from "./resources/pool/resource.js";
import { honestShard } from "./resources/shard/resource.js";
import { guardedLowLevel, guardedManaged } from "./resources/shared/guarded.js";
import { ignoredArguments } from "./resources/shared/ignored-arguments.js";
import { providerAttributes } from "./resources/shared/settings.js";
import { withSpellings } from "./resources/shared/spellings.js";
import { honestHostedSlot } from "./resources/slot/resource.js";
import { honestSpec } from "./resources/spec/data-source.js";
import { honestState } from "./resources/state/data-source.js";
import { honestClusterVersions } from "./resources/versions/data-source.js";
import type { Provider, Resource } from "./terraform/framework/resource.js";
import { version } from "./version.js";

/** The constructs declare these as Terraform resources; the managed resources run them in process. */
const own: readonly Resource[] = [
  honestPki,
  honestBoot,
  honestNode,
  machinePool(poolCloud),
  honestBarrier,
  honestShard,
  honestHostedSlot,
  honestAdoption,
  honestMove,
  honestHostedControlPlane,
  refusingOtherStates("network", honestLocalNetwork),
  refusingOtherStates("disk", honestLocalDisk),
  honestLocalMachine,
  refusingOtherStates("balancer", honestLocalBalancer),
  honestLocalApi,
  honestLocalImages,
].map((resource) => guardedLowLevel(withSpellings(resource)));
const inProcess: readonly Resource[] = [...own, guardedManaged(honestAddon)];

export async function loadProvider(): Promise<Provider> {
  const vendorFactory = createVendorFactory(inProcess);
  return {
    version,
    schema: {
      version: 0,
      description: "Creates and manages Kubernetes clusters from a cloud's machines, disks, networks and load balancers.",
      attributes: providerAttributes,
    },
    resources: [...[honestCluster(vendorFactory), honestNodeGroup(vendorFactory)].map(guardedManaged), ...inProcess],
    dataSources: [honestSpec, honestAddonVersions, honestClusterVersions, honestState],
    validateEach: ignoredArguments,
    ephemeralResources: [guardedLowLevel(honestKubeconfig)],
  };
}
