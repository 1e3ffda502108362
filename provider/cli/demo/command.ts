// honest-paas demo: creates or deletes a local cluster.

import { withLock } from "../../clients/mirror/cache.js";
import { supportedVersions } from "../../clients/mirror/versions.js";
import { formatBytes } from "../../clouds/local/free-space.js";
import { sizes } from "../../cluster/health/local/disk-space.js";
import type { Command, Flag, FlagValues, Io } from "../command.js";
import { has } from "../command.js";
import { createDemo } from "./create.js";
import { destroyDemo } from "./destroy.js";
import { withEngineHost } from "./engine-host.js";
import { layoutOf } from "./layout.js";
import { type DemoOptions, defaults, defaultWait } from "./settings.js";

const commonFlags: readonly Flag[] = [
  { name: "no-install", help: "Do not install packages or start the Docker Engine; report what is missing instead." },
  { name: "verbose", help: "Also print every Terraform resource and the provider's progress messages, such as kubelet conditions." },
];

const optionsFrom = (flags: FlagValues): DemoOptions => ({ mayInstall: !has(flags, "no-install"), verbose: has(flags, "verbose") });

/** Two demos in one folder would write to the same state. */
const withDemoLock = (io: Io, work: (layout: ReturnType<typeof layoutOf>) => Promise<number>): Promise<number> => {
  const layout = layoutOf(io.cwd, io.env);
  const waiting = (): void => io.say("waiting for another demo command in this folder to finish");
  return withLock(layout.lock, waiting, io.signal, () => work(layout));
};

export const demo: Command = {
  name: "demo",
  summary: "Create a local Kubernetes cluster with Terraform, using Docker containers as machines, and test it with a workload.",
  details: [
    "Stages: engine, artefacts, image, init, plan, apply, nodes, workload, with --full volume, balancer, metrics, and with --hosted hosted. Each stage and each node has one line of progress, which is updated in place on a terminal; a pipe gets one line for each change. The first run downloads or builds Kubernetes and a machine image, and caches them.",
    "As root on Debian or Ubuntu, the demo installs missing packages (docker.io, iptables, mmdebstrap, a C compiler) and starts the Docker Engine. It uses terraform or tofu 1.8 or newer from PATH. If there is none and Go is installed, it builds OpenTofu from its Go module.",
    `The demo first checks the free disk space for whatever it still has to create: ${formatBytes(sizes.mirror)} in the cache for each Kubernetes version, ${formatBytes(sizes.goBuild)} in Go's build cache if Kubernetes is built from Go modules, and, in Docker's data folder, ${formatBytes(sizes.image)} for the machine image and ${formatBytes(sizes.cluster)} for the cluster. With less, it fails unless you pass --no-space-check.`,
    "You can run the command again at any time: it resumes an interrupted run, or changes nothing. An omitted flag keeps its previous value. A different --version upgrades the cluster with a rolling update.",
    'All files are in .honest/demo of the current folder, including the Terraform state with the cluster\'s keys. "honest-paas demo destroy" deletes them.',
    "The demo uses the Docker Engine in DOCKER_HOST, otherwise /var/run/docker.sock, otherwise the local socket of the current Docker context (Colima, Docker Desktop).",
    "Environment variables: HONEST_DEMO_NAME (cluster name, default demo), DOCKER_HOST (Docker Engine), HONEST_PAAS_CACHE (cache folder).",
  ],
  flags: [
    { name: "control-planes", value: "N", help: `Number of control plane nodes: 1, 3 or 5. Default ${defaults.controlPlanes}.` },
    {
      name: "workers",
      value: "N",
      help: `Number of worker nodes: 0 to 20. Default ${defaults.workers}. A different number scales an existing cluster.`,
    },
    {
      name: "version",
      value: "VERSION",
      help: `Kubernetes version: ${supportedVersions.join(", ")}, or another patch release of these. Default ${defaults.version}.`,
    },
    {
      name: "full",
      help: "Also install the cloud integration and metrics-server, and show a volume, a load balancer and kubectl top. On an existing cluster it replaces the workers. It stays on until the demo is destroyed.",
    },
    {
      name: "hosted",
      help: "Run the control plane as pods in a management cluster of two machines, which the demo creates too. --control-planes then counts members. For a new demo only; it stays on until the demo is destroyed.",
    },
    {
      name: "wait",
      value: "SECONDS",
      help: `How long to wait for the nodes to become Ready, and again for the test workload: 1 to 3600, or a duration such as 5m. Default ${defaultWait}.`,
    },
    { name: "no-space-check", help: "Skip the check for free disk space." },
    ...commonFlags,
  ],
  run: (flags: FlagValues, io: Io) => withDemoLock(io, (layout) => createDemo(flags, layout, withEngineHost(io), optionsFrom(flags))),
};

export const demoDestroy: Command = {
  name: "demo destroy",
  summary: "Delete the demo cluster: its machines, disks, networks, loop devices and state.",
  details: [
    "Also works after a failed or interrupted run: it runs terraform destroy, then removes any Docker objects of the cluster that remain. A cluster of the same name that another folder created is left alone. If the demo started the Docker Engine, it is stopped. The cache is kept to speed up the next demo; delete it manually to free the space.",
  ],
  flags: commonFlags,
  run: (flags: FlagValues, io: Io) => withDemoLock(io, (layout) => destroyDemo(layout, withEngineHost(io), optionsFrom(flags))),
};
