// How to build the image of each optional component where its registry cannot be reached. Paths, entry points and users are upstream's,
// so that the same manifests run either image.

import { componentImages } from "../../../constructs/spec/component-images.js";
import { etcdBuild, etcdPrograms, type GoBuild } from "./artefact.js";
import type { ImageConfig } from "./oci.js";
import { splitReference } from "./tags.js";
import { veleroAwsBuild, veleroBuild } from "./velero-builds.js";

export interface ComponentRecipe {
  readonly reference: string;
  readonly programs: readonly {
    /** `npm` is a release of Node.js. */
    readonly build: GoBuild | { readonly npm: string };
    /** Selects one package of a Go build that has several. Default: the file name of `at`. */
    readonly name?: string;
    /** The path in the image. */
    readonly at: string;
  }[];
  /** Whether the base is Debian, with a shell, mount, mkfs.ext4 and CA certificates. Otherwise it is empty. */
  readonly debian: boolean;
  /** The Debian packages of that base. Default: those of the kube-proxy image, whose layer nodes already have. */
  readonly packages?: readonly string[];
  readonly config: ImageConfig;
}

const tagOf = (reference: string): string => splitReference(reference).tag;

/** One Go program on an empty base, as the entry point. The module's version is the image's tag unless `version` is given. */
function goImage(
  reference: string,
  module: string,
  path: string,
  at: string,
  more: { version?: string; user?: string } = {},
): ComponentRecipe {
  const { version = tagOf(reference), user } = more;
  const build = { module, version, packages: [{ path, name: at.slice(at.lastIndexOf("/") + 1) }] };
  return { reference, programs: [{ build, at }], debian: false, config: { entrypoint: [at], ...(user ? { user } : {}) } };
}

const images = componentImages;

const konnectivityBuild: GoBuild = {
  module: "sigs.k8s.io/apiserver-network-proxy",
  version: tagOf(images["konnectivity-server"]),
  packages: ["server", "agent"].map((name) => ({ path: `cmd/${name}`, name })),
  alignedWith: "v1.36.3",
};

const konnectivity = (name: "server" | "agent"): ComponentRecipe => ({
  reference: images[`konnectivity-${name}`],
  programs: [{ build: konnectivityBuild, name, at: `/proxy-${name}` }],
  debian: false,
  config: { entrypoint: [`/proxy-${name}`] },
});

const recipes: readonly ComponentRecipe[] = [
  {
    reference: images.node,
    programs: [{ build: { npm: tagOf(images.node).replace(/-.*/, "") }, at: "/usr/local/bin/node" }],
    debian: true,
    config: {},
  },
  { reference: images.debian, programs: [], debian: true, config: {} },
  goImage(images["csi-provisioner"], "github.com/kubernetes-csi/external-provisioner/v6", "cmd/csi-provisioner", "/csi-provisioner"),
  goImage(images["metrics-server"], "sigs.k8s.io/metrics-server", "cmd/metrics-server", "/metrics-server", { user: "65534" }),
  {
    ...goImage(images["local-path-provisioner"], "github.com/rancher/local-path-provisioner", "", "/usr/bin/local-path-provisioner"),
    config: {},
  },
  goImage(images["sample-device-plugin"], "k8s.io/kubernetes", "test/images/sample-device-plugin", "/sampledeviceplugin", {
    version: "v1.36.3",
  }),
  {
    reference: images.velero,
    programs: ["/velero", "/velero-restore-helper"].map((at) => ({ build: veleroBuild(tagOf(images.velero)), at })),
    // For the CA certificates.
    debian: true,
    config: { user: "1002:1000" },
  },
  {
    reference: images["velero-plugin-for-aws"],
    programs: ["/plugins/velero-plugin-for-aws", "/bin/cp-plugin"].map((at) => ({
      build: veleroAwsBuild(tagOf(images["velero-plugin-for-aws"])),
      at,
    })),
    debian: false,
    config: { entrypoint: ["/bin/cp-plugin", "/plugins/velero-plugin-for-aws", "/target/velero-plugin-for-aws"], user: "65532:65532" },
  },
  // Upstream's interpreter is in /usr/local/bin and Debian's in /usr/bin, so manifests find it through PATH.
  { reference: images.python, programs: [], debian: true, packages: ["python3", "openssl", "ca-certificates", "netbase"], config: {} },
  {
    reference: images.etcd,
    programs: etcdPrograms.map((name) => ({ build: etcdBuild(name, tagOf(images.etcd).slice(1)), at: `/usr/local/bin/${name}` })),
    debian: false,
    config: {},
  },
  konnectivity("server"),
  konnectivity("agent"),
];

/** Undefined for an image that can only be pulled. */
export const componentRecipe = (reference: string): ComponentRecipe | undefined => recipes.find((recipe) => recipe.reference === reference);
