import { describe } from "vitest";
import { openTofu } from "../../support/programs/open-tofu.js";
import { allCases, suite } from "./suite.js";
import { unavailableSuite } from "./unavailable-suite.js";

const { missing, path } = await openTofu();

describe.skipIf(missing !== null)(`rollout order and preflight checks, every case ${missing ?? ""}`, () => {
  suite({ engine: "tofu", program: path }, allCases);
});

describe.skipIf(missing !== null)(`a group with max_unavailable ${missing ?? ""}`, () => {
  unavailableSuite({ engine: "tofu", program: path });
});
