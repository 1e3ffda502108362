import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { novaFault } from "../../../../../provider/clouds/openstack/nova-fault.js";
import type { Vendor } from "../../../../../provider/terraform/shim/vendor.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("sockets");

it("reads the fault from the public compute endpoint of the provider's region, with the provider's token", async ({ onTestFinished }) => {
  const requests: string[] = [];
  const nova = createServer(({ url, headers }, response) => {
    requests.push(`${url} ${headers["x-auth-token"]}`);
    response.end(JSON.stringify({ server: url?.endsWith("/failed") ? { fault: { message: "No valid host was found." } } : {} }));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void nova.close());
  await once(nova, "listening");
  const base = `http://127.0.0.1:${(nova.address() as AddressInfo).port}`;
  const endpoint = (region: string, side: string) => ({ region, region_id: region, interface: side, url: `${base}/${region}/${side}/` });
  const state = {
    token_id: "token",
    region: "two",
    service_catalog: [
      { type: "network", endpoints: [{ ...endpoint("two", "public"), url: `${base}/neutron` }] },
      { type: "compute", endpoints: [endpoint("one", "public"), endpoint("two", "internal"), endpoint("two", "public")] },
    ],
  };
  const vendor = { readData: async () => ({ state, diagnostics: [] }) } as unknown as Vendor;

  expect(await novaFault(vendor, "failed", {})).toBe("No valid host was found.");
  expect(await novaFault(vendor, "building", {})).toBeNull();
  expect(requests).toEqual(["/two/public/servers/failed token", "/two/public/servers/building token"]);
});
