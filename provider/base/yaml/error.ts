import { UserError } from "../user-error.js";

/** The message is a clause without a full stop. It has the position but never the text, which may be a secret. */
export class InvalidDocument extends UserError {}
