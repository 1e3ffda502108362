// The values of the Velero addon. `target` has the shape of the spec's backup.target.
import { toSeconds } from "../../../../constructs/spec/duration.js";
import { isEndpoint, shortestPassphrase } from "../../../../constructs/spec/rules/backup.js";
import { baseUrl, duration } from "../../../../constructs/spec/spellings.js";
import { type AddonInput, podShape } from "./manifest.js";
import { invalidValue, readValues, type ValuesOf } from "./values.js";

const s3 = {
  endpoint: "string",
  bucket: "string",
  prefix: "string",
  region: "string",
  ca: "string",
  accessKeyId: "string",
  secretAccessKey: "string",
  sessionToken: "string",
} as const;
const shape = {
  ...podShape,
  pluginImage: "string",
  target: { s3, passphrase: "string" },
  readOnly: "boolean",
  schedule: "string",
  ttl: "string",
  args: "strings",
} as const;

export interface VeleroValues extends Omit<ValuesOf<typeof shape>, "target" | "ttl"> {
  readonly s3: ValuesOf<typeof s3> & { readonly endpoint: string; readonly bucket: string };
  readonly passphrase: string;
  readonly ttlSeconds: number;
}

export function veleroValues({ addonName, values }: Pick<AddonInput, "addonName" | "values">): VeleroValues {
  const { target = {}, ttl = "720h", ...rest } = readValues(addonName, shape, values);
  const required = (path: string, value: string | undefined): string => {
    if (!value) throw invalidValue(addonName, `target.${path}`, "is required. See docs/guides/velero.md");
    return value;
  };
  const to = target.s3 ?? {};
  const endpoint = baseUrl(required("s3.endpoint", to.endpoint));
  if (!isEndpoint(endpoint))
    throw invalidValue(addonName, "target.s3.endpoint", "is not valid. Allowed: http(s)://host[:port] without a path");
  const bucket = required("s3.bucket", to.bucket);
  // Without keys, the pods need a role through workload identity.
  if (to.accessKeyId !== undefined || to.secretAccessKey !== undefined) {
    required("s3.accessKeyId", to.accessKeyId);
    required("s3.secretAccessKey", to.secretAccessKey);
  }
  for (const key of ["accessKeyId", "secretAccessKey", "sessionToken"] as const)
    if (/[\r\n]/.test(to[key]?.trim() ?? "")) throw invalidValue(addonName, `target.s3.${key}`, "has a line break. Allowed: one line");
  // Velero would otherwise encrypt with a password that is in its source code.
  const passphrase = required("passphrase", target.passphrase);
  if (passphrase.length < shortestPassphrase)
    throw invalidValue(addonName, "target.passphrase", `has ${passphrase.length} characters. Allowed: at least ${shortestPassphrase}`);
  const ttlSeconds = toSeconds(duration(ttl));
  if (!ttlSeconds) throw invalidValue(addonName, "ttl", 'is not valid. Allowed: a duration such as "720h"');
  if (rest.schedule !== undefined && !/^(CRON_TZ=\S+\s+)?(@[a-z]+(\s+\S+)?|\S+(\s+\S+){4})$/.test(rest.schedule.trim()))
    throw invalidValue(addonName, "schedule", 'is not valid. Allowed: a cron expression such as "0 3 * * *", or "@every 6h"');
  if (rest.schedule !== undefined && rest.readOnly)
    throw invalidValue(addonName, "schedule", "cannot be combined with readOnly. Remove one");
  return { ...rest, s3: { ...to, endpoint, bucket }, passphrase, ttlSeconds };
}
