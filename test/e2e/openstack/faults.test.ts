// The faults with the constructs. honest-cluster.test.ts begins with them too.
import { faults } from "./faults.js";
import { destruction, openStage } from "./stage.js";

const stage = openStage("constructs");
faults(stage);
destruction(stage);
