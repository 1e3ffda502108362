// Hetzner Cloud's Terraform provider at the pinned version.
import type { PinnedProvider } from "../programs/provider-binary.js";

export const pinnedHcloud: PinnedProvider = {
  source: "hetznercloud/hcloud",
  version: "1.68.0",
  module: "github.com/hetznercloud/terraform-provider-hcloud",
};
