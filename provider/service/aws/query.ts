// The parts of STS, IAM and EC2 that EKS clients and Terraform's data sources call. They speak AWS's query protocol: a form in, XML out.
import { XMLBuilder } from "fast-xml-parser";
import type { Json } from "../../base/json.js";
import { Scope } from "../clusters/scope.js";
import type { Service } from "../clusters/service.js";
import { transact } from "../clusters/transact.js";
import { Refusal } from "../core/errors.js";
import { objectAt } from "../core/model.js";
import { type Action, type Principal, principalArn } from "../core/permissions.js";
import { requireNoStronger } from "../tenancy/accounts.js";
import { createKey, findCaller, type KnownKey } from "../tenancy/keys.js";
import { subnetId, vpcId } from "./eks/views.js";
import type { AwsError } from "./errors.js";

export interface QueryCall {
  readonly form: URLSearchParams;
  readonly key: KnownKey;
  readonly service: Service;
  readonly requestId: string;
}

export interface QueryOperation {
  readonly action: Action;
  readonly run: (call: QueryCall) => Promise<Json>;
}

const reading = (run: (call: QueryCall) => Json | Promise<Json>): QueryOperation => ({ action: "read", run: async (call) => run(call) });
const validation = (message: string): Refusal => new Refusal("invalid-parameter", message, "ValidationError");

const serviceAccounts = async ({ service, key }: QueryCall) =>
  (await new Scope(service.db, key).principals()).filter(({ kind }) => kind === "service-account");

const roleView = (account: Principal & { readonly createdAt: Date }): Json => ({
  Path: "/",
  RoleName: account.name,
  RoleId: account.id,
  Arn: principalArn(account),
  CreateDate: account.createdAt.toISOString(),
  Description: `Service account with the role ${account.role}`,
  MaxSessionDuration: 43_200,
  AssumeRolePolicyDocument: encodeURIComponent('{"Version":"2012-10-17","Statement":[]}'),
});

/** The parameters that AssumeRole and AssumeRoleWithWebIdentity share. */
export function roleRequest(form: URLSearchParams): { readonly arn: string; readonly seconds: number } {
  const arn = form.get("RoleArn") ?? "";
  const seconds = Number(form.get("DurationSeconds") ?? 3_600);
  if (!(Number.isInteger(seconds) && seconds >= 900 && seconds <= 43_200)) throw validation("DurationSeconds: allowed are 900 to 43200.");
  if ([...form.keys()].some((name) => name.startsWith("Policy"))) throw validation("Policy: session policies are not supported.");
  return { arn, seconds };
}

async function assumeRole(call: QueryCall): Promise<Json> {
  const { form, key, service, requestId } = call;
  const { arn, seconds } = roleRequest(form);
  const account = (await serviceAccounts(call)).find((one) => principalArn(one) === arn);
  // A temporary key must not be able to extend its own life.
  const expiresAt = new Date(Math.min(Date.now() + seconds * 1_000, key.expiresAt?.getTime() ?? Number.POSITIVE_INFINITY));
  const request = { action: "assume-role", operation: "AssumeRole", target: account ? arn : "unknown role", requestId } as const;
  return transact(service.db, key, request, async (change) => {
    if (!account) throw new Refusal("forbidden", "RoleArn is no service account of this project.", "AccessDenied");
    requireNoStronger(key.principal, {
      name: account.name,
      wideRoles: (await findCaller(change.transaction, account.id))?.principal.wideRoles ?? [],
    });
    const { id, secret, sessionToken } = await createKey(change.transaction, service.vault, account, expiresAt);
    return {
      Credentials: { AccessKeyId: id, SecretAccessKey: secret, SessionToken: sessionToken, Expiration: expiresAt.toISOString() },
      AssumedRoleUser: { Arn: arn, AssumedRoleId: account.id },
    };
  });
}

/** Applies the ids and filters of an EC2 request. `filters` names the field of an item that each filter reads. */
function select(form: URLSearchParams, items: readonly Json[], ids: string, filters: Readonly<Record<string, string>>): Json {
  const valuesOf = (prefix: string): readonly string[] => [...form].flatMap(([name, value]) => (name.startsWith(prefix) ? [value] : []));
  const requested = [...form].flatMap(([name, filter]) => {
    if (!/^Filter\.\d+\.Name$/.test(name)) return [];
    if (!Object.hasOwn(filters, filter))
      throw new Refusal("invalid-parameter", `Unknown filter. Allowed: ${Object.keys(filters).join(", ")}.`, "InvalidParameterValue");
    return [{ field: String(filters[filter]), values: valuesOf(name.replace(/Name$/, "Value.")) }];
  });
  const byId = { field: String(Object.values(filters)[0]), values: valuesOf(`${ids}.`) };
  const tests = [...requested, byId].filter(({ values }) => values.length > 0);
  return { item: items.filter((item) => tests.every(({ field, values }) => values.includes(String(item[field])))) };
}

const networkOf = ({ project }: KnownKey): Json => ({ ...objectAt(project.settings.cluster, "vpc_config"), ...project.settings.network });
const state = "available";

export const queryServices: Readonly<Record<string, Readonly<Record<string, QueryOperation>>>> = {
  sts: {
    GetCallerIdentity: reading(({ key: { principal } }) => ({
      Arn: principalArn(principal),
      UserId: principal.id,
      Account: principal.projectId,
    })),
    AssumeRole: { action: "assume-role", run: assumeRole },
  },
  iam: {
    ListRoles: reading(async (call) => ({ IsTruncated: false, Roles: { member: (await serviceAccounts(call)).map(roleView) } })),
    GetRole: reading(async (call) => {
      const account = (await serviceAccounts(call)).find(({ name }) => name === call.form.get("RoleName"));
      if (!account) throw new Refusal("not-found", "The project has no service account with this name.", "NoSuchEntity");
      return { Role: roleView(account) };
    }),
  },
  ec2: {
    DescribeVpcs: reading(({ form, key }) => {
      const vpc = { vpcId: vpcId(key.project.id), ownerId: key.project.id, state, isDefault: true, cidrBlock: networkOf(key).cidr };
      return {
        vpcSet: select(form, [vpc], "VpcId", { "vpc-id": "vpcId", "is-default": "isDefault", isDefault: "isDefault", state: "state" }),
      };
    }),
    DescribeSubnets: reading(({ form, key }) => {
      const subnets = key.project.settings.zones.map((zone) => ({
        subnetId: subnetId(zone),
        vpcId: vpcId(key.project.id),
        ownerId: key.project.id,
        state,
        availabilityZone: zone,
        cidrBlock: objectAt(objectAt(networkOf(key), "subnets"), zone).cidr ?? networkOf(key).cidr,
      }));
      const filters = { "subnet-id": "subnetId", "vpc-id": "vpcId", "availability-zone": "availabilityZone", state: "state" };
      return { subnetSet: select(form, subnets, "SubnetId", { ...filters, availabilityZone: "availabilityZone" }) };
    }),
    DescribeAvailabilityZones: reading(({ form, key, service }) => {
      const zones = key.project.settings.zones.map((zone) => ({
        zoneName: zone,
        zoneId: zone,
        zoneState: state,
        regionName: service.region,
        groupName: service.region,
        optInStatus: "opt-in-not-required",
      }));
      const filters = { "zone-name": "zoneName", state: "zoneState", "opt-in-status": "optInStatus" };
      return { availabilityZoneInfo: select(form, zones, "ZoneName", filters) };
    }),
  },
};

const xml = new XMLBuilder();

export const queryAnswer = (service: string, operation: string, result: Json, requestId: string): string =>
  xml.build({
    [`${operation}Response`]:
      service === "ec2" ? { requestId, ...result } : { [`${operation}Result`]: result, ResponseMetadata: { RequestId: requestId } },
  });

export const queryError = (service: string, { status, type: Code, message: Message }: AwsError, requestId: string): string =>
  xml.build(
    service === "ec2"
      ? { Response: { Errors: { Error: { Code, Message } }, RequestID: requestId } }
      : { ErrorResponse: { Error: { Type: status < 500 ? "Sender" : "Receiver", Code, Message }, RequestId: requestId } },
  );
