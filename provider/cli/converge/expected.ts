// Identifies the resources that a rolling update is expected to replace. A machine is recognized by its reference to user-data, not by its
// type, so that a database that the cloud also calls an "instance" is never mistaken for one.
import { bootType, localMachineType, nodeType } from "../../composite/resource-types.js";

interface ConfiguredResource {
  readonly address: string;
  readonly mode?: string;
  readonly type: string;
  readonly expressions?: unknown;
}
interface ConfiguredModule {
  readonly resources?: readonly ConfiguredResource[];
  readonly module_calls?: Readonly<Record<string, { readonly module?: ConfiguredModule }>>;
}
export interface PlanConfiguration {
  readonly root_module?: ConfiguredModule;
}

/** Configuration addresses, without instance keys. */
export interface ExpectedRolls {
  readonly machines: ReadonlySet<string>;
  readonly attachments: ReadonlySet<string>;
}

const own = new Set([bootType, nodeType, localMachineType]);
/** Resource types that attach a machine to a disk, port, network or load balancer. */
const tie = /attach|member|target|association|backend|server_network/;

/** All addresses that an expression references, at any depth. */
function references(expression: unknown): readonly string[] {
  if (expression === null || typeof expression !== "object") return [];
  if (Array.isArray(expression)) return expression.flatMap(references);
  return Object.entries(expression).flatMap(([key, value]) =>
    key === "references" && Array.isArray(value) ? value.filter((r): r is string => typeof r === "string") : references(value),
  );
}

export function expectedRolls(configuration: PlanConfiguration | undefined): ExpectedRolls {
  const machines = new Set<string>();
  const attachments = new Set<string>();
  const walk = (module: ConfiguredModule, prefix: string): void => {
    const managed = (module.resources ?? []).filter((resource) => resource.mode === undefined || resource.mode === "managed");
    const named = managed.map((resource) => ({ ...resource, names: references(resource.expressions) }));
    const here = named
      .filter(
        ({ type, names }) => own.has(type) || (!type.startsWith("honest_") && names.some((r) => /^honest_boot\..*\.user_data$/.test(r))),
      )
      .map(({ address }) => address);
    for (const address of here) machines.add(prefix + address);
    for (const { address, type, names } of named) {
      const toMachine = names.some((name) =>
        here.some((machine) => name === machine || name.startsWith(`${machine}.`) || name.startsWith(`${machine}[`)),
      );
      if (tie.test(type) && toMachine) attachments.add(prefix + address);
    }
    for (const [name, { module: child }] of Object.entries(module.module_calls ?? {})) if (child) walk(child, `${prefix}module.${name}.`);
  };
  walk(configuration?.root_module ?? {}, "");
  return { machines, attachments };
}

export function isExpected(rolls: ExpectedRolls, { address, type }: { readonly address: string; readonly type: string }): boolean {
  const configured = address.replace(/\[(?:"(?:[^"\\]|\\.)*"|\d+)\]/g, "");
  return own.has(type) || rolls.machines.has(configured) || rolls.attachments.has(configured);
}
