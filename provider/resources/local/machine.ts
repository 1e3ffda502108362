// honest_local_machine: a machine of the local cloud.
import { refused } from "../../clouds/local/error.js";
import { createMachine } from "../../clouds/local/machine-create.js";
import { deleteMachine } from "../../clouds/local/machine-delete.js";
import { setDisks } from "../../clouds/local/machine-disks.js";
import { inspectMachine } from "../../clouds/local/machine-find.js";
import { readMachine, toMachine } from "../../clouds/local/machine-read.js";
import { parseShape } from "../../clouds/local/machine-shape.js";
import { startMachine } from "../../clouds/local/machine-start.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Resource, StateResponse } from "../../terraform/framework/resource.js";
import { isUnknown, type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { text, texts } from "../shared/decode.js";
import { machineIsGone } from "../shared/gone.js";
import { checkAddress, checkNames, checkNumber, checkText, checkTimeouts } from "./checks.js";
import { ensureImage } from "./image.js";
import { machineSchema, machineSpec, timeouts, typeAllowed, withMachine } from "./machine-schema.js";
import { change, read } from "./session.js";
import { started } from "./started.js";

/** What a machine of a small cluster writes in addition to its image: unpacked images, logs and pod data. */
const wantsBytes = 500_000_000;

const subject = (value: ObjectValue): string => `Machine "${text(value.name)}" of cluster "${text(value.cluster)}"`;

const isBase64 = (value: string): boolean => value.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(value);

function checkDisks(config: ObjectValue): readonly Diagnostic[] {
  const ids = texts(config.disk_ids);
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

export const honestLocalMachine: Resource = {
  name: "honest_local_machine",
  schema: machineSchema,

  validate: async ({ config }) => [
    ...checkNames(config),
    ...checkAddress(config, "address"),
    ...checkText(config, "instance_type", typeAllowed, (value) => parseShape(value) !== null),
    ...checkText(config, "image", "the name of a Docker image, such as honest-paas/machine:1.36.3", (value) => value !== ""),
    ...checkText(config, "hostname", "1 to 63 characters of a-z, 0-9, dots and dashes", (value) =>
      /^[a-z0-9][a-z0-9.-]{0,62}$/.test(value),
    ),
    ...(text(config.user_data_base64) === null || isBase64(text(config.user_data_base64) ?? "")
      ? []
      : [
          error(
            "invalid-value",
            "Invalid value for user_data_base64",
            "user_data_base64 is not valid base64. Use base64encode() or base64gzip().",
            ["user_data_base64"],
          ),
        ]),
    ...checkNumber(config, "root_disk_gib", 1, 65_536),
    ...checkDisks(config),
    ...checkTimeouts(config),
  ],

  /** Always plans `running = true`. Computed values that an update cannot change stay known. */
  async plan({ prior, proposed }) {
    if (!proposed) return { planned: proposed };
    const given = proposed.address ?? null;
    const address = given === null ? (prior?.ip_address ?? unknown) : isUnknown(given) ? unknown : given;
    return { planned: { ...proposed, id: prior?.id ?? unknown, ip_address: address, running: true } };
  },

  create: ({ planned }, context) =>
    change(
      context,
      subject(planned),
      { verb: "create", fallback: timeouts.create, resource: planned, wantsBytes },
      null,
      async (engine) => {
        const spec = machineSpec(planned);
        await ensureImage(engine, spec.image, context);
        return { state: started(withMachine(planned, await createMachine(engine, spec))) };
      },
    ),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const machine = await readMachine(engine, String(state.cluster), String(state.id));
      if (machine === null) machineIsGone(context, String(state.id));
      return machine && withMachine(state, machine);
    }),

  async update({ planned, prior }, context): Promise<StateResponse> {
    const cluster = String(planned.cluster);
    const id = String(planned.id);
    return change(context, subject(planned), { verb: "update", fallback: timeouts.update, resource: planned }, prior, async (engine) => {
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
      await setDisks(engine, cluster, id, await must(), texts(planned.disk_ids));
      await startMachine(engine, cluster, id, await must());
      return { state: started(withMachine(planned, await toMachine(engine, await must()))) };
    });
  },

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", fallback: timeouts.delete, resource: prior }, prior, async (engine) => {
      await deleteMachine(engine, String(prior.cluster), String(prior.id));
      return { state: null };
    }),

  importRefused: "An apply adopts a machine left by an interrupted run. Containers that Terraform did not create cannot be managed.",
};
