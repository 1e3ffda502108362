// All commands, in the order of the help.

import { adoptCheck } from "./adopt.js";
import { capiCommands } from "./capi.js";
import type { Command } from "./command.js";
import { converge } from "./converge/command.js";
import { demo, demoDestroy } from "./demo/command.js";
import { doctor } from "./doctor.js";
import { fleetPlace } from "./fleet/place.js";
import { fleetRollout } from "./fleet/rollout.js";
import { fleetStatus } from "./fleet/status.js";
import { handover } from "./handover/command.js";
import { handoverState } from "./handover/state.js";
import { imageBuild } from "./image.js";
import { providerInstall } from "./install.js";
import { credential, kubeconfig } from "./kubeconfig/command.js";
import { oidcCredential } from "./kubeconfig/oidc.js";
import { login } from "./login/command.js";
import { mirrorBuild, mirrorServe, mirrorVerify } from "./mirror.js";
import { serveCommands } from "./serve/command.js";
import { smoke } from "./smoke/command.js";
import { snapshotList, snapshotVerify } from "./snapshot/command.js";
import { snapshotRestore } from "./snapshot/restore.js";
import { status } from "./status/command.js";
import { upgrade } from "./upgrade/command.js";
import { usage } from "./usage/command.js";

export const commands: readonly Command[] = [
  demo,
  demoDestroy,
  kubeconfig,
  status,
  smoke,
  converge,
  upgrade,
  { ...handover, aliases: ["migrate"] },
  handoverState,
  adoptCheck,
  snapshotList,
  snapshotVerify,
  snapshotRestore,
  fleetPlace,
  fleetStatus,
  fleetRollout,
  usage,
  providerInstall,
  mirrorBuild,
  mirrorServe,
  mirrorVerify,
  imageBuild,
  ...serveCommands,
  login,
  ...capiCommands,
  doctor,
  credential,
  oidcCredential,
];
