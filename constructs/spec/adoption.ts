// What the spec, the blueprint and the CLI share about the adoption of a kubeadm cluster.
import type { ClusterSpec } from "./gen/spec.js";

/** Every kubeadm API server has this name in its certificate, whatever address reaches it. */
export const kubeadmServerName = "kubernetes";

/** The settings of an adoption that is under way. Afterwards only `endpoint_names` has an effect. */
export const adoptionOf = ({ control_plane: { move, adopt } }: ClusterSpec): ClusterSpec["control_plane"]["adopt"] =>
  move?.from === "adopted" ? adopt : null;
