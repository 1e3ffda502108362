// honest_local_machine: a machine of the local cloud.
import { refused } from "../../clouds/local/error.js";
import { createMachine } from "../../clouds/local/machine-create.js";
import { deleteMachine } from "../../clouds/local/machine-delete.js";
import { setDisks } from "../../clouds/local/machine-disks.js";
import { inspectMachine } from "../../clouds/local/machine-find.js";
import { readMachine, toMachine } from "../../clouds/local/machine-read.js";
import { startMachine } from "../../clouds/local/machine-start.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Resource, StateResponse } from "../../terraform/framework/resource.js";
import { isUnknown, unknown } from "../../terraform/framework/value.js";
import { machineIsGone } from "../shared/gone.js";
import { ownState } from "../shared/state-name.js";
import { ensureImage } from "./image.js";
import type { MachineValues } from "./machine-schema.js";
import { decodeMachine, machineSchema, machineSpec, withMachine } from "./machine-schema.js";
import { change, read } from "./session.js";
import { started } from "./started.js";

/** What a machine of a small cluster writes in addition to its image: unpacked images, logs and pod data. */
const wantsBytes = 500_000_000;

const subject = (value: MachineValues): string => `Machine "${value.name}" of cluster "${value.cluster}"`;

function checkDisks(config: MachineValues): readonly Diagnostic[] {
  const ids = decodeMachine(config).disk_ids;
  const twice = ids.filter((id, n) => ids.indexOf(id) !== n);
  return twice.length === 0
    ? []
    : [
        error(
          "local-disk-duplicate",
          "Duplicate disk in disk_ids",
          `disk_ids contains ${JSON.stringify(twice[0])} more than once. List each disk once.`,
          ["disk_ids"],
        ),
      ];
}

export const honestLocalMachine: Resource = defineResource({
  name: "honest_local_machine",
  schema: machineSchema,

  validate: async ({ config }) => checkDisks(config),

  /** Always plans `running = true`. Computed values that an update cannot change stay known. */
  async plan({ prior, proposed }) {
    if (!proposed) return { planned: proposed };
    const given = proposed.address;
    const address = given === null ? (prior?.ip_address ?? unknown) : isUnknown(given) ? unknown : given;
    return { planned: { ...proposed, id: prior?.id ?? unknown, ip_address: address, running: true } };
  },

  create: ({ planned }, context) =>
    change(
      context,
      subject(planned),
      { verb: "create", timeout: decodeMachine(planned).timeouts.create, wantsBytes },
      null,
      async (engine) => {
        const spec = machineSpec(planned);
        await ensureImage(engine, spec.image, context);
        return { state: started(withMachine(planned, await createMachine(engine, { ...spec, state: ownState() }))) };
      },
    ),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const machine = await readMachine(engine, decodeMachine(state).cluster, decodeMachine(state).id);
      if (machine === null) machineIsGone(context, decodeMachine(state).id);
      return machine && withMachine(state, machine);
    }),

  async update({ planned, prior }, context): Promise<StateResponse<MachineValues>> {
    const { cluster, id } = decodeMachine(planned);
    return change(context, subject(planned), { verb: "update", timeout: decodeMachine(planned).timeouts.update }, prior, async (engine) => {
      const must = async () => {
        const found = await inspectMachine(engine, cluster, id);
        if (found) return found;
        throw refused(
          "local-container-removed",
          "Machine was removed",
          `Machine ${id} no longer exists on ${engine.host}.`,
          "Run terraform apply again to recreate it.",
        );
      };
      await setDisks(engine, cluster, id, await must(), decodeMachine(planned).disk_ids);
      await startMachine(engine, cluster, id, await must());
      return { state: started(withMachine(planned, await toMachine(engine, await must()))) };
    });
  },

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: decodeMachine(prior).timeouts.delete }, prior, async (engine) => {
      await deleteMachine(engine, decodeMachine(prior).cluster, decodeMachine(prior).id);
      return { state: null };
    }),

  importRefused: "An apply adopts a machine left by an interrupted run. Containers that Terraform did not create cannot be managed.",
});
