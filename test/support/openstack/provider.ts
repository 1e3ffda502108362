// OpenStack's Terraform provider at the pinned version.
import { cliConfigFor, type PinnedProvider, type ProviderBinary, providerBinary } from "../programs/provider-binary.js";

export const providerSource = "terraform-provider-openstack/openstack";
export const providerVersion = "3.4.0";

export const pinnedOpenStack: PinnedProvider = {
  source: providerSource,
  version: providerVersion,
  module: "github.com/terraform-provider-openstack/terraform-provider-openstack/v3",
};

export type VendorProvider = ProviderBinary;

export const openStackProvider = (log: (line: string) => void = () => undefined): Promise<VendorProvider> =>
  providerBinary(pinnedOpenStack, log);

/** A CLI configuration with which init takes it from there; and everything else from `others`, when there are such folders. */
export const mirrorConfig = (mirror: string, ...others: readonly string[]): string => cliConfigFor(providerSource, mirror, ...others);
