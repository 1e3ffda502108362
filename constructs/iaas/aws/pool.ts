// What the manager needs to launch an elastic machine that equals a worker of machine.ts. provider/clouds/aws/ec2-launch.ts reads it.
import type { MachinePool, PoolZone } from "../../blueprint/pool.js";
import { inName } from "../../spec/rules/names.js";
import type { Context, MappedPool } from "../mapping.js";
import { fitName } from "../names.js";
import { byZone, joinedIds, joinedValues, picked } from "../pool-template.js";
import { type Arg, type Args, isRef, present, ref, type VendorResource } from "../resource.js";
import { usesSsm, workerProfileName } from "./identity.js";
import { integration } from "./integration.js";
import { networkOf } from "./network.js";
import { groupsOf } from "./security.js";
import { tagsOf } from "./tags.js";
import type { Vendor } from "./vendor.js";

const templateName = (pool: MachinePool, { zone }: PoolZone): string => `${pool.id}-template-${inName(zone)}`;

/** One for each zone, because IAM can then refuse every subnet and security group that does not come from a template. */
function launchTemplate(vendor: Vendor, pool: MachinePool, zone: PoolZone, context: Context): VendorResource {
  const { spec } = context;
  const name = fitName(`${pool.name}-${inName(zone.zone)}`, 63);
  const ownInterface = present({
    device_index: 0,
    subnet_id: context.idOf(zone.subnet),
    security_groups: groupsOf(context, "worker"),
    associate_public_ip_address: networkOf(context).egress === "public" ? "true" : null,
    delete_on_termination: "true",
  });
  return {
    type: "aws_launch_template",
    name: templateName(pool, zone),
    args: present({
      name,
      network_interfaces: [ownInterface],
      ...vendor.machine,
      key_name: spec.iaas.aws?.key_name ?? null,
      iam_instance_profile: usesSsm(spec) ? [{ name: ref(workerProfileName, "name") }] : null,
      ...tagsOf(context, name),
    }),
  };
}

/** K2 Cloud's launch templates need an image, which belongs to the machine revision, and the cloud has no IAM that could require one. */
function withoutTemplate(zone: PoolZone, context: Context): Args {
  const groups = (groupsOf(context, "worker") ?? []) as readonly Arg[];
  return {
    subnet_id: context.idOf(zone.subnet),
    security_group_ids: joinedIds(groups.filter(isRef)),
    own_security_group_ids: joinedValues(context.blueprint.securityGroupIds),
    key_name: context.spec.iaas.k2?.key_name ?? null,
  };
}

export const mapPool =
  (vendor: Vendor) =>
  (pool: MachinePool, context: Context): MappedPool => {
    const { settings, credentials = {} } = integration(vendor)(context);
    const hasTemplates = vendor.instanceProfile;
    // The manager may still launch an older revision with more disks, or a newer one.
    const devices = Array.from({ length: Math.min(vendor.mostExtraDisks, vendor.volumes.perMachine - 1) }, (_, n) => vendor.extraDevice(n));
    const disks = { disk_type: vendor.diskType, encrypted: vendor.disk.encrypted ? "true" : null, extra_devices: devices.join(",") };
    return {
      resources: hasTemplates ? pool.zones.map((zone) => launchTemplate(vendor, pool, zone, context)) : [],
      settings: picked(settings, ["region", "ec2_url", "ca", "subnet_id"]),
      credentials,
      templates: byZone(pool, (zone) => ({
        ...disks,
        ...(hasTemplates ? { launch_template_id: ref(templateName(pool, zone), "id") } : withoutTemplate(zone, context)),
      })),
    };
  };
