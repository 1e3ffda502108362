// EC2's Query API, which K2 Cloud implements too: signed form requests, XML responses and error codes.
import { AwsV4Signer } from "aws4fetch";
import { XMLParser } from "fast-xml-parser";
import { CloudError, failureByStatus, type Host, type HttpResponse, retryAfterMs, send, setting } from "../shared/http.js";
import type { Caller, CloudAccess, CloudFailure } from "../shared/machines.js";
import { awsCredentials } from "./credentials.js";

export type Parameters = string | number | boolean | undefined | readonly Parameters[] | { readonly [name: string]: Parameters };
export type Ec2Call = <T>(action: string, parameters: Readonly<Record<string, Parameters>>, signal: AbortSignal) => Promise<T>;

/** A list in a response. An empty element is the empty string. */
export type Items<T> = { readonly item?: readonly T[] } | "" | undefined;
export const itemsOf = <T>(list: Items<T>): readonly T[] => (list ? (list.item ?? []) : []);

/** { Tag: [{ Key: "a" }] } → Tag.1.Key=a */
function flattened(value: Parameters, path: string): readonly [string, string][] {
  if (value === undefined) return [];
  if (typeof value !== "object") return [[path, String(value)]];
  const members = Array.isArray(value) ? value.map((item, n) => [String(n + 1), item] as const) : Object.entries(value);
  return members.flatMap(([name, item]) => flattened(item, path === "" ? name : `${path}.${name}`));
}

const parser = new XMLParser({ parseTagValue: false, htmlEntities: true, ignoreDeclaration: true, isArray: (name) => name === "item" });

/** The content of the root element; undefined if the body is not XML. */
function contentOf<T>({ body }: HttpResponse): T | undefined {
  try {
    return Object.values(parser.parse(body) as Readonly<Record<string, T>>)[0];
  } catch {
    return undefined;
  }
}

const kinds: Readonly<Record<string, CloudFailure["kind"]>> = {
  InsufficientInstanceCapacity: "no-capacity",
  InsufficientCapacity: "no-capacity",
  InsufficientHostCapacity: "no-capacity",
  InsufficientVolumeCapacity: "no-capacity",
  UnfulfillableCapacity: "no-capacity",
  SpotMaxPriceTooLow: "no-capacity",
  // The zone does not offer the instance type.
  Unsupported: "no-capacity",
  // K2 Cloud
  NotEnoughResourcesForInstanceType: "no-capacity",
  InsufficientFreeAddressesInSubnet: "quota",
  MaxSpotInstanceCountExceeded: "quota",
  // An earlier request with this name created a machine that is not listed yet.
  IdempotentParameterMismatch: "unavailable",
};

function failureOfCode(code: string, message: string): CloudFailure | undefined {
  const kind = Object.hasOwn(kinds, code) ? kinds[code] : code.endsWith("LimitExceeded") ? "quota" : undefined;
  return kind && { kind, message };
}

function errorOf(action: string, response: HttpResponse): CloudError {
  const { Code: code = "", Message = "" } =
    contentOf<{ Errors?: { Error?: { Code?: string; Message?: string } } }>(response)?.Errors?.Error ?? {};
  const message = `${action}: ${code === "" ? `HTTP ${response.status}` : `${code}: ${Message}`}`;
  if (["RequestLimitExceeded", "Throttling"].includes(code))
    return new CloudError({ kind: "unavailable", message, retryAfterMs: retryAfterMs(response) }, code);
  return new CloudError(failureOfCode(code, message) ?? failureByStatus(response, message), code);
}

function endpointOf({ cloud, settings }: CloudAccess, { env }: Host): string {
  const region = setting(settings, "region");
  if (cloud === "k2") return settings.ec2_url || env.EC2_URL || `https://ec2.${region}.k2.cloud`;
  const usual = `https://ec2.${region}.amazonaws.com${region.startsWith("cn-") ? ".cn" : ""}`;
  return env.AWS_ENDPOINT_URL_EC2 || env.AWS_ENDPOINT_URL || settings.ec2_url || usual;
}

export function ec2Api(access: CloudAccess, caller: Caller, host: Host): Ec2Call {
  const { cloud, settings, credentials } = access;
  const given = async () => ({
    accessKeyId: setting(credentials, "access_key_id"),
    secretAccessKey: setting(credentials, "secret_access_key"),
  });
  const keysOf = cloud === "k2" || credentials.access_key_id !== undefined ? given : awsCredentials(caller, host);
  return async <T>(action: string, parameters: Readonly<Record<string, Parameters>>, signal: AbortSignal): Promise<T> => {
    const url = endpointOf(access, host);
    const body = new URLSearchParams([...flattened({ Action: action, Version: "2016-11-15", ...parameters }, "")]).toString();
    const form = { "content-type": "application/x-www-form-urlencoded; charset=utf-8" };
    const scope = { service: "ec2", region: setting(settings, "region") };
    const signed = await new AwsV4Signer({ method: "POST", url, body, headers: form, ...scope, ...(await keysOf(signal)) }).sign();
    const headers = Object.fromEntries(signed.headers);
    const response = await send(url, { method: "POST", headers, body, ca: settings.ca, env: host.env, signal });
    if (response.status !== 200) throw errorOf(action, response);
    const content = contentOf<T>(response);
    // Taking a proxy's page for an empty list would make every machine look deleted.
    if (!response.body.includes(`<${action}Response`) || content === undefined) throw new TypeError(`${action} did not return EC2's XML`);
    return content;
  };
}
