// Many more cases than are recorded, compared with Terraform's own implementation, where Go can build it.
import { expect, it } from "vitest";
import { equalOfType } from "../../../provider/terraform/framework/equal.js";
import { decodeValue } from "../../../provider/terraform/protocol/decode-value.js";
import { proposedNew } from "../../../provider/terraform/shim/proposed.js";
import { blockType } from "../../../provider/terraform/shim/schema.js";
import { vendorCase } from "../../support/fixtures/vendor-cases.js";
import { askOracle, buildOracle, hasGo } from "../../support/programs/proposal-oracle.js";

const go = hasGo();
const many = 5000;
// a set in a set, the same in another order
const foundByIt = [715221583];

it.skipIf(!go)(
  `proposes what Terraform proposes${go ? "" : " (left out: there is no Go)"}`,
  () => {
    const program = buildOracle();
    const first = Math.floor(Math.random() * 2 ** 31);
    const seeds = [...foundByIt, ...Array.from({ length: many }, (_, i) => first + i)];
    const cases = seeds.map(vendorCase);
    const wrong = askOracle(program, cases).flatMap((answer, i) => {
      const it = cases[i];
      if (!it || answer.error) return [`${seeds[i]}: ${answer.error}`];
      const type = blockType(it.block);
      const engine = decodeValue(type, Buffer.from(answer.proposed ?? "", "base64"));
      return equalOfType(type, engine, proposedNew(it.block, it.prior, it.config)) ? [] : [`${seeds[i]}: differs`];
    });
    expect(wrong).toEqual([]);
  },
  900_000,
);
