// The client of /api/v1. Its types come from the routes' definitions, so a page that disagrees with a route does not compile.
import type { Static, TSchema } from "@sinclair/typebox";
import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { ParamsOf } from "../../../api/route.js";
import type { routes } from "../../../api/routes.js";
import type { ErrorBody } from "../../../api/schemas.js";

type Routes = { [One in (typeof routes)[number] as string extends One["path"] ? never : `${One["method"]} ${One["path"]}`]: One };
export type Key = keyof Routes;
export type AnswerOf<K extends Key> = Static<Routes[K]["answer"]>;

type Given<Schema> = [NonNullable<Schema>] extends [never]
  ? never
  : NonNullable<Schema> extends TSchema
    ? Static<NonNullable<Schema>>
    : never;
export type BodyOf<K extends Key> = Given<Routes[K]["body"]>;
type Input<K extends Key> = ParamsOf<Routes[K]["path"]> & {
  readonly query?: { [Name in keyof Given<Routes[K]["query"]>]: Given<Routes[K]["query"]>[Name] | undefined };
  readonly body?: BodyOf<K>;
};

export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly body: Omit<Static<typeof ErrorBody>, "request_id">,
  ) {
    super(body.message);
  }
}

/** Fired on `window` when the session has ended. */
export const signedOutEvent = "honest-paas-signed-out";

export function urlOf<K extends Key>(key: K, input: Input<K>): string {
  const path = key.replace(/^\w+ /, "").replace(/\{(\w+)\}/g, (_all, name: string) => encodeURIComponent(String(Reflect.get(input, name))));
  const query = Object.entries(input.query ?? {}).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
  return `/api/v1${path}${query.length > 0 ? `?${new URLSearchParams(query)}` : ""}`;
}

export async function call<K extends Key>(key: K, input: Input<K>): Promise<AnswerOf<K>> {
  const sent = input.body === undefined ? {} : { body: JSON.stringify(input.body), headers: { "content-type": "application/json" } };
  const response = await fetch(urlOf(key, input), { method: key.replace(/ .*/, ""), ...sent }).catch(() => null);
  const answer = await response?.json().catch(() => null);
  if (response?.ok && answer) return answer;
  if (response?.status === 401) dispatchEvent(new Event(signedOutEvent));
  throw new ApiError(response?.status ?? 0, answer?.code ? answer : { code: "unreachable", message: "The service cannot be reached." });
}

export interface Loaded<Data> {
  /** Stays while a newer answer loads or fails. */
  readonly data: Data | undefined;
  readonly error: ApiError | undefined;
  /** Whether `data` and `error` are for the current input. */
  readonly current: boolean;
  reload(): void;
}

export interface LoadOptions {
  /** Load again after this many milliseconds, while the tab is visible. */
  readonly every?: number | false;
  /** Wait for the input to rest this long. */
  readonly debounce?: number;
  /** Load again whenever this changes. */
  readonly after?: number;
}

/** Loads again whenever `name` changes, and while the service is away or busy. null loads nothing. */
export function useLoad<Data>(
  name: string | null,
  load: () => Promise<Data>,
  { every, debounce = 0, after }: LoadOptions = {},
): Loaded<Data> {
  const [state, setState] = useState<{ name?: string; data?: Data; error?: ApiError }>({});
  const [round, setRound] = useState(0);
  const reload = useCallback(() => setRound((n) => n + 1), []);
  const latest = useRef(load);
  latest.current = load;
  useEffect(() => {
    if (name === null) return;
    let wanted = true;
    const timer = setTimeout(
      () =>
        latest.current().then(
          (data) => wanted && setState({ name, data }),
          (error: ApiError) => wanted && setState((old) => ({ ...old, name, error })),
        ),
      debounce,
    );
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [name, round, debounce, after]);
  // The pause starts with each answer, so a slow one is never abandoned.
  useEffect(() => {
    const pause = state.error && [0, 429, 503].includes(state.error.status) ? 3_000 : every;
    if (!pause || state.name === undefined) return;
    const timer = setInterval(() => {
      if (document.hidden) return;
      clearInterval(timer);
      reload();
    }, pause);
    return () => clearInterval(timer);
  }, [every, state, reload]);
  return { data: state.data, error: state.error, current: state.name === name, reload };
}

export const useApi = <K extends Key>(key: K, input: Input<K> | null, options?: LoadOptions): Loaded<AnswerOf<K>> =>
  useLoad(input && JSON.stringify([key, input]), () => call(key, input as Input<K>), options);

export interface Action {
  readonly busy: boolean;
  readonly error: ApiError | undefined;
  run(work: () => Promise<unknown>): void;
}

/** One request at a time, so that a double click sends it once. */
export function useAction(): Action {
  const [state, setState] = useState<{ busy: boolean; error?: ApiError }>({ busy: false });
  const running = useRef(false);
  const run = (work: () => Promise<unknown>): void => {
    if (running.current) return;
    running.current = true;
    setState((old) => ({ ...old, busy: true }));
    work()
      .then(
        () => setState({ busy: false }),
        (error: ApiError) => setState({ busy: false, error }),
      )
      .finally(() => {
        running.current = false;
      });
  };
  return { busy: state.busy, error: state.error, run };
}
