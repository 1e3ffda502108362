// A minor upgrade, which replaces every machine.
import { expect, it } from "vitest";
import { defaultVersion } from "../../../provider/clients/mirror/versions.js";
import { nodesOf } from "../../support/openstack/cloud/checks.js";
import { nextVersion } from "../../support/openstack/cloud/control.js";
import { converge } from "../../support/openstack/cloud/project.js";
import { type Stage, underWriter } from "./stage.js";

export function upgrade(stage: Stage): void {
  it("upgrades to the next minor version without a failed write", async () => {
    stage.project.edit(`"${defaultVersion}"`, `"${nextVersion}"`);
    const { failedTwice } = await underWriter(stage, "upgrade", () => converge(stage.project));
    expect((await nodesOf(stage.project)).map(({ version }) => version)).toEqual(Array(5).fill(`v${nextVersion}`));
    expect(failedTwice).toBe(0);
  });
}
