// Field paths as server-side apply reports them: `.spec.containers[name="web"].image`, `.metadata.finalizers[="a"]`, `.spec.args[0]`.
import { isRecord } from "../../base/json.js";

const selector = /^\[((?:"(?:[^"\\]|\\.)*"|[^\]"])*)\]/;
const pair = /([^=,]*)=("(?:[^"\\]|\\.)*"|[^,]*)/g;
const printed = (value: unknown): string => (typeof value === "string" ? JSON.stringify(value) : String(value));

/** An item may omit a key that has a default, such as the protocol of a port. An item that has all keys is preferred. */
function indexOf(items: readonly unknown[], text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  const pairs = [...text.matchAll(pair)].map(([, key = "", value = ""]) => ({ key, value }));
  const find = (lenient: boolean): number =>
    items.findIndex((item) =>
      pairs.every(({ key, value }) => {
        const own = key === "" ? item : isRecord(item) ? item[key] : null;
        return (lenient && own === undefined) || printed(own) === value;
      }),
    );
  const exact = find(false);
  return exact >= 0 ? exact : find(true);
}

/** A copy of `value` without the field. `value` itself if it has no such field. */
export function withoutField(value: unknown, path: string): unknown {
  if (Array.isArray(value)) {
    const [whole, text] = selector.exec(path) ?? [];
    const index = text === undefined ? -1 : indexOf(value, text);
    if (whole === undefined || index < 0 || index >= value.length) return value;
    if (whole === path) return value.toSpliced(index, 1);
    const item = withoutField(value[index], path.slice(whole.length));
    return item === value[index] ? value : value.with(index, item);
  }
  if (!isRecord(value)) return value;
  // Paths do not escape the dots in keys, so each key that fits is tried.
  for (const [key, inner] of Object.entries(value)) {
    if (path === `.${key}`) return Object.fromEntries(Object.entries(value).filter(([other]) => other !== key));
    const left = path.startsWith(`.${key}`) ? withoutField(inner, path.slice(key.length + 1)) : inner;
    if (left !== inner) return { ...value, [key]: left };
  }
  return value;
}
