// Elastic machines of the local cloud, through its API.

import type { CloudFailure, CloudResult, MachineCloudFactory } from "../shared/machines.js";
import { type ApiResult, localApi } from "./api/client.js";
import type { MachineRequest } from "./api/machine-routes.js";
import { parseShape, shapeForms } from "./machine-shape.js";

const kinds: Readonly<Record<string, CloudFailure["kind"]>> = { "local-no-capacity": "no-capacity", "local-network-full": "quota" };

function translated<T>(result: ApiResult<T>): CloudResult<T> {
  if (result.ok) return result;
  const { status, code, message } = result.failure;
  return { ok: false, failure: { kind: kinds[code] ?? (status === 0 || status >= 500 ? "unavailable" : "rejected"), message } };
}

export const localMachines: MachineCloudFactory = ({ settings, credentials }) => {
  const { call } = localApi(settings.api_url ?? "", () => credentials.token ?? "");
  return {
    async create({ name, pool, revision, zone, instanceType, userData }, signal) {
      const request: MachineRequest = { pool, revision, zone, instanceType, userData };
      return translated(await call("PUT", `/v1/machines/${name}`, request, signal));
    },
    list: async (signal) => translated(await call("GET", "/v1/machines", undefined, signal)),
    delete: async ({ id }, signal) => translated(await call("DELETE", `/v1/machines/${id}`, undefined, signal)),
    async describeType(instanceType) {
      const shape = parseShape(instanceType);
      if (shape === null) return { ok: false, failure: { kind: "rejected", message: `an instance type is ${shapeForms}` } };
      return { ok: true, value: { ...shape, gpus: 0, architecture: process.arch === "arm64" ? "arm64" : "amd64", rootDiskGib: null } };
    },
  };
};
