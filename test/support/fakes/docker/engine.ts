// A client of a fake Docker Engine, on a test clock. Both are closed when the test ends.
import { onTestFinished } from "vitest";
import { type Core, createCore } from "../../../../provider/clouds/local/core.js";
import { parseHost } from "../../../../provider/clouds/local/host.js";
import { type TestClock, testClock } from "../../harness/clock.js";
import { type FakeDocker, type FakeTable, fakeDocker } from "./docker.js";

export async function fakeEngine(table: FakeTable): Promise<{ readonly fake: FakeDocker; readonly core: Core; readonly clock: TestClock }> {
  const fake = await fakeDocker(table);
  const clock = testClock();
  const core = createCore(parseHost(fake.host, {}), clock);
  onTestFinished(async () => {
    await core.close();
    await fake.close();
  });
  return { fake, core, clock };
}
