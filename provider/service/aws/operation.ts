// The shape of an EKS operation's handler.

import type { Json } from "../../base/json.js";
import type { Change } from "../clusters/change.js";
import type { Scope } from "../clusters/scope.js";
import type { Service } from "../clusters/service.js";
import type { Action } from "../core/permissions.js";
import type { FieldTable } from "./fields.js";
import type { Inputs } from "./gen/eks.js";
import type { Pager } from "./paging.js";

export interface Context extends Pick<Service, "region" | "webhook"> {
  readonly pager: Pager;
}

export type Operation<Input> =
  | { readonly read: (input: Input, scope: Scope, context: Context) => Promise<Json> }
  | {
      readonly action: Action;
      readonly fields?: FieldTable;
      readonly change: (input: Input, change: Change, context: Context) => Promise<Json>;
    }
  /** Why the operation does not exist here. */
  | { readonly unsupported: string };

export type Operations<Names extends keyof Inputs> = { readonly [Name in Names]: Operation<Inputs[Name]> };
