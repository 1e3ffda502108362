// Errors and warnings for Terraform. Expected failures are returned, never thrown. An exception is a provider bug: it is reported as one
// diagnostic, with the stack trace in the log.

export interface Diagnostic {
  readonly severity: "error" | "warning";
  /** Stable kebab-case identifier. Programs branch on it, never on the text. Diagnostics of a cloud's provider have none. */
  readonly code?: string;
  /** Searchable title. Terraform folds warnings with equal summaries into one. */
  readonly summary: string;
  /** Full sentences: the attribute, the value found, the values allowed and the fix. */
  readonly detail: string;
  /** Path of the attribute: names for attributes, numbers for list elements, { key } for map elements. */
  readonly path?: readonly (string | number | { readonly key: string })[];
}

export const error = (code: string, summary: string, detail: string, path?: Diagnostic["path"]): Diagnostic => ({
  severity: "error",
  code,
  summary,
  detail,
  ...(path ? { path } : {}),
});
export const warning = (code: string, summary: string, detail: string, path?: Diagnostic["path"]): Diagnostic => ({
  ...error(code, summary, detail, path),
  severity: "warning",
});

/** The plugin protocol has no field for a code, so it travels as the last line of the detail. */
export const detailWithCode = ({ code, detail }: Diagnostic): string => (code ? `${detail}\n\nCode: ${code}` : detail);

/** The inverse of `detailWithCode`, for Terraform's JSON output and for responses that the plugin client receives. */
export function splitCode(text: string): { readonly code?: string; readonly detail: string } {
  const found = /\n\nCode: ([a-z][a-z0-9-]*)$/.exec(text);
  return found?.[1] ? { code: found[1], detail: text.slice(0, found.index) } : { detail: text };
}
