// Lists of names in messages. Long lists are truncated to keep warnings readable.
const shown = 8;

export function list(names: readonly string[]): string {
  const sorted = [...new Set(names)].sort();
  const rest = sorted.length - shown;
  return rest > 1 ? `${sorted.slice(0, shown).join(", ")} and ${rest} more` : sorted.join(", ");
}

/** "a runs", "a, b run". */
export const withVerb = (names: readonly string[], one: string, many: string): string =>
  `${list(names)} ${names.length === 1 ? one : many}`;
export const isAre = (names: readonly string[]): string => (names.length === 1 ? "is" : "are");
export const membersUnreachable = (names: readonly string[]): string =>
  `etcd ${names.length === 1 ? "member" : "members"} ${list(names)} ${isAre(names)} unreachable`;
