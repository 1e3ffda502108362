import { expect, it } from "vitest";
import { execIn } from "../../../../../provider/clouds/local/exec.js";
import { fakeEngine } from "../../../../support/fakes/docker/engine.js";

it("runs a command and returns its exit code, stdout and stderr", async () => {
  const frame = (stream: number, text: string): Buffer =>
    Buffer.concat([Buffer.from([stream, 0, 0, 0, 0, 0, 0, text.length]), Buffer.from(text)]);
  const { fake, core } = await fakeEngine({
    "POST /containers/m/exec": { json: { Id: "e" } },
    "POST /exec/e/start": { bytes: Buffer.concat([frame(1, "out"), frame(2, "err")]) },
    "GET /exec/e/json": { json: { ExitCode: 3 } },
  });
  expect(await execIn(core, "m", ["sh", "-c", "x"])).toEqual({ code: 3, stdout: "out", stderr: "err" });
  expect(fake.seen.find((r) => r.path === "/containers/m/exec")?.json()).toMatchObject({ Cmd: ["sh", "-c", "x"], Tty: false });
});
