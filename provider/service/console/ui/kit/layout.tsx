// The parts that pages are made of, with their loading, empty and error states.
import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { valueAt } from "../../../core/paths.js";
import type { Loaded } from "./api.js";
import { Link, type Path } from "./router.js";
import { Sign, type Tone } from "./signs.js";

interface WithChildren {
  readonly children?: ComponentChildren;
}

interface PageProps extends WithChildren {
  readonly title: string;
  readonly above?: readonly (readonly [name: string, to: Path])[];
  readonly beside?: ComponentChildren;
  readonly actions?: ComponentChildren;
}

let first = true;

export function Page({ title, above = [], beside, actions, children }: PageProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    document.title = `${title} · honest-paas`;
    // A screen reader announces the new page, and Tab continues in it.
    if (!first) heading.current?.focus();
    first = false;
  }, [title]);
  return (
    <>
      {above.length > 0 && (
        <nav class="crumbs" aria-label="Breadcrumb">
          {above.map(([name, to]) => (
            <Link key={name} to={to}>
              {name}
            </Link>
          ))}
        </nav>
      )}
      <div class="page-head">
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {beside}
        <div class="actions">{actions}</div>
      </div>
      {children}
    </>
  );
}

export const Card = ({ title, actions, children }: WithChildren & { readonly title: string; readonly actions?: ComponentChildren }) => (
  <section class="card">
    <div class="card-head">
      <h2>{title}</h2>
      <div class="actions">{actions}</div>
    </div>
    {children}
  </section>
);

export const Notice = ({ tone, children }: WithChildren & { readonly tone: Tone }) => (
  <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : "status"}>
    <Sign tone={tone} />
    <div>{children}</div>
  </div>
);

export const Failure = ({ of }: { readonly of: Error | undefined }) => (of ? <Notice tone="bad">{of.message}</Notice> : null);

export const Empty = ({ title, children }: WithChildren & { readonly title: string }) => (
  <div class="empty">
    <strong>{title}</strong>
    {children}
  </div>
);

/** Shows `children` once there is data. If a later load fails, the old data stays below the error. */
export function Show<Data>({ of, children }: { readonly of: Loaded<Data>; readonly children: (data: Data) => ComponentChildren }) {
  return (
    <>
      {of.error && (
        <Notice tone="bad">
          {of.error.message}{" "}
          <button type="button" class="link" onClick={of.reload}>
            Try again
          </button>
        </Notice>
      )}
      {of.data !== undefined
        ? children(of.data)
        : !of.error && (
            <p class="loading" role="status">
              <Sign tone="busy" /> Loading…
            </p>
          )}
    </>
  );
}

/** A box that scrolls, which a keyboard can reach. */
export const Scroll = ({ name, class: style = "", children }: WithChildren & { readonly name: string; readonly class?: string }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys scroll only what has the focus
  <section class={`scroll ${style}`} aria-label={name} tabIndex={0}>
    {children}
  </section>
);

export type Column<Row> = readonly [name: string, cell: (row: Row) => ComponentChildren, style?: "number" | "buttons"];

interface TableProps<Row> {
  readonly name: string;
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly empty: ComponentChildren;
}

/** An open dialog must stay with its row when other rows come and go. */
const keyOf = (row: unknown): string => ["id", "name"].map((key) => valueAt(row, [key])).join("");

export function Table<Row>({ name, rows, columns, empty }: TableProps<Row>) {
  if (rows.length === 0) return typeof empty === "string" ? <p class="empty">{empty}</p> : empty;
  return (
    <Scroll name={name}>
      <table>
        <thead>
          <tr>
            {columns.map(([title, , style]) => (
              <th key={title} scope="col" class={style}>
                <span class={style === "buttons" ? "unseen" : undefined}>{title}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, n) => (
            <tr key={keyOf(row) || n}>
              {columns.map(([title, cell, style]) => (
                <td key={title} class={style}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Scroll>
  );
}

export const Facts = ({ of }: { readonly of: readonly (readonly [name: string, value: ComponentChildren])[] }) => (
  <dl class="facts">
    {of.map(([name, value]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{value}</dd>
      </div>
    ))}
  </dl>
);

export const None = () => <span class="muted">–</span>;

export function Code({ name, text }: { readonly name: string; readonly text: string }) {
  const [copied, setCopied] = useState(false);
  return (
    <div class="code">
      <Scroll name={name}>
        <pre>{text}</pre>
      </Scroll>
      {navigator.clipboard && (
        <button
          type="button"
          class="small"
          onClick={() => navigator.clipboard.writeText(text).then(() => setCopied(true))}
          onBlur={() => setCopied(false)}
        >
          {copied ? "Copied" : "Copy"}
          <span class="unseen"> {name}</span>
        </button>
      )}
    </div>
  );
}

/** A bar of what is used against a limit. `adding` is drawn after `used`. */
export function Meter({ used, adding = 0, limit }: { readonly used: number; readonly adding?: number; readonly limit: number }) {
  const width = (value: number) => ({ width: `${Math.min(100, limit === 0 ? value * 100 : (100 * value) / limit)}%` });
  return (
    <span class={`meter ${used + adding > limit ? "over" : ""}`} aria-hidden="true">
      <span style={width(used)} />
      <span class="adding" style={width(adding)} />
    </span>
  );
}

export function Labelled({
  label,
  hint,
  children,
}: {
  readonly label: string;
  readonly hint?: string;
  readonly children: (id: string) => ComponentChildren;
}) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children(id)}
      {hint && <p class="hint">{hint}</p>}
    </div>
  );
}
