// The attributes with which honest_boot and honest_hosted_control_plane restore a snapshot.
import { sha256, trimmed, utcTime } from "../../../constructs/spec/spellings.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { matching } from "../shared/formats.js";

/** The longest validity of an S3 presigned URL. A document that stayed valid for longer could discard weeks of writes. */
export const longestDays = 7;
const roll = "A change replaces the machine.";

export const restoreSpec = {
  optional: true,
  change: "roll",
  description:
    "Control plane only. Increasing the number restores the cluster from a snapshot and replaces all control plane nodes at once. Keep this attribute afterwards; the number must never decrease.",
  nested: {
    mode: "single",
    attributes: {
      number: {
        type: "number",
        required: true,
        change: "roll",
        range: { min: 1, max: 1_000_000 },
        description: `Sequence number of the restore, starting at 1. ${roll}`,
      },
      sha256: {
        type: "string",
        required: true,
        change: "roll",
        spelling: sha256,
        format: matching(/^[0-9a-f]{64}$/, "64 lowercase hex digits"),
        description: `SHA-256 of the snapshot file as downloaded, in hex. ${roll}`,
      },
    },
  },
} as const satisfies Attribute;

export const restoreSource = {
  optional: true,
  sensitive: true,
  description:
    "Where control plane nodes download the snapshot of `spec.restore`. Not part of the machine revision; remove it after the restore.",
  nested: {
    mode: "single",
    attributes: {
      url: {
        type: "string",
        required: true,
        spelling: trimmed,
        format: matching(/^https?:\/\/[^\s/]+\/\S+$/, "an http or https URL of a file"),
        description: "HTTP or HTTPS URL of the snapshot. It may be presigned.",
      },
      passphrase: {
        type: "string",
        optional: true,
        description: "Passphrase of an encrypted snapshot. Omit it if the snapshot is not encrypted.",
      },
      not_after: {
        type: "string",
        required: true,
        spelling: utcTime,
        format: matching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/, 'a UTC time such as "2026-12-01T18:00:00Z"'),
        description: `Deadline after which no machine restores the snapshot, in RFC 3339 and UTC, such as "2026-12-01T18:00:00Z". At most ${longestDays} days in the future.`,
      },
    },
  },
} as const satisfies Attribute;
