// Drafts outlive a reload and a visit to their plan, but not the browser's tab.
import type { Draft } from "./types.js";

const keyOf = (project: string, cluster: string | null): string => `draft/${project}/${cluster ?? ""}`;

/** `cluster` is null for a new one. */
export const storedDraft = (project: string, cluster: string | null): Draft | null =>
  JSON.parse(sessionStorage.getItem(keyOf(project, cluster)) ?? "null");

export const storeDraft = (project: string, draft: Draft): void =>
  sessionStorage.setItem(keyOf(project, draft.create ? null : draft.name), JSON.stringify(draft));

export const dropDraft = (project: string, draft: Draft): void =>
  sessionStorage.removeItem(keyOf(project, draft.create ? null : draft.name));
