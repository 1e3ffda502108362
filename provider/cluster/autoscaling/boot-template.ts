// Renders the boot template of a pool with this release's boot stage.
import type { MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import type { Encoding } from "../lifecycle/boot/encode.js";
import { deliveredStage, renderUserData } from "../lifecycle/boot/user-data.js";
import type { BootTemplate } from "./document.js";

export interface BootInputs {
  readonly spec: MachineSpec;
  /** honest_pki.bundle. The template gets only its CA certificates. */
  readonly pki: string;
  readonly zones: Readonly<Record<string, { readonly endpointAddress: string; readonly labels: Readonly<Record<string, string>> }>>;
  readonly taints: readonly string[];
  readonly networkCidr: string | null;
  readonly encoding: Encoding;
  readonly limit: number;
}

export interface RenderedBoot {
  readonly template: BootTemplate;
  /** The packed boot stage that machines download from the API; "" if it is in the user-data. */
  readonly stage: string;
}

const documentHeader = 'Content-Type: text/x-honest-boot\nContent-Disposition: attachment; filename="boot.json"\n\n';

export function renderBoot({ spec, pki, zones, taints, networkCidr, encoding, limit }: BootInputs): RenderedBoot {
  const stages = Object.values(zones).map(({ labels }) => deliveredStage({ spec, taints, labels }, encoding, limit));
  const stage = stages.find((one) => one !== null) ?? null;
  const parts = Object.entries(zones).map(([zone, { endpointAddress, labels }]) => {
    const late = { endpoint_address: endpointAddress, address: null, etcd_disk: null, pki, members: {} };
    const mime = renderUserData({ spec, late, taints, labels, born: true, networkCidr }, "plain", stage).text;
    const from = mime.indexOf(documentHeader) + documentHeader.length;
    const to = mime.indexOf("\n", from);
    const document = { ...(JSON.parse(mime.slice(from, to)) as Record<string, unknown>), join: null };
    return { zone, document, before: mime.slice(0, from), after: mime.slice(to) };
  });
  const { before = "", after = "" } = parts[0] ?? {};
  const documents = Object.fromEntries(parts.map(({ zone, document }) => [zone, document]));
  return { template: { before, after, documents, encoding }, stage: stage?.packed ?? "" };
}
