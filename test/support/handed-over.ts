// A cluster of constructs with its state, made up for any cloud: every resource of the stack has an object whose attributes
// are the arguments that need no other object, so that the mapping between faces can be tested without a cloud.
import type { ClusterProps } from "../../constructs/index.js";
import { toCamel } from "../../constructs/spec/casing.js";
import type { CloudName } from "../../constructs/spec/defaults.js";
import type { NodeGroupProps } from "../../constructs/spec/gen/spec.js";
import type { StackJson } from "../../provider/managed/handover/stack.js";
import type { StateFile, StateResource } from "../../provider/managed/handover/state-file.js";
import { inputOf } from "./cloud-specs.js";
import { fullSynth, type Program } from "./full-synth.js";

export interface HandedOver {
  readonly stack: StackJson;
  readonly state: StateFile;
}

export function programOf(cloud: CloudName, over: object = {}): Program {
  const { nodeGroups, ...props } = toCamel({ ...inputOf(cloud), ...over }) as unknown as ClusterProps & {
    readonly nodeGroups: Readonly<Record<string, NodeGroupProps>>;
  };
  return { props, groups: nodeGroups };
}

const host = "registry.terraform.io";

/** As if Terraform had applied it. */
export function applied(program: Program): HandedOver {
  const stack = fullSynth(program);
  const resources = Object.entries(stack.resource ?? {}).flatMap(([type, named]) =>
    Object.entries(named).map(([name, json]): StateResource => {
      const { "//": _, provider = type.split("_")[0] ?? "", lifecycle: __, depends_on: ___, ...args } = json;
      const source = stack.terraform?.required_providers?.[provider]?.source ?? provider;
      const attributes = { ...args, id: `id of ${type}.${name}` };
      const held = type.startsWith("honest_") ? Buffer.from('{"seen":1}').toString("base64") : Buffer.from(`of ${name}`).toString("base64");
      return {
        mode: "managed",
        type,
        name,
        provider: `provider["${host}/${source}"]`,
        instances: [{ schema_version: 0, attributes, private: held, sensitive_attributes: [] }],
      };
    }),
  );
  return { stack, state: { version: 4, terraform_version: "1.11.4", serial: 7, lineage: "of the old one", outputs: {}, resources } };
}
