// One QEMU guest. Its disks, console log and serial ports are in a folder named after its pool.
import { existsSync, readFileSync } from "node:fs";
import { mkdir, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { writeConfigDrive } from "./config-drive.js";
import { Daemon } from "./daemon.js";
import { addFixtures, type Upstream } from "./fixtures.js";
import { run } from "./host.js";
import type { Image } from "./image.js";
import { controlPlane, type Machine } from "./layout.js";
import { qemuCommand } from "./qemu.js";
import { runOverSerial } from "./shell.js";

export class Guest {
  readonly folder: string;
  readonly qemu: Daemon;

  constructor(
    parent: string,
    readonly machine: Machine,
  ) {
    this.folder = join(parent, machine.pool);
    this.qemu = new Daemon(this.folder, "qemu");
  }

  exists(): boolean {
    return existsSync(join(this.folder, "config.iso"));
  }

  async create(image: Image, upstream: Upstream, userData: Buffer): Promise<void> {
    await mkdir(this.folder, { recursive: true });
    await run("cp", ["--sparse=always", "--reflink=auto", image.disk, join(this.folder, "root.raw")]);
    await addFixtures(join(this.folder, "root.raw"), upstream);
    if (this.machine === controlPlane) {
      await writeFile(join(this.folder, "etcd.raw"), "");
      await truncate(join(this.folder, "etcd.raw"), 10 * 2 ** 30);
    }
    await writeConfigDrive(join(this.folder, "config.iso"), this.machine, userData);
  }

  async powerOn(image: Image, detached: boolean): Promise<void> {
    if (this.qemu.pid() === undefined) await this.qemu.start(...qemuCommand(this.machine, image), detached);
  }

  cutPower(): Promise<void> {
    return this.qemu.kill();
  }

  /** Runs a Bash script as root and returns its output. Throws unless every command succeeds. One call at a time. */
  async sh(script: string, seconds = 180): Promise<string> {
    const { code, output } = await runOverSerial(join(this.folder, "shell.sock"), `set -eo pipefail\n${script}`, seconds);
    if (code !== 0) throw new Error(`${this.machine.pool}: exit code ${code} from: ${script}\n${output}`);
    return output.trim();
  }

  /** Waits until the shell answers in a boot other than `previous`, and returns that boot's id. */
  async bootId(previous?: string): Promise<string> {
    const deadline = Date.now() + 15 * 60_000;
    while (Date.now() < deadline) {
      this.qemu.assertRunning();
      const id = await this.sh("cat /proc/sys/kernel/random/boot_id", 10).catch(() => undefined);
      if (id !== undefined && id !== previous) return id;
      await sleep(3000);
    }
    throw new Error(`${this.machine.pool} did not boot within 15 minutes. Its console:\n${this.console().slice(-30).join("\n")}`);
  }

  /** The complete lines of all boots. */
  console(): readonly string[] {
    const file = join(this.folder, "console.log");
    return existsSync(file) ? readFileSync(file, "utf8").replaceAll("\r", "").split("\n").slice(0, -1) : [];
  }
}
