// Keeps other sites from using a browser's session.
import { Refusal } from "../core/errors.js";
import type { Exchange } from "./route.js";

/** SameSite does not separate the hosts and ports of one site, so a change must also come from the console's own origin. */
export function checkOrigin(header: Exchange["header"]): void {
  const origin = header("origin") ?? "";
  const site = header("sec-fetch-site");
  // A proxy may rewrite Host, so the browser's own verdict counts first. Browsers send it only over HTTPS and to loopback.
  if (site === "same-origin" || (site === undefined && URL.canParse(origin) && new URL(origin).host === header("host"))) return;
  throw new Refusal("forbidden", "A change with a session cookie must come from the console. Programs use an access key.");
}
