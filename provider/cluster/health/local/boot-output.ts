// Parses what a local machine reports about its boot: the marker file and the console.

/** Written by cloud-init/honest/host.py. */
export interface Marker {
  readonly stage?: string;
  readonly ok?: boolean;
  readonly reason?: string;
  readonly at?: string;
}

export const markerFile = "/var/lib/honest-paas/marker.json";

export function readMarker(text: string | null): Marker | undefined {
  if (text === null) return undefined;
  try {
    return JSON.parse(text) as Marker;
  } catch {
    // truncated by a failed write: treated as missing
    return undefined;
  }
}

/** The last `count` non-empty lines of a console, without escape codes. */
export const lastLines = (text: string, count = 12): readonly string[] =>
  text
    // biome-ignore lint/suspicious/noControlCharactersInRegex: terminal sequences are control characters
    .replace(/\u001b\[[0-9;?]*[A-Za-z]/g, "")
    .split(/\r?\n|\r/)
    .map((line) => line.trimEnd())
    .filter(Boolean)
    .slice(-count);
