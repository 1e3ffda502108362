// What a test needs to give a plugin something to plan, and nothing to remember.
import type { Journal } from "../../../../provider/terraform/shim/journal.js";

const of = { description: "As the vendor says." };
/** A type of a vendor as small as one can be: an argument of each way to change. */
export const toy = {
  version: 0,
  ...of,
  attributes: {
    id: { type: "string", computed: true, ...of },
    name: { type: "string", required: true, ...of },
    size: { type: "number", optional: true, ...of },
    net: { type: "string", optional: true, change: "replace", ...of },
  },
} as const;

const quiet = () => undefined;
/** What a run begins is forgotten with it. */
export function forgetfulJournal(): Journal {
  let next = 1;
  return { path: "journal", open: new Map(), begin: () => next++, end: quiet, forget: quiet, close: quiet };
}
