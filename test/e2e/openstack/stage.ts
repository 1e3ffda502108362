// One copy of an example, shared by the tests of a file. They run in order, and stop at the first failure.
import { beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { startWriter, type Written } from "../../support/clusters/api-writer.js";
import { identityOf } from "../../support/clusters/identity.js";
import { expectHealthy, expectNothingLeft } from "../../support/openstack/cloud/checks.js";
import { type Cloud, openCloud } from "../../support/openstack/cloud/control.js";
import { destroy, exampleProject, type Interface, type Project } from "../../support/openstack/cloud/project.js";

/** Five nodes and the cloud share the host's cores with the writer. */
const writeEveryMs = 500;

export interface Stage {
  readonly cloud: Cloud;
  readonly project: Project;
}

/** The fields are set before the first test. */
export function openStage(kind: Interface): Stage {
  const stage = {} as Stage;
  let failed = false;
  beforeAll(async () => {
    const cloud = await openCloud();
    Object.assign(stage, { cloud, project: await exampleProject(cloud, kind) });
  });
  beforeEach(({ skip, onTestFailed }) => {
    skip(failed, "an earlier step failed");
    onTestFailed(() => {
      failed = true;
    });
  });
  return stage;
}

/** Makes a change while a client writes through the floating IP. Afterwards the cluster is healthy and the same, and no write is lost. */
export async function underWriter({ cloud, project }: Stage, what: string, change: () => Promise<void>): Promise<Written> {
  const client = await project.client();
  onTestFinished(() => client.close());
  const identity = await identityOf(client);
  const writer = startWriter(client, "writer", writeEveryMs);
  let written: Written;
  try {
    await change();
    await expectHealthy(cloud, project);
  } finally {
    written = await writer.stop();
    console.log(`${what}: ${JSON.stringify(written)}`);
  }
  expect(written.lost).toEqual([]);
  expect(written.writes).toBeGreaterThan(10);
  expect(await identityOf(client)).toBe(identity);
  await project.expectEmptyPlan();
  return written;
}

export function destruction(stage: Stage): void {
  it("leaves the project as it was after a destroy", async () => {
    await destroy(stage.project);
    await expectNothingLeft(stage.cloud);
  });
}
