// The live progress of a cluster's runs.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { urlOf, useApi } from "../kit/api.js";
import { timeOfDay, words } from "../kit/format.js";
import { Card } from "../kit/layout.js";
import { Badge, Sign, type Tone } from "../kit/signs.js";
import type { At } from "./types.js";

interface Line {
  readonly id: string;
  readonly at: string;
  readonly kind: string;
  readonly message: string;
}

export interface Stream {
  readonly lines: readonly Line[];
  /** Rises whenever a status changes. */
  readonly changes: number;
  readonly deleted: boolean;
}

/** The server starts at the latest run, so a reload shows it whole. The browser resumes a broken stream from its last id. */
export function useStream({ project, cluster }: At): Stream {
  const [stream, setStream] = useState<Stream>({ lines: [], changes: 0, deleted: false });
  useEffect(() => {
    let source: EventSource | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const open = (): void => {
      const own = new EventSource(urlOf("GET /projects/{project}/clusters/{cluster}/events", { project, cluster }));
      source = own;
      own.addEventListener("line", ({ data, lastEventId: id }) =>
        setStream((old) =>
          Number(id) > Number(old.lines.at(-1)?.id ?? 0)
            ? { ...old, lines: [...old.lines.slice(-1_999), { ...JSON.parse(data), id }] }
            : old,
        ),
      );
      own.addEventListener("status", () => setStream((old) => ({ ...old, changes: old.changes + 1 })));
      own.addEventListener("deleted", () => {
        own.close();
        setStream((old) => ({ ...old, deleted: true }));
      });
      // After an answer other than 200 the browser gives up.
      own.addEventListener("error", () => {
        if (own.readyState === EventSource.CLOSED) timer = setTimeout(visible, 5_000);
      });
    };
    // A browser has six connections to a server, which hidden tabs must not use up.
    const visible = (): void => {
      clearTimeout(timer);
      source?.close();
      if (!document.hidden) open();
    };
    visible();
    document.addEventListener("visibilitychange", visible);
    return () => {
      document.removeEventListener("visibilitychange", visible);
      clearTimeout(timer);
      source?.close();
    };
  }, [project, cluster]);
  return stream;
}

const tones: Readonly<Record<string, Tone>> = { succeeded: "good", failed: "bad", interrupted: "warn" };

export function Progress({ at, stream: { lines, changes }, busy }: { readonly at: At; readonly stream: Stream; readonly busy: boolean }) {
  const waiting = useApi("GET /projects/{project}/clusters/{cluster}/waiting", at, { every: busy && 2_000, after: changes });
  const log = useRef<HTMLDivElement>(null);
  const following = useRef(true);
  useLayoutEffect(() => {
    if (following.current) log.current?.scrollTo(0, log.current.scrollHeight);
  });
  const onScroll = ({ currentTarget }: Event): void => {
    const { scrollTop, scrollHeight, clientHeight } = currentTarget as HTMLElement;
    following.current = scrollTop + clientHeight > scrollHeight - 20;
  };
  return (
    <Card title="Progress" actions={busy ? <Badge tone="busy">Live</Badge> : null}>
      <ul class="plain">
        {waiting.data?.items.map(({ kind, name, reason }) => (
          <li key={kind + name}>
            <strong>
              {words(kind)} {name}:
            </strong>{" "}
            <span class="muted">{reason}</span>
          </li>
        ))}
      </ul>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys scroll only what has the focus */}
      <div class="log" role="log" aria-label="Progress of the latest run" tabIndex={0} ref={log} onScroll={onScroll}>
        {lines.length === 0 && <p class="muted">No run has started yet.</p>}
        {lines.map(({ id, at: time, kind, message }) => (
          <p key={id} class={kind}>
            <time dateTime={time}>{timeOfDay(time)}</time>
            <span>
              {tones[kind] && <Sign tone={tones[kind]} />} {message}
            </span>
          </p>
        ))}
      </div>
    </Card>
  );
}
