import { describe } from "vitest";
import { unavailableSuite } from "./unavailable-suite.js";

describe("a group with max_unavailable", () => unavailableSuite());
