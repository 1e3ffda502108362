// The credential plugin of kubeconfig --oidc against a real issuer.
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { FlagValues } from "../../../provider/cli/command.js";
import { clientId, type Issuer, startIssuer } from "../../support/programs/oidc-issuer.js";
import { callPlugin } from "../../support/programs/oidc-plugin.js";

const home = mkdtempSync(join(tmpdir(), "sign-in-"));
let issuer: Issuer, hasty: Issuer;

beforeAll(async () => {
  // A token of 20 seconds is too close to its expiry to be used again.
  [issuer, hasty] = await Promise.all([startIssuer("127.0.0.1", { ann: ["dev"] }), startIssuer("127.0.0.1", {}, 20)]);
});
afterAll(async () => {
  await Promise.all([issuer.stop(), hasty.stop()]);
  rmSync(home, { recursive: true });
});

function call(at: Issuer, flags: FlagValues = { "oidc-redirect": [at.redirect] }, env: object = {}, ca = at.ca) {
  const desk = { env: { HOME: home, ...env }, browse: (url: string) => at.browse(url, "ann") };
  return callPlugin({ name: "corp", issuer_url: at.url, audiences: [clientId], ca }, flags, desk);
}

it("signs in once for parallel calls, and keeps the tokens private", async () => {
  const [a, b] = await Promise.all([call(issuer), call(issuer)]);
  expect(a.claims).toMatchObject({ sub: "ann", groups: ["dev"], aud: clientId });
  expect([a.pages + b.pages, b.token]).toEqual([1, a.token]);
  const cache = join(home, ".kube/cache/honest-paas");
  expect(readdirSync(cache).map((name) => statSync(join(cache, name)).mode & 0o777)).toEqual([0o600]);
});

it("renews an expiring token without the person", async () => {
  const first = await call(hasty);
  const second = await call(hasty);
  const third = await call(hasty);
  expect([first.pages, second.pages, third.pages]).toEqual([1, 0, 0]);
  expect(third.token).not.toBe(first.token);
});

it("signs in with a device code", async () => {
  const { claims } = await call(issuer, { "oidc-device": [""] }, { HONEST_PAAS_CREDENTIAL_CACHE: "off" });
  expect(claims.sub).toBe("ann");
});

it("explains an unknown client and an untrusted issuer", async () => {
  await expect(call(issuer, { "oidc-device": [""], "oidc-client-id": ["other"] })).rejects.toThrow(/as client other: invalid_client/);
  await expect(call(issuer, { "oidc-scope": ["x"] }, {}, hasty.ca)).rejects.toThrow(/Cannot sign in at https:.*self-signed certificate/);
});
