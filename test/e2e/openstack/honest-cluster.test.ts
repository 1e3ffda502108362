// The faults lead to this cluster, which saves a bootstrap. service.test.ts has a first apply of honest_cluster without them.
import { faults } from "./faults.js";
import { life } from "./life.js";

life("honest_cluster", faults);
