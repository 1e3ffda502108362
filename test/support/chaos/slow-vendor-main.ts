// Entry of the slow vendor's process.
import { keepStdoutClean } from "../../../provider/terraform/protocol/log.js";
import { createServed } from "../../../provider/terraform/protocol/served.js";
import { serve } from "../../../provider/terraform/protocol/server.js";
import { cloudSchema } from "../fixtures/cloud-schema.js";
import { slowVendor } from "./slow-vendor.js";

const write = keepStdoutClean();
const url = process.env.SLOW_CLOUD_URL ?? "";
void serve(async (log) => createServed(slowVendor(cloudSchema("openstack"), url), log), { version: "3.4.0", write });
