// The controls of the form, chosen by each field's schema.
import { useId, useState } from "preact/hooks";
import { valueAt, withValue } from "../../../core/paths.js";
import { words } from "../kit/format.js";
import { Badge } from "../kit/signs.js";
import type { Field } from "./types.js";

type Data = Readonly<Record<string, unknown>>;

interface ControlProps {
  readonly field: Field;
  readonly value: unknown;
  readonly set: (value: unknown) => void;
  /** For the element that takes the input. */
  readonly own: { readonly id: string; readonly "aria-describedby": string; readonly "aria-invalid": boolean; readonly disabled: boolean };
}

const effects = { NoSchedule: "NO_SCHEDULE", PreferNoSchedule: "PREFER_NO_SCHEDULE", NoExecute: "NO_EXECUTE" } as const;
type Taint = { readonly key: string; readonly value?: string; readonly effect: string };

const pairOf = (line: string): readonly [string, string] => [line.split("=")[0]?.trim() ?? "", line.split("=").slice(1).join("=").trim()];

interface Notation {
  readonly example: string;
  write(value: unknown): readonly string[];
  read(lines: readonly string[]): unknown;
}

/** Lists and maps are typed one entry a line, as kubectl writes them. */
const notations: Readonly<Record<string, Notation>> = {
  labels: {
    example: "team=payments",
    write: (value) => Object.entries(value ?? {}).map((pair) => pair.join("=")),
    read: (lines) => Object.fromEntries(lines.map(pairOf)),
  },
  taint: {
    example: "gpu=true:NoSchedule",
    write: (value) =>
      ((value ?? []) as readonly Taint[]).map(
        ({ key, value: own, effect }) =>
          `${key}${own ? `=${own}` : ""}:${Object.entries(effects).find(([, name]) => name === effect)?.[0]}`,
      ),
    read: (lines) =>
      lines.map((line) => {
        const [pair = "", effect = "NoSchedule"] = line.split(":");
        const [key, value] = pairOf(pair);
        return { key, value, effect: valueAt(effects, [effect.trim()]) ?? effect.trim() };
      }),
  },
  public_access_cidrs: { example: "203.0.113.0/24", write: (value) => (value ?? []) as readonly string[], read: (lines) => lines },
};

function Lines({ value, set, own, notation }: ControlProps & { readonly notation: Notation }) {
  // What was typed stays as it is, and only its meaning goes into the draft.
  const [typed, setTyped] = useState<string | null>(null);
  const onInput = ({ currentTarget }: Event): void => {
    const text = (currentTarget as HTMLTextAreaElement).value;
    setTyped(text);
    set(
      notation.read(
        text
          .split(/[\n,]/)
          .map((line) => line.trim())
          .filter(Boolean),
      ),
    );
  };
  return (
    <textarea
      {...own}
      rows={2}
      spellcheck={false}
      placeholder={notation.example}
      value={typed ?? notation.write(value).join("\n")}
      onInput={onInput}
    />
  );
}

function Checks({ field, value, set, own }: ControlProps) {
  const chosen = (value ?? []) as readonly unknown[];
  return (
    <div class="checks">
      {field.options?.map((option) => (
        <label key={option}>
          <input
            type="checkbox"
            disabled={own.disabled}
            checked={chosen.includes(option)}
            onChange={() => set(chosen.includes(option) ? chosen.filter((one) => one !== option) : [...chosen, option])}
          />
          {option}
        </label>
      ))}
    </div>
  );
}

const weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

function MaintenanceWindow({ value, set, own, field }: ControlProps) {
  const window = value as Data | null | undefined;
  const usual = { days: ["saturday", "sunday"], hour: 2, duration_hours: 4, timezone: Intl.DateTimeFormat().resolvedOptions().timeZone };
  const part = (key: string, label: string, numeric = false) => {
    const onInput = ({ currentTarget }: Event): void => {
      const text = (currentTarget as HTMLInputElement).value;
      set({ ...window, [key]: numeric && /^\d+$/.test(text) ? Number(text) : text });
    };
    const shown = { value: String(window?.[key] ?? ""), onInput };
    return (
      <label>
        {label} <input {...shown} inputMode={numeric ? "numeric" : "text"} />
      </label>
    );
  };
  return (
    <>
      <div class="checks">
        <label>
          <input type="checkbox" checked={Boolean(window)} onChange={() => set(window ? null : usual)} />
          Only at set times
        </label>
      </div>
      {window && (
        <>
          <Checks
            own={own}
            field={{ ...field, options: weekdays }}
            value={window.days ?? weekdays}
            set={(days) => set({ ...window, days })}
          />
          <div class="inline">
            {part("hour", "From hour", true)}
            {part("duration_hours", "For hours", true)}
            {part("timezone", "Time zone")}
          </div>
        </>
      )}
    </>
  );
}

const isGroup = ({ type, options, path }: Field): boolean =>
  (type === "array" && options !== undefined) || path.at(-1) === "maintenance_window";

function Control(props: ControlProps) {
  const { field, value, set, own } = props;
  const key = String(field.path.at(-1));
  const notation = notations[key];
  if (notation) return <Lines {...props} notation={notation} />;
  if (isGroup(field)) return field.options ? <Checks {...props} /> : <MaintenanceWindow {...props} />;
  if (field.type === "boolean") return <input {...own} type="checkbox" checked={value === true} onChange={() => set(value !== true)} />;
  const read = ({ currentTarget }: Event): void => {
    const text = (currentTarget as HTMLInputElement).value;
    set(text === "" ? (field.nullable ? null : "") : field.type === "integer" ? Number(text) : text);
  };
  const shown = String(value ?? "");
  if (key === "configuration_values") return <textarea {...own} rows={3} spellcheck={false} value={shown} onInput={read} />;
  if (field.type === "integer" && !field.options)
    return <input {...own} type="number" min={field.minimum} max={field.maximum} value={shown} onInput={read} />;
  if (!field.options) return <input {...own} value={shown} spellcheck={false} onInput={read} />;
  // The current value may be one that the operator chose, and tenants cannot.
  const options = new Set([...(field.nullable ? [""] : []), ...field.options.map(String), shown]);
  return (
    <select {...own} value={shown} onChange={read}>
      {[...options].map((option) => (
        <option key={option} value={option}>
          {option || (field.nullable ? "None" : "Default")}
        </option>
      ))}
    </select>
  );
}

export const Effect = ({ of }: { readonly of: Field["change"] }) => (
  <Badge tone={of === "roll" ? "replace" : of === "replace" ? "delete" : "update"}>{of === "roll" ? "Rolling update" : words(of)}</Badge>
);

interface FieldsProps {
  readonly fields: readonly Field[];
  /** The values without any edit. */
  readonly base: Data;
  readonly edits: Data;
  readonly exists: boolean;
  readonly problems?: readonly { readonly path: readonly string[]; readonly message: string }[] | undefined;
  readonly onChange: (edits: Data) => void;
}

function OneField({ field, base, edits, exists, problems = [], onChange }: Omit<FieldsProps, "fields"> & { readonly field: Field }) {
  const id = useId();
  const { path, label, description, change } = field;
  const before = valueAt(base, path);
  const edited = valueAt(edits, path);
  const set = (value: unknown): void => {
    const same = exists && JSON.stringify(value) === JSON.stringify(before ?? null);
    onChange(withValue(edits, path, same || (value === "" && field.options) ? undefined : value));
  };
  const problem = problems.find((one) => path.every((key, n) => one.path[n] === key));
  // Zones can still be added.
  const disabled = exists && change === "replace" && field.type !== "array";
  const own = { id, disabled, "aria-describedby": `${id}-about`, "aria-invalid": problem !== undefined };
  const control = <Control field={field} value={edited === undefined ? before : edited} set={set} own={own} />;
  const about = (
    <div id={`${id}-about`} class="about">
      <Effect of={change} />
      <p class={problem ? "hint problem" : "hint"}>{problem?.message ?? description}</p>
    </div>
  );
  const style = `field ${exists && edited !== undefined ? "edited" : ""}`;
  return isGroup(field) ? (
    <fieldset class={style} aria-describedby={`${id}-about`}>
      <legend>{label}</legend>
      {control}
      {about}
    </fieldset>
  ) : (
    <div class={style}>
      <label for={id}>{label}</label>
      {control}
      {about}
    </div>
  );
}

export const Fields = ({ fields, ...shared }: FieldsProps) => (
  <div class="fields">
    {fields.map((field) => (
      <OneField key={field.path.join(".")} field={field} {...shared} />
    ))}
  </div>
);
