// AWS, and K2 Cloud, which has the same API.
import type { Cloud } from "../shared/cloud.js";
import { thisHost } from "../shared/http.js";
import { awsControllers } from "./controllers.js";
import * as lookups from "./lookups.js";
import { ec2Machines } from "./machines.js";

export const aws: Cloud = {
  lookups: lookups.aws,
  machines: (access, caller) => ec2Machines(access, caller, thisHost),
  controllers: awsControllers,
};

export const k2: Cloud = { ...aws, lookups: lookups.k2 };
