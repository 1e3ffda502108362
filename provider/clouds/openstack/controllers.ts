// cloud-provider-openstack: its load balancer controller for Octavia, and the Cinder CSI driver.
import { type CloudControllers, type CloudInput, caFile, configFolder, gcfg, settingsBelow, socketPath } from "../shared/controllers.js";

interface Zoning {
  /** Whether a volume is tied to the compute zone of its first pod. */
  readonly topology: boolean;
  /** The Cinder zone of new volumes; null for the compute zone's name or, without topology, Cinder's choice. */
  readonly availability: string | null;
  /** The compute zones that can use that Cinder zone; null for all. */
  readonly only: readonly string[] | null;
}

/** By default the driver asks Cinder for a zone with the name of the compute zone, which many clouds do not have. */
function zoningOf(input: CloudInput): Zoning {
  const zones = settingsBelow(input, "volume_zone");
  if (zones.every(([compute, volume]) => compute === volume)) return { topology: true, availability: null, only: null };
  const named = zones.map(([, volume]) => volume).find((volume) => volume !== "none") ?? null;
  const only = zones.filter(([, volume]) => volume === (named ?? "none")).map(([compute]) => compute);
  return only.length === zones.length
    ? { topology: false, availability: named, only: null }
    : { topology: true, availability: named, only };
}

function cloudConfig(input: CloudInput, zoning: Zoning): string {
  const { settings, credentials } = input;
  return gcfg({
    Global: {
      "auth-url": settings.identity_url,
      "application-credential-id": credentials.application_credential_id,
      "application-credential-secret": credentials.application_credential_secret,
      region: settings.region,
      "ca-file": caFile(input).path,
    },
    LoadBalancer: {
      "lb-provider": settings.load_balancer_provider,
      "subnet-id": settings.subnet_id,
      "floating-network-id": settings.external_network_id,
      // Without a health monitor, Octavia keeps sending connections to a worker that is gone.
      "create-monitor": "true",
    },
    BlockStorage: { "ignore-volume-az": String(zoning.only !== null) },
  });
}

export function openstackControllers(input: CloudInput): CloudControllers {
  const zoning = zoningOf(input);
  const config = `--cloud-config=${configFolder}/cloud.conf`;
  const common = { env: {}, needsMetadata: false };
  const driver = { ...common, command: "/bin/cinder-csi-plugin" };
  const driverArgs = [`--endpoint=unix://${socketPath}`, `--with-topology=${zoning.topology}`];
  const type = input.volumes?.type;
  const zones = zoning.only && [{ matchLabelExpressions: [{ key: "topology.cinder.csi.openstack.org/zone", values: zoning.only }] }];
  return {
    files: caFile(input).files,
    secrets: { "cloud.conf": cloudConfig(input, zoning) },
    controller: {
      ...common,
      provider: "openstack",
      command: "/bin/openstack-cloud-controller-manager",
      args: [config],
      annotatesServices: true,
    },
    driver: {
      name: "cinder.csi.openstack.org",
      controller: { ...driver, args: [...driverArgs, config, `--cluster=${input.cluster}`, "--provide-node-service=false"] },
      // It reads the machine's ID and zone from the config drive, or else from the metadata service. A q35 machine has that drive on
      // SATA, for which Debian 12's cloud kernel has no driver.
      node: { ...driver, args: [...driverArgs, "--provide-controller-service=false"], needsMetadata: true, readsNodes: false },
      storageClass: {
        parameters: { ...(type ? { type } : {}), ...(zoning.availability ? { availability: zoning.availability } : {}) },
        ...(zones ? { allowedTopologies: zones } : {}),
      },
    },
  };
}
