// Subprocesses and HTTP requests each have one mechanism in provider/base. Every other user of Node's own modules is listed with its reason.
import { expect, it } from "vitest";
import { sources } from "./sources.js";

const files = sources(["provider", "constructs"], /\.ts$/).filter(({ path }) => !/\/(gen|ui)\//.test(path));
const usersOf = (pattern: RegExp): readonly string[] => files.flatMap(({ path, text }) => (pattern.test(text) ? path : [])).sort();

it("runs subprocesses through base/exec.ts", () => {
  const reasons = {
    "provider/base/exec.ts": "the mechanism",
    "provider/cli/demo/engine.ts": "dockerd outlives the command",
    "provider/cli/kubeconfig/oidc.ts": "the browser outlives the command",
    "provider/terraform/runner/process-folder.ts": "lsof stands in for a synchronous read of /proc",
    "provider/terraform/runner/run.ts": "supervises Terraform",
    "provider/terraform/shim/launch.ts": "supervises a provider plugin",
  };
  expect(usersOf(/from "node:child_process"/)).toEqual(Object.keys(reasons));
});

it("sends requests through base/net", () => {
  const reasons = {
    "provider/base/net/request.ts": "the mechanism",
    "provider/base/net/tunnel.ts": "the proxy's CONNECT",
    "provider/clouds/local/http.ts": "streams archives from the Docker Engine's socket",
    "provider/cluster/health/diagnosis/handshake.ts": "probes over the connection whose handshake it inspected",
    "provider/manager/account.ts": "keeps watches open on a pool of its own",
  };
  expect(usersOf(/import \{[^}]*\b(get|request)\b[^}]*\} from "node:https?"/)).toEqual(Object.keys(reasons));
});

it("gives every fetch a dispatcher, because the default one ignores the proxy variables", () => {
  expect(usersOf(/(?<![.\w])fetch\((?!.*dispatcher)/)).toEqual([]);
});
