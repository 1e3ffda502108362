import { type EngineHost, findEngineHost } from "../../cluster/health/local/engine-host.js";
import type { Io } from "../command.js";

/** The provider does not read Docker contexts, so Terraform gets the context's engine in DOCKER_HOST. */
export function withEngineHost(io: Io, found: EngineHost = findEngineHost(io.env)): Io {
  return found.context === undefined ? io : { ...io, env: { ...io.env, DOCKER_HOST: found.host } };
}
