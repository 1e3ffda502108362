// Places a cluster's blocks: the network is the frame, zones are columns, the control plane and each node group are rows.
import type { Block, Blocks } from "./types.js";

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Tile extends Box {
  readonly block: Block;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly frames: readonly (Box & { readonly kind: "network" | "hosted" | "zone" })[];
  readonly labels: readonly { readonly x: number; readonly y: number; readonly text: string; readonly kind: "zone" | "row" }[];
  /** In reading order. */
  readonly tiles: readonly Tile[];
  /** Paths from the load balancer to the control plane. */
  readonly wires: readonly string[];
}

const pad = 12;
const gap = 8;
const tileHeight = 46;
const diskHeight = 24;
const square = 26;
const leastTile = 80;
const mostTile = 190;

/** Tiles side by side where they fit, and small squares where there are many. Returns the height that they take. */
function fill(
  tiles: Tile[],
  blocks: readonly Block[],
  area: Omit<Box, "height">,
  small: boolean,
  below: (block: Block) => Block | undefined,
): number {
  const wanted = small ? square : blocks[0]?.kind === "hosted-member" ? leastTile : 136;
  const across = Math.max(1, Math.floor((area.width + gap) / (wanted + gap)));
  const width = small ? square : Math.min(mostTile, (area.width + gap) / Math.min(across, blocks.length) - gap);
  const height = small ? square : tileHeight;
  const step = height + gap + (blocks.some(below) ? diskHeight + 3 : 0);
  const left = area.x + (area.width - Math.min(across, blocks.length) * (width + gap) + gap) / 2;
  for (const [n, block] of blocks.entries()) {
    const at = { x: left + (n % across) * (width + gap), y: area.y + Math.floor(n / across) * step, width };
    const disk = below(block);
    tiles.push({ ...at, height, block }, ...(disk ? [{ ...at, y: at.y + height + 3, height: diskHeight, block: disk }] : []));
  }
  return Math.ceil(blocks.length / across) * step;
}

export function layOut({ zones, blocks }: Blocks, available: number): Layout {
  const columns = Math.max(1, zones.length);
  const width = Math.max(available, 2 * pad + columns * (leastTile + 3 * gap) - gap, 300);
  const column = (width - 2 * pad + gap) / columns - gap;
  const tiles: Tile[] = [];
  const frames: Layout["frames"][number][] = [];
  const labels: Layout["labels"][number][] = [];
  const ofKind = (kind: Block["kind"]): readonly Block[] => blocks.filter((block) => block.kind === kind);
  const diskOf = ({ id }: Block): Block | undefined =>
    blocks.find((block) => block.kind === "disk" && block.id === id.replace(/machine$/, "disk"));
  let y = 1;

  const members = ofKind("hosted-member");
  if (members.length > 0) {
    labels.push({ x: pad, y: y + 21, text: "Hosted control plane", kind: "row" });
    const height = 36 + fill(tiles, members, { x: pad, y: y + 32, width: width - 2 * pad }, false, () => undefined);
    frames.push({ kind: "hosted", x: 1, y, width: width - 2, height });
    y += height + 18;
  }

  const top = y;
  // In a narrow picture the load balancer goes below the network's label.
  const balancerTop = top + (width < 640 ? 42 : pad);
  for (const block of ofKind("network")) tiles.push({ block, x: pad, y: top + 10, width: 200, height: diskHeight });
  for (const block of ofKind("balancer"))
    tiles.push({ block, x: (width - mostTile) / 2, y: balancerTop, width: mostTile, height: tileHeight });
  const zonesTop = balancerTop + tileHeight + 24;
  y = zonesTop + 30;

  const machines = ofKind("machine");
  for (const group of new Set(machines.map((block) => block.group))) {
    const cells = zones.map((zone) => machines.filter((block) => block.group === group && block.zone === zone));
    const small = cells.some((cell) => cell.length > 6);

    // The wires to the control plane pass where its label would be.
    if (group !== null) labels.push({ x: pad + gap, y: y + 14, text: group.length > 30 ? `${group.slice(0, 29)}…` : group, kind: "row" });
    y += group === null ? 0 : 24;
    const areaOf = (n: number) => ({ x: pad + n * (column + gap) + gap, y, width: column - 2 * gap });
    y += Math.max(...cells.map((cell, n) => fill(tiles, cell, areaOf(n), small, diskOf))) + 4;
  }
  if (zones.length === 0) y = zonesTop - 24;
  for (const [n, zone] of zones.entries()) {
    frames.push({ kind: "zone", x: pad + n * (column + gap), y: zonesTop, width: column, height: y - zonesTop });
    labels.push({ x: pad + n * (column + gap) + gap, y: zonesTop + 18, text: `Zone ${zone}`, kind: "zone" });
  }
  frames.unshift({ kind: "network", x: 1, y: top, width: width - 2, height: y + pad - top });

  const wires = tiles.flatMap(({ block, x, y: at, width: own, height }) => {
    if (block.kind === "hosted-member") return [`M${width / 2} ${balancerTop}V${top - 9}H${x + own / 2}V${at + height}`];
    const controls = block.kind === "machine" && block.group === null;
    return controls ? [`M${width / 2} ${balancerTop + tileHeight}V${zonesTop - 12}H${x + own / 2}V${at}`] : [];
  });
  return { width, height: y + pad + 1, frames, labels, tiles, wires };
}
