// Who is signed in. The API decides what they may do; pages only hide what it would refuse.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { AnswerOf } from "./api.js";

export type Self = AnswerOf<"GET /self">;

export const SelfContext = createContext<Self | null>(null);

export function useMay(action: Self["actions"][number], project?: string): boolean {
  const self = useContext(SelfContext);
  return (project === undefined ? self : self?.projects.find(({ name }) => name === project))?.actions.includes(action) ?? false;
}
