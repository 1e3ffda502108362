import { expect, it } from "vitest";
import { firstAlone } from "../../../../provider/composite/first-alone.js";

it("holds back a service's requests until its first has failed or returned, and no others", async () => {
  const run = firstAlone();
  const started: string[] = [];
  const failures = new Map<string, (cause: Error) => void>();
  const request = (service: string | null, name: string) =>
    run(service, () => {
      started.push(name);
      return new Promise((_, fail) => failures.set(name, fail));
    });
  const first = request("compute", "first");
  for (const name of ["second", "third"]) void request("compute", name);
  void request("networking", "other service");
  for (const name of ["none 1", "none 2"]) void request(null, name);
  await new Promise(setImmediate);
  expect(started).toEqual(["first", "other service", "none 1", "none 2"]);
  failures.get("first")?.(new Error("refused"));
  await expect(first).rejects.toThrow("refused");
  await new Promise(setImmediate);
  expect(started.slice(4)).toEqual(["second", "third"]);
});
