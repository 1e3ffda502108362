import { describe, expect, it } from "vitest";
import { Account } from "../../../../provider/composite/account.js";

describe("the account of a cluster", () => {
  it("is the account whose credentials created the cluster", () => {
    const account = new Account(null);
    account.verify("p1");
    expect(account.name).toBe("p1");
    account.verify("p1");
    expect(() => account.verify("p2")).toThrow(/The credentials belong to p2, but the cluster was created in p1/);
    expect(account.name).toBe("p1");
  });

  it("is kept when the cloud's provider reports no account", () => {
    const account = new Account("p1");
    account.verify(null);
    expect(account.name).toBe("p1");
  });
});
