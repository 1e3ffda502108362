// How the Node of an elastic machine is recognized.
import { elasticSuffixLength } from "../../../../constructs/spec/rules/autoscaling.js";
import { prefix } from "../../../clients/kube/object.js";

export const elasticLabel = `${prefix}elastic`;

/** Matches the end of an elastic Node's name, in JavaScript and in CEL. */
export const elasticNodePattern = `-x[a-z0-9]{${elasticSuffixLength - 1}}-[0-9a-f]{5}$`;
const elasticNode = new RegExp(elasticNodePattern);
export const isElasticNode = (name: string): boolean => elasticNode.test(name);
