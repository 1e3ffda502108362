// What a user can do about another state's cluster of the same name.

export const sameNameAdvice =
  "To run a second cluster, give this one another name. To take that cluster over, use its state: its backend and workspace, or a copy of its state file. " +
  "To remove it, destroy it from there; if that state is lost, delete its objects in the cloud. See docs/guides/same-name.md.";

/** Objects with the same names have the same IDs on some clouds, so a destroy would delete them. */
export const supersededAdvice =
  "If this state's own cluster was deleted by hand, remove its resources with terraform state rm: a destroy could delete the other cluster's objects.";
