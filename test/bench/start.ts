// Time from the provider's start to its handshake line, compared with a bare Node.js process in alternating runs.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import packageJson from "../../package.json" with { type: "json" };
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section } from "./section.js";

const root = resolve(import.meta.dirname, "../..");
const launcher = join(root, `dist/provider/terraform-provider-honest_v${packageJson.version}`);
/** The environment that Terraform gives a plugin. Without it, the provider prints a notice and exits. */
const plugin = {
  TF_PLUGIN_MAGIC_COOKIE: "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2",
  PLUGIN_PROTOCOL_VERSIONS: "6",
};

export interface Start {
  /** Milliseconds. */
  readonly node: Figures;
  readonly provider: Figures;
  readonly ratio: Figures;
}

export const start: Section<Start> = {
  title: "Provider startup",

  async measure({ rounds = 31, signal }) {
    const folder = mkdtempSync(join(tmpdir(), "honest-bench-"));
    try {
      // a separate process, because children of a large process start more slowly; and a clean environment, because
      // overhead on both sides would flatter the ratio
      const env = { PATH: process.env.PATH, TMPDIR: folder, ...plugin };
      const script = join(root, "test/support/harness/start-times.mjs");
      const times = JSON.parse(await output(process.execPath, [script, launcher, String(rounds)], { env, signal })) as {
        readonly bare: readonly number[];
        readonly program: readonly number[];
      };
      return { node: figures(times.bare), provider: figures(times.program), ratio: ratios(times.program, times.bare) };
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  },

  limits: ({ ratio }) => [
    { what: "provider, start to handshake, ÷ bare `node -e 0`", figure: word(ratio, 2), value: ratio.median, most: 1.6, unit: "" },
  ],

  page: ({ node, provider, ratio }) =>
    `${ratio.runs} pairs. \`node -e 0\` takes ${word(node, 1, " ms")}. The provider takes ${word(provider, 1, " ms")} to print its handshake, including
the launcher and its TLS certificate. Terraform starts a provider three or four times for each command.`,
};
