import { life } from "./life.js";
import { firstApply } from "./main-job.js";

life("constructs", firstApply);
