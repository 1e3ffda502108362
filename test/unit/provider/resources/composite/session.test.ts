import { describe, expect, it } from "vitest";
import { Account } from "../../../../../provider/composite/account.js";
import { createVendorFactory } from "../../../../../provider/resources/composite/session.js";
import type { Vendor } from "../../../../../provider/terraform/shim/vendor.js";
import { clusterOn } from "../../../../support/fixtures/cloud-specs.js";
import { testContext } from "../../../../support/fixtures/context.js";

describe("credentials", () => {
  const type = "openstack_networking_network_v2";
  const empty = { version: 0, type: { object: {} }, block: { attributes: {}, blocks: {} } };
  /** Answers only what is asked before the first object. */
  const start = (project: string) => async () =>
    ({
      name: "openstack",
      alive: () => true,
      configure: async () => [],
      readData: async () => ({ state: { project_id: project }, private: new Uint8Array(), diagnostics: [] }),
      schema: async () => empty,
      read: async () => ({ state: null, private: new Uint8Array(), diagnostics: [] }),
    }) as unknown as Vendor;
  const look = async (account: Account, project: string) =>
    createVendorFactory([], start(project))(
      testContext(),
      clusterOn("openstack").spec,
      account,
    )(type).read({ type, state: { id: "n" }, private: "" });

  it("are those of the account that a cluster was made in, or nothing is asked of it", async () => {
    const account = new Account(null);
    expect((await look(account, "p1")).state).toBeNull();
    expect(account.name).toBe("p1");
    const answer = await look(account, "p2");
    expect(answer.state).toEqual({ id: "n" });
    expect(answer.diagnostics.map(({ detail }) => detail)).toEqual([
      "The credentials belong to p2, but the cluster was created in p1. With these credentials, all of its objects would appear to be deleted. Use the credentials of p1.",
    ]);
  });

  it("of two clusters are compared with each, though one plugin serves both", async () => {
    const context = testContext();
    const both = [new Account("p1"), new Account("p2")].map((account) =>
      createVendorFactory([], start("p1"))(
        context,
        clusterOn("openstack").spec,
        account,
      )(type).read({ type, state: { id: "n" }, private: "" }),
    );
    expect((await Promise.all(both)).map(({ state }) => state)).toEqual([null, { id: "n" }]);
  });
});

describe("the providers of a cluster's objects", () => {
  it("is one for all of them, so that a data source is asked once in a round", () => {
    const start = () => Promise.reject(new Error("not needed"));
    const vendorOf = createVendorFactory([], start)(testContext(), clusterOn("openstack").spec, new Account(null));
    expect(vendorOf("openstack_networking_router_v2")).toBe(vendorOf("openstack_networking_network_v2"));
  });
});
