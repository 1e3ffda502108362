// The node groups and addons of the form.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { valueAt } from "../../../core/paths.js";
import { Card } from "../kit/layout.js";
import { Status } from "../kit/signs.js";
import { Fields } from "./fields.js";
import type { Choices, Cluster, Draft, Field } from "./types.js";

type Data = Readonly<Record<string, unknown>>;
type Edits = Readonly<Record<string, Data | null>>;

interface ListProps {
  readonly noun: string;
  readonly existing: readonly { readonly name: string; readonly status: string; readonly spec: Data }[];
  readonly edits: Edits;
  readonly fieldsOf: (name: string) => readonly Field[];
  /** How many fields are shown without unfolding. */
  readonly first: number;
  readonly defaults: Data;
  readonly onChange: (edits: Edits) => void;
}

function PartList({ noun, existing, edits, fieldsOf, first, defaults, onChange }: ListProps) {
  const names = [...new Set([...existing.map(({ name }) => name), ...Object.keys(edits)])];
  return names.map((name) => {
    const old = existing.find((one) => one.name === name);
    const own = valueAt(edits, [name]) as Data | null | undefined;
    const without = Object.fromEntries(Object.entries(edits).filter(([other]) => other !== name));
    const shared = {
      base: old?.spec ?? defaults,
      edits: own ?? {},
      exists: old !== undefined,
      onChange: (next: Data) => onChange(old && Object.keys(next).length === 0 ? without : { ...edits, [name]: next }),
    };
    const fields = fieldsOf(name);
    return (
      <section key={name} class="part" aria-label={`${noun} ${name}`}>
        <div class="card-head">
          <h3>{name}</h3>
          {own === null ? <Status of="delete" /> : old ? old.status !== "ACTIVE" && <Status of={old.status} /> : <Status of="create" />}
          <div class="actions">
            <button type="button" class="small" onClick={() => onChange(old && own !== null ? { ...edits, [name]: null } : without)}>
              {own === null ? "Keep" : "Remove"}
              <span class="unseen"> {name}</span>
            </button>
          </div>
        </div>
        {own !== null && <Fields fields={fields.slice(0, first)} {...shared} />}
        {own !== null && fields.length > first && (
          <details>
            <summary>More settings of {name}</summary>
            <Fields fields={fields.slice(first)} {...shared} />
          </details>
        )}
      </section>
    );
  });
}

const Adder = ({ label, add, children }: { readonly label: string; readonly add: () => void; readonly children: ComponentChildren }) => (
  <div class="inline adder">
    {children}
    <button type="button" onClick={add}>
      {label}
    </button>
  </div>
);

interface Props {
  readonly choices: Choices;
  readonly cluster: Cluster | null;
  readonly draft: Draft;
  readonly onChange: (draft: Draft) => void;
}

const optionsOf = (fields: readonly Field[], key: string) => fields.find(({ path }) => path[0] === key)?.options?.map(String);

export function newGroup({ node_group: fields }: Choices): Data {
  const [type] = optionsOf(fields, "instance_type") ?? [];
  return { scaling_config: { desired_size: 2, min_size: 0, max_size: 3 }, ...(type ? { instance_type: type } : {}) };
}

export function GroupsForm({ choices, cluster, draft, onChange }: Props) {
  const [name, setName] = useState("");
  const existing = cluster?.node_groups ?? [];
  const edits = draft.node_groups ?? {};
  const set = (next: Edits): void => onChange({ ...draft, node_groups: next });
  const taken = [...existing.map((one) => one.name), ...Object.keys(edits)];
  const add = (): void => {
    const wanted = name.trim() || "workers";
    let free = wanted;
    for (let n = 2; taken.includes(free); n += 1) free = `${wanted}-${n}`;
    set({ ...edits, [free]: newGroup(choices) });
    setName("");
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    add();
  };
  const defaults = { zones: optionsOf(choices.node_group, "zones") };
  return (
    <Card title="Node groups">
      <PartList
        noun="Node group"
        existing={existing}
        edits={edits}
        fieldsOf={() => choices.node_group}
        first={4}
        defaults={defaults}
        onChange={set}
      />
      <Adder label="Add node group" add={add}>
        <input
          aria-label="Name of a new node group"
          placeholder="Name"
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </Adder>
    </Card>
  );
}

export function AddonsForm({ choices, cluster, draft, onChange }: Props) {
  const [picked, pick] = useState("");
  const existing = cluster?.addons ?? [];
  const edits = draft.addons ?? {};
  const set = (next: Edits): void => onChange({ ...draft, addons: next });
  const others = choices.addons.filter(({ name }) => !Object.hasOwn(edits, name) && !existing.some((one) => one.name === name));
  const next = others.find(({ name }) => name === picked) ?? others[0];
  const fieldsOf = (name: string): readonly Field[] => {
    const options = choices.addons.find((one) => one.name === name)?.versions ?? [];
    return choices.addon.map((field) => (field.path[0] === "addon_version" ? { ...field, options } : field));
  };
  return (
    <Card title="Addons">
      <PartList noun="Addon" existing={existing} edits={edits} fieldsOf={fieldsOf} first={2} defaults={{}} onChange={set} />
      {next && (
        <Adder label="Add addon" add={() => set({ ...edits, [next.name]: { addon_version: next.default_version } })}>
          <select aria-label="Addon to add" value={next.name} onChange={(event) => pick(event.currentTarget.value)}>
            {others.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Adder>
      )}
    </Card>
  );
}
