// A state always has a sign and a word besides its colour. The signs are paths, so they depend on no font.
import { words } from "./format.js";

const paths = {
  good: "M3.5 8.5l3 3 6-7",
  bad: "M4 4l8 8M12 4l-8 8",
  warn: "M8 3v6.5M8 12.5v.5",
  busy: "M13 8a5 5 0 1 1-5-5",
  idle: "M8 4.5a3.5 3.5 0 1 0 .01 0z",
  present: "M8 6.3a1.7 1.7 0 1 0 .01 0zM8 8h.01",
  create: "M8 3v10M3 8h10",
  update: "M2.5 9c1.5-3.5 3.5-3.5 5.5-1s4 2.5 5.5-1",
  replace: "M3 5.5h10l-2.5-2.5M13 10.5H3L5.5 13",
  delete: "M3 8h10",
} as const;
export type Tone = keyof typeof paths;

export const SignPath = ({ tone }: { readonly tone: Tone }) => <path class="stroke" d={paths[tone]} />;

export const Sign = ({ tone }: { readonly tone: Tone }) => (
  <svg class={`sign ${tone}`} viewBox="0 0 16 16" aria-hidden="true">
    <SignPath tone={tone} />
  </svg>
);

export const Badge = ({ tone, children }: { readonly tone: Tone; readonly children: string }) => (
  <span class={`badge ${tone}`}>
    <Sign tone={tone} />
    {children}
  </span>
);

const tones: Readonly<Record<string, Tone>> = {
  active: "good",
  successful: "good",
  accepted: "good",
  finished: "good",
  updated: "good",
  closed: "good",
  creating: "busy",
  updating: "busy",
  deleting: "busy",
  inprogress: "busy",
  running: "busy",
  degraded: "warn",
  paused: "warn",
  halted: "bad",
  create: "create",
  update: "update",
  replace: "replace",
  delete: "delete",
};

export const toneOf = (status: string): Tone => tones[status.toLowerCase()] ?? (/failed$/i.test(status) ? "bad" : "idle");

export const Status = ({ of }: { readonly of: string }) => <Badge tone={toneOf(of)}>{words(of)}</Badge>;
