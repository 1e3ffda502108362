// A boot that waits says why on the console; doctor turns each reason into a cause and a fix.
import { expect, it } from "vitest";
import { ofMachines } from "../../../../../../provider/cluster/health/diagnosis/machines.js";
import { evidence, hour, iso, machines, now } from "./evidence.js";

const url = "cannot download https://dl.k8s.io/v1.36.3/bin/linux/amd64/kubelet";

it.each([
  ["preflight", "the machine image lacks wipefs", /lacks programs/, /user_data_parts/],
  ["address", "no address in 10.98.0.0/16 leads to 10.98.0.10 yet", /no address in the cluster's network/, /attached/],
  ["boot stage", "waiting for terraform apply to deliver the boot stage", /has not received its boot stage/, /terraform apply/],
  ["artefacts", `${url}: Network is unreachable`, /cannot download from upstream/, /vpc_config\.egress.*mirror\.binaries/],
  ["artefacts", `${url}: the machine has no working DNS server`, /cannot resolve/, /dns_nameservers/],
  ["artefacts", `${url}: sha256 is a, published is b; not installed`, /does not match its published checksum/, /mirror verify/],
  ["images", "cannot pull registry.k8s.io/pause:3.10.2: no such host", /cannot resolve/, /DNS server/],
  ["etcd", "[etcd-disk-missing] no such device", /etcd disk of demo-w-1 is missing/, /never formats/],
  ["etcd", "[clock-not-synchronized] waiting for NTP", /clock of demo-w-1 is wrong/, /NTP server/],
  [
    "etcd",
    `[bootstrap-deadline-expired] at ${iso(now - hour)}; the clock says ${iso(now)}`,
    /deadline expired at 2026-06-01T11:00/,
    /destroy/,
  ],
  ["etcd", `[bootstrap-deadline-expired] at ${iso(now + hour)}; it is ${iso(now + 2 * hour)}`, /clock of demo-w-1 is wrong/, /NTP server/],
])("stage %s: %s", (stage, reason, text, fix) => {
  const [found] = ofMachines(evidence({ machines: machines({ "demo-w-1": { marker: { stage, ok: false, reason } } }) }));
  expect(found?.text).toMatch(text);
  expect(found?.fix.join(" ")).toMatch(fix);
  expect(found?.evidence).toEqual([`stage "${stage}" of demo-w-1: ${reason}`]);
});
