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
  names: {
    driver: "ebs.csi.aws.com",
    // Only volumes of older drivers name it.
    zoneLabel: "topology.ebs.csi.aws.com/zone",
    balancers: (cluster) => `load balancers, target groups and security groups with the tag kubernetes.io/cluster/${cluster}`,
    volumes: (cluster) => `volumes with the tag kubernetes.io/cluster/${cluster}`,
  },
};

export const k2: Cloud = { ...aws, lookups: lookups.k2 };
