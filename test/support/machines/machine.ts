import type { NewMachine } from "../../../provider/clouds/shared/machines.js";
import { userData } from "./contract.js";

/** A request for an elastic machine, for tests that replace what their cloud needs. */
export const someMachine: NewMachine = {
  name: "demo-web-a-x1a2b3",
  pool: "web",
  revision: "r0123456789ab",
  zone: "a",
  template: {},
  instanceType: "m7i.large",
  image: "image-1",
  rootDiskGib: 20,
  extraDisks: [],
  spot: false,
  userData,
  tags: { team: "a" },
};
