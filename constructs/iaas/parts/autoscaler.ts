import type { PartArguments } from "../system-part.js";
import { given } from "../typed.js";

export const autoscaler: PartArguments = {
  attributes: ["autoscaler"],
  args: ({ spec }) => ({ autoscaler: spec.autoscaler && given({ ...spec.autoscaler }) }),
};
