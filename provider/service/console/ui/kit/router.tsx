// Addresses below /console, with the browser's history.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";

export type Path = readonly string[];

export const hrefOf = (path: Path): string => `/console/${path.map(encodeURIComponent).join("/")}`;

function currentPath(): Path {
  try {
    return location.pathname.split("/").slice(2).filter(Boolean).map(decodeURIComponent);
  } catch {
    return ["malformed"];
  }
}

export function navigate(path: Path, how: "pushState" | "replaceState" = "pushState"): void {
  history[how](null, "", hrefOf(path));
  dispatchEvent(new PopStateEvent("popstate"));
}

export function usePath(): Path {
  const [path, setPath] = useState(currentPath);
  useEffect(() => {
    const update = (): void => setPath(currentPath());
    addEventListener("popstate", update);
    return () => removeEventListener("popstate", update);
  }, []);
  return path;
}

interface LinkProps {
  readonly to: Path;
  readonly class?: string;
  readonly current?: boolean;
  readonly children: ComponentChildren;
}

export function Link({ to, class: style, current, children }: LinkProps) {
  const follow = (event: MouseEvent): void => {
    if (event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    navigate(to);
  };
  return (
    <a href={hrefOf(to)} class={style} aria-current={current ? "page" : undefined} onClick={follow}>
      {children}
    </a>
  );
}
