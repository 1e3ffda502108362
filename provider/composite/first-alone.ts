// Holds back the requests to a service until the first one has returned. See `VendorFacts.serviceOf`.

/** Runs `work`, after the first work of the same service has ended, whether or not that failed. A null service waits for nothing. */
export type FirstAlone = <T>(service: string | null, work: () => Promise<T>) => Promise<T>;

export function firstAlone(): FirstAlone {
  const first = new Map<string, Promise<unknown>>();
  return (service, work) => {
    if (service === null) return work();
    const before = first.get(service);
    if (before) return before.then(work);
    const result = work();
    first.set(service, Promise.allSettled([result]));
    return result;
  };
}
