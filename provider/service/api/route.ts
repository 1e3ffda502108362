// A route of /api/v1 is one definition. Validation, authorization, errors, the OpenAPI document and the console's types follow from it.
import { type Static, type TObject, type TSchema, Type } from "@sinclair/typebox";
import type { Limits } from "../clusters/limits.js";
import type { Service } from "../clusters/service.js";
import type { Action, WideAction } from "../core/permissions.js";
import type { FindKey } from "../tenancy/keys.js";

export type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

export interface Exchange {
  readonly service: Service;
  readonly limits: Limits;
  readonly findKey: FindKey;
  /** The value of the session cookie. */
  readonly cookie: string | undefined;
  readonly requestId: string;
  /** The route's id. */
  readonly operation: string;
  readonly method: Method;
  readonly header: (name: string) => string | undefined;
  /** Headers of the answer, such as Set-Cookie. */
  readonly responseHeaders: Headers;
  /** Aborted when the client has gone or the process stops. */
  readonly signal: AbortSignal;
}

/** Who may call a route. */
export interface Access<Who> {
  readonly action: Action | WideAction;
  /** Authenticates, authorizes and counts the request, or throws a Refusal. `params` are storable text, but not yet validated. */
  admit(exchange: Exchange, params: Readonly<Record<string, string>>): Promise<Who>;
  /** The answer's JSON, without what `who` may not see. @default all of it */
  serialize?(who: Who, answer: unknown): string;
}

type NamesIn<Path> = Path extends `${string}{${infer Name}}${infer Rest}` ? Name | NamesIn<Rest> : never;
export type ParamsOf<Path> = { readonly [Name in NamesIn<Path>]: string };

/** Answers may be read-only, and an undefined field is left out. */
export type Answer<T> = T extends Response | string | number | boolean | null | undefined
  ? T
  : T extends readonly (infer Item)[]
    ? readonly Answer<Item>[]
    : T extends object
      ? { readonly [Key in keyof T]: Answer<T[Key]> | (undefined extends T[Key] ? undefined : never) }
      : T;

type Given<Schema> = Schema extends TSchema ? Static<Schema> : undefined;

export interface Route<
  Verb extends Method = Method,
  Path extends string = string,
  Who = unknown,
  Query extends TObject | undefined = TObject | undefined,
  Body extends TSchema | undefined = TSchema | undefined,
  Result extends TSchema = TSchema,
> {
  /** Names it in OpenAPI, the audit log and the metrics: "ListClusters". */
  readonly id: string;
  readonly method: Verb;
  /** Below /api/v1: "/projects/{project}/clusters". */
  readonly path: Path;
  readonly tag: string;
  readonly summary: string;
  readonly access: Access<Who>;
  /** Schemas of path parameters. One without a schema is any text of up to 512 characters. */
  readonly params?: Readonly<Record<string, TSchema>>;
  readonly query?: Query;
  readonly body?: Body;
  readonly answer: Result;
  /** @default 200 */
  readonly status?: 200 | 201 | 202;
  // The schemas decide the types. Inferring them from the handler as well exceeds the compiler's depth limit.
  handle(
    request: NoInfer<
      Exchange & { readonly who: Who; readonly params: ParamsOf<Path>; readonly query: Given<Query>; readonly body: Given<Body> }
    >,
  ): Promise<NoInfer<Answer<Static<Result>>>>;
}

export const route = <
  Verb extends Method,
  Path extends string,
  Who,
  Result extends TSchema,
  Query extends TObject | undefined = undefined,
  Body extends TSchema | undefined = undefined,
>(
  definition: Route<Verb, Path, Who, Query, Body, Result>,
): Route<Verb, Path, Who, Query, Body, Result> => definition;

/** A route as the frame sees it. */
export type AnyRoute = Omit<Route, "handle"> & { handle(request: never): Promise<unknown> };

/** The answer of a route that returns a Response of its own: a file or a stream. The frame sets the Content-Type. */
export const raw = (mediaType: string, description: string) =>
  Type.Unsafe<Response>({ type: "string", description, contentMediaType: mediaType });

export const pathParams = ({ path, params = {} }: AnyRoute): Readonly<Record<string, TSchema>> =>
  Object.fromEntries(
    [...path.matchAll(/\{(\w+)\}/g)].map(([, name = ""]) => [name, params[name] ?? Type.String({ minLength: 1, maxLength: 512 })]),
  );
