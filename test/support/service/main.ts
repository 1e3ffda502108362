// `honest-paas serve` with a fake Terraform. The first argument is the fake's control folder, and the rest are flags.
// --release VERSION makes it pose as that release of honest-paas.
import { readFlags } from "../../../provider/cli/parse.js";
import { serveCommands } from "../../../provider/cli/serve/command.js";
import { serveSettings } from "../../../provider/cli/serve/settings.js";
import { jsonLog } from "../../../provider/service/core/log.js";
import { openStore } from "../../../provider/service/server/open-store.js";
import { startService } from "../../../provider/service/server/start.js";
import { fakeProbe } from "./fake-probe.js";
import { fakeRun } from "./fake-run.js";

const [folder = "", ...words] = process.argv.slice(2);
const flags = readFlags([...(serveCommands[0]?.flags ?? []), { name: "release", value: "VERSION", help: "" }], words);
const { location, runner, ...settings } = serveSettings(flags, { env: {}, cwd: "/" });
const release = flags.release?.[0] ?? runner?.release ?? "";
const store = await openStore(location, runner ? runner.leaseSeconds * 500 : undefined);
const log = jsonLog((line) => console.error(line));
const service = await startService({
  ...settings,
  ...store,
  log,
  runner: runner && { ...runner, release, run: fakeRun(folder, release), probe: fakeProbe(folder) },
});
process.once("SIGTERM", () => void service.stop().then(() => process.exit(0)));
// It must not outlive a test run that was killed.
process.once("disconnect", () => process.exit(1));
process.send?.({ port: service.port });
