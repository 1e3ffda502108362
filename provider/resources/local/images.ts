// honest_local_images: container images that every machine of a local cluster has without pulling them.
import { imageReference } from "../../../constructs/spec/component-images.js";
import type { Engine } from "../../clouds/local/engine.js";
import { dropStoredImage, loadImages, type StoredImage, storedImages } from "../../clouds/local/image-store.js";
import { machinesOf } from "../../clouds/local/machine-find.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { Context, Resource, StateResponse } from "../../terraform/framework/resource.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { nameAttribute } from "./formats.js";
import { change, read } from "./session.js";

const attributes = {
  cluster: nameAttribute("Cluster name. Use one such resource for each cluster."),
  images: {
    type: { list: "string" },
    required: true,
    format: {
      allowed: 'a lowercase name with an optional tag and no digest, such as "docker.io/library/nginx:1.29"',
      accepts: (image) => /^[a-z0-9][a-z0-9._:/-]*:\w[\w.-]{0,127}$/.test(imageReference(image)),
    },
    description:
      'Image references with a tag, or names of components, such as "metrics-server". Each comes from the Docker Engine if that has it, otherwise from its registry; a component is built from source if the registry cannot be reached. A tag is read once. Removing an image leaves it on existing machines.',
  },
} as const satisfies Attributes;

type Images = Values<typeof attributes>;
const decode = decoder(attributes);

const schema: Schema<typeof attributes> = {
  version: 0,
  description:
    "Container images that are loaded into every machine of a local cluster, present and future. Local machines have no internet access by default, so they cannot pull images themselves.",
  attributes,
};

const subject = (value: Images): string => `Images of cluster "${value.cluster}"`;

async function sync(
  engine: Engine,
  cluster: string,
  wanted: readonly string[],
  loaded: readonly string[],
  context: Context,
): Promise<void> {
  const references = new Set(wanted.map(imageReference));
  const kept: StoredImage[] = [];
  for (const image of await storedImages(engine, cluster)) {
    if (image.complete && references.has(image.reference)) kept.push(image);
    else await dropStoredImage(engine, image);
  }
  // What the state does not list may be stored by an interrupted apply, and still be missing on a machine.
  const fresh = kept.filter((image) => !loaded.map(imageReference).includes(image.reference));
  for (const reference of references) {
    if (kept.some((image) => image.reference === reference)) continue;
    context.log("info", `loading the image ${reference}`);
    const { fetchAndStore } = await import("./image-source.js");
    fresh.push(await fetchAndStore(engine, cluster, reference, context));
  }
  // A machine that is created after this list copies the stored images itself.
  if (fresh.length > 0) for (const machine of await machinesOf(engine, cluster)) await loadImages(engine, machine.container, fresh);
}

const write = (verb: "create" | "update", planned: Images, prior: Images | null, context: Context): Promise<StateResponse<Images>> =>
  // A component's source build takes minutes.
  change(context, subject(planned), { verb, timeout: "60m" }, prior, async (engine) => {
    await sync(engine, decode(planned).cluster, decode(planned).images, prior ? decode(prior).images : [], context);
    return { state: planned };
  });

export const honestLocalImages: Resource = defineResource({
  name: "honest_local_images",
  schema,

  create: ({ planned }, context) => write("create", planned, null, context),
  update: ({ planned, prior }, context) => write("update", planned, prior, context),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const stored = (await storedImages(engine, decode(state).cluster)).filter((image) => image.complete).map((image) => image.reference);
      return { ...state, images: decode(state).images.filter((image) => stored.includes(imageReference(image))) };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: "5m" }, prior, async (engine) => {
      await sync(engine, decode(prior).cluster, [], [], context);
      return { state: null };
    }),

  importRefused: "Declare the resource and apply: it reuses the images that are already stored.",
});
