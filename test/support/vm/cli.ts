// For guests that a run with HONEST_VM_DIR has kept, or is still using: see docs/internals/testing-vm.md.
import { join } from "node:path";
import { Cloud } from "./cloud.js";
import { runOverSerial } from "./shell.js";

const usage = "Usage: HONEST_VM_DIR=FOLDER npx tsx test/support/vm/cli.ts cp|web 'SCRIPT' | kubectl ARGUMENT... | stop";

async function main(folder: string | undefined, [command, ...args]: readonly string[]): Promise<number> {
  if (!folder) throw new Error(usage);
  const cloud = new Cloud(folder);
  const guest = cloud.guests.find(({ machine }) => machine.pool === command);
  if (guest && args.length > 0) {
    const { code, output } = await runOverSerial(join(guest.folder, "debug-shell.sock"), args.join(" "), 180);
    process.stdout.write(output);
    return code;
  }
  if (command === "kubectl") console.log(await cloud.stack.kubectl(args));
  else if (command === "stop") await cloud.stop();
  else throw new Error(usage);
  return 0;
}

process.exitCode = await main(process.env.HONEST_VM_DIR, process.argv.slice(2)).catch((cause: Error) => {
  console.error(cause.message);
  return 1;
});
