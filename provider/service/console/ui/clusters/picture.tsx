// The picture of a cluster's blocks. It is one stop for the Tab key, and the arrow keys move inside it.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Table } from "../kit/layout.js";
import { Badge, SignPath, type Tone } from "../kit/signs.js";
import { layOut, type Tile } from "./picture-layout.js";
import type { Block, Blocks } from "./types.js";

const looks: Readonly<Record<Block["state"] | NonNullable<Block["action"]>, readonly [Tone, string]>> = {
  ready: ["good", "Ready"],
  "not-ready": ["bad", "Not ready"],
  present: ["present", "Exists"],
  absent: ["idle", "Not created"],
  create: ["create", "Create"],
  update: ["update", "Change in place"],
  replace: ["replace", "Replace"],
  delete: ["delete", "Delete"],
};
const lookOf = ({ action, state }: Block) => looks[action ?? state];

function titleOf({ kind, id, group, zone }: Block): string {
  if (kind === "machine") return group === null ? `Control plane ${id.split("/")[1]}` : `Worker ${zone}-${id.split("/").at(-2)}`;
  return { network: "Network", balancer: "Load balancer", disk: "etcd disk", "hosted-member": `Member ${id.at(-1)}` }[kind];
}

const fullTitleOf = (block: Block): string => (block.group === null ? titleOf(block) : `${titleOf(block)} of ${block.group}`);

/** The tooltip and the accessible name. It starts with the visible text. */
const spokenOf = (block: Block): string =>
  `${[titleOf(block), block.detail, block.group, block.zone && `zone ${block.zone}`].filter(Boolean).join(", ")}: ${lookOf(block)[1]}`;

/** SVG does not clip text, so it is cut at an average width of letters. */
const fitted = (text: string, pixels: number): string =>
  text.length * 6.2 > pixels ? `${text.slice(0, Math.floor(pixels / 6.2) - 1)}…` : text;

function TileFace({ block, width, height }: Tile) {
  const title = titleOf(block);
  const room = width - 30;
  return (
    <>
      <rect width={width} height={height} rx={6} />
      <g transform={`translate(${width < 30 ? 5 : 6} ${(Math.min(height, 32) - 16) / 2})`}>
        <SignPath tone={lookOf(block)[0]} />
      </g>
      {width > 30 && height > 30 && (
        <>
          <text x={26} y={20} class="title">
            {fitted(room < 100 ? title.replace("Control plane", "CP").replace(/^(Worker|Member) /, "") : title, room)}
          </text>
          <text x={26} y={36}>
            {fitted(block.detail, room)}
          </text>
        </>
      )}
      {width > 30 && height <= 30 && (
        <text x={26} y={16}>
          {fitted(room < 100 ? block.detail : `${title} ${block.detail}`, room)}
        </text>
      )}
    </>
  );
}

function Details({ block }: { readonly block: Block }) {
  const [tone, state] = lookOf(block);
  const facts = [block.name, block.detail, block.version && `Kubernetes ${block.version}`, block.zone && `zone ${block.zone}`];
  return (
    <>
      <p>
        <strong>{fullTitleOf(block)}</strong> <Badge tone={tone}>{state}</Badge>{" "}
        <span class="muted">{facts.filter(Boolean).join(" · ")}</span>
      </p>
      <Table
        name="Objects of the block"
        rows={block.objects}
        empty={null}
        columns={[
          ["Object", ({ name }) => name],
          ["Terraform type", ({ type }) => <code>{type}</code>],
          ["ID", ({ id }) => <code class="wraps">{id}</code>],
        ]}
      />
    </>
  );
}

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export function Picture({ of }: { readonly of: Blocks }) {
  const box = useRef<HTMLDivElement>(null);
  const [available, setAvailable] = useState(0);
  const [chosen, choose] = useState<string | null>(null);
  useLayoutEffect(() => {
    const measure = (): void => setAvailable(box.current?.clientWidth ?? 0);
    const observer = new ResizeObserver(measure);
    if (box.current) observer.observe(box.current);
    measure();
    return () => observer.disconnect();
  }, []);
  const { width, height, frames, labels, tiles, wires } = layOut(of, available);
  const index = tiles.findIndex(({ block }) => block.id === chosen);
  const selected = tiles[index]?.block;
  const move = (event: KeyboardEvent): void => {
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    box.current?.querySelectorAll<SVGElement>(".tile")[(index + step + tiles.length) % tiles.length]?.focus();
  };
  return (
    <>
      <div class="picture" ref={box} role="listbox" aria-label="Blocks of the cluster" onKeyDown={move}>
        <svg width={width} height={height} role="none">
          {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in this group takes the focus */}
          <g aria-hidden="true">
            {frames.map(({ kind, ...frame }) => (
              <rect key={`${kind}${frame.x}`} {...frame} rx={kind === "zone" ? 8 : 10} class={`frame ${kind}`} />
            ))}
            <path class="wire" d={wires.join("")} />
            {labels.map(({ text, kind, x, y }) => (
              <text key={`${x} ${y}`} x={x} y={y} class={`label ${kind}`}>
                {text}
              </text>
            ))}
          </g>
          {tiles.map((tile, n) => (
            <g
              key={tile.block.id}
              class={`tile ${tile.block.kind} ${lookOf(tile.block)[0]}`}
              transform={`translate(${tile.x} ${tile.y})`}
              role="option"
              aria-selected={n === index}
              tabindex={n === Math.max(0, index) ? 0 : -1}
              onFocus={() => choose(tile.block.id)}
            >
              <title>{spokenOf(tile.block)}</title>
              <TileFace {...tile} />
            </g>
          ))}
        </svg>
      </div>
      <p class="legend">
        {Object.values(looks)
          .filter((look) => of.blocks.some((block) => lookOf(block) === look))
          .map(([tone, word]) => (
            <Badge key={word} tone={tone}>
              {word}
            </Badge>
          ))}
        <span class="muted">Select a block for its details.</span>
      </p>
      <div class="details" aria-live="polite">
        {selected && <Details block={selected} />}
      </div>
    </>
  );
}
