// The cases that depend most on Terraform's ordering and state. terraform.long.test.ts runs the others.
import { allCases, suite } from "./suite.js";

suite(
  { engine: "terraform" },
  allCases.filter((one) => one.core),
);
