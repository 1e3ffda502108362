import { expect, it } from "vitest";
import type { KeyStage } from "../../../../../../../constructs/blueprint/api-server.js";
import {
  carriedKeys,
  encryptionConfiguration,
  mostCarriedKeys,
} from "../../../../../../../provider/cluster/lifecycle/boot/api-server/encryption.js";

const keyring = (numbers: readonly number[], restore = 0) => ({
  encryption: { keys: Object.fromEntries(numbers.map((n) => [n, `key ${n}`])), retired: 0, restore },
});

/** What the API server reads, in order. It writes with the first. */
function readers(stage: KeyStage, ring: ReturnType<typeof keyring>, restoreNumber = 0): string {
  const { resources } = encryptionConfiguration(stage, ring, restoreNumber) as {
    resources: [{ providers: { secretbox?: { keys: { secret: string }[] } }[] }];
  };
  return resources[0].providers.flatMap(({ secretbox }) => secretbox?.keys.map(({ secret }) => secret) ?? "plain").join(", ");
}

it.each([
  [0, "retire", [0], "key 0"],
  [1, "create", [1], "plain, key 1"],
  [1, "promote", [1], "key 1, plain"],
  [1, "retire", [1], "key 1"],
  [2, "create", [0, 1, 2], "key 1, key 2"],
  [2, "promote", [0, 1, 2], "key 2, key 1"],
  [2, "retire", [0, 1, 2], "key 2"],
] as const)("rotation %i in %s with the keys %j", (number, state, keys, wanted) => {
  expect(readers({ number, state }, keyring(keys))).toBe(wanted);
});

it("reads every earlier key after a restore, until the Secrets have been rewritten", () => {
  expect(readers({ number: 3, state: "retire" }, keyring([1, 2, 3]), 1)).toBe("key 3, key 2, key 1, plain");
  expect(readers({ number: 3, state: "create" }, keyring([0, 1, 2, 3]), 1)).toBe("key 2, key 3, key 1, key 0");
  expect(readers({ number: 3, state: "retire" }, keyring([1, 2, 3], 1), 1)).toBe("key 3");
});

it("carries the newest keys, and none from a later rotation", () => {
  const carried = Object.keys(carriedKeys({ number: 50, state: "retire" }, keyring([...Array(52).keys()])));
  expect([carried.length, carried.at(-1)]).toEqual([mostCarriedKeys, "50"]);
});
