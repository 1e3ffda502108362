// Lets an organization's transactions take turns before they get a connection. They would wait for its row locks anyway, and waiting
// there would take the pool from all other tenants.

/** The last transaction of each queue, once it has ended. */
const last = new Map<string, Promise<unknown>>();

export function inTurn<T>(queue: string, work: () => Promise<T>): Promise<T> {
  const result = (last.get(queue) ?? Promise.resolve()).then(work);
  // Its caller gets the error.
  const ended: Promise<unknown> = Promise.allSettled([result]).then(() => last.get(queue) === ended && last.delete(queue));
  last.set(queue, ended);
  return result;
}
