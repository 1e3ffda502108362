// KubeVirt. Only the etcd disks are looked up: every cluster has one, so they show another cluster of the same name.
import type { ObjectValue } from "../../terraform/framework/value.js";
import { dataLookup } from "../../terraform/shim/data-lookup.js";
import { by, objects } from "../shared/arguments.js";
import type { Cloud } from "../shared/cloud.js";
import { lookupsOf, unknownVendor } from "../shared/lookups.js";

const placeOf = ({ metadata }: ObjectValue) => by("namespace", "name")(objects(metadata)[0] ?? {});

const claim = dataLookup({
  dataSource: "kubernetes_persistent_volume_claim_v1",
  config(wanted) {
    const place = placeOf(wanted);
    return place && { metadata: [place] };
  },
  // The data source returns an ID also for a claim that does not exist.
  ours: ({ metadata }) => by("uid")(objects(metadata)[0] ?? {}) !== null,
  none: /not found/i,
});

export const kubevirt: Cloud = {
  lookups: { ...unknownVendor, lookups: lookupsOf({ kubernetes_persistent_volume_claim_v1: { ...claim, marks: ["metadata"] } }, {}) },
};
