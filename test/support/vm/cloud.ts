// The fake cloud of one test run: its network, its two guests and the Terraform stack, all in one folder.
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../harness/free-port.js";
import { Daemon } from "./daemon.js";
import type { Upstream } from "./fixtures.js";
import { Guest } from "./guest.js";
import { hasKvm, requirePrograms } from "./host.js";
import { type Image, stockImage } from "./image.js";
import { controlPlane, network, worker } from "./layout.js";
import { requireFilledMirror } from "./mirror.js";
import { Stack } from "./stack.js";

/** What network-main.ts writes to upstream.json once it listens. */
export interface ServedUpstream extends Upstream {
  readonly port: number;
}

/** A QEMU without a machine, as the router. It is restricted: the guests reach these two forwarded ports and nothing else. */
function routerArguments(upstreamPort: number, apiPort: number): readonly string[] {
  const user = [
    `user,id=outside,restrict=on,ipv6=off,net=${network.cidr},host=${network.gateway},dns=${network.unusedResolver}`,
    `hostfwd=tcp:127.0.0.1:${apiPort}-${controlPlane.address}:6443`,
    `guestfwd=tcp:${network.loadBalancer}:6443-cmd:socat - TCP:127.0.0.1:${apiPort}`,
    `guestfwd=tcp:${network.upstream}:443-cmd:socat - TCP:127.0.0.1:${upstreamPort}`,
  ];
  return [
    ...["-nodefaults", "-display", "none", "-machine", "none", "-netdev", user.join(",")],
    ...["-netdev", "stream,id=switch,server=off,addr.type=unix,addr.path=switch.sock"],
    ...["-netdev", "hubport,id=a,hubid=0,netdev=outside", "-netdev", "hubport,id=b,hubid=0,netdev=switch"],
  ];
}

export class Cloud {
  readonly folder: string;
  readonly controlPlane: Guest;
  readonly worker: Guest;
  readonly guests: readonly Guest[];
  readonly stack: Stack;
  private readonly network: Daemon;
  private readonly router: Daemon;
  private readonly keep: boolean;
  private readonly started = Date.now();
  private follower: NodeJS.Timeout | undefined;

  /** With `keptFolder`, everything stays after the run, and a later run continues with what it finds there. */
  constructor(keptFolder?: string) {
    this.keep = Boolean(keptFolder);
    this.folder = keptFolder ? resolve(keptFolder) : mkdtempSync(join(tmpdir(), "honest-vm-"));
    this.controlPlane = new Guest(this.folder, controlPlane);
    this.worker = new Guest(this.folder, worker);
    this.guests = [this.controlPlane, this.worker];
    this.stack = new Stack(this.folder);
    this.network = new Daemon(this.folder, "network");
    this.router = new Daemon(this.folder, "router");
  }

  log(line: string): void {
    const seconds = Math.round((Date.now() - this.started) / 1000);
    const text = `[${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}] ${line}\n`;
    process.stdout.write(text);
    appendFileSync(join(this.folder, "progress.log"), text);
  }

  /** Creates what does not exist yet; starts no guest. */
  async create(componentFlags: Readonly<Record<string, string>>): Promise<void> {
    requirePrograms(["qemu-system-x86_64", "qemu-system-aarch64", "genisoimage", "socat", "debugfs"]);
    await requireFilledMirror();
    // the state and the config drives hold the cluster's keys
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
    this.log(`${hasKvm() ? "KVM" : "emulation (no hardware virtualisation)"}; files in ${this.folder}`);
    const portFile = join(this.folder, "api-port");
    if (!existsSync(portFile)) writeFileSync(portFile, String(await freePort()));
    const apiPort = Number(readFileSync(portFile, "utf8"));

    const upstream = await this.startNetwork();
    if (this.router.pid() === undefined) await this.router.start("qemu-system-x86_64", routerArguments(upstream.port, apiPort), this.keep);
    await this.stack.prepare(apiPort, componentFlags);
    this.router.assertRunning();
    for (const guest of this.guests)
      if (!guest.exists()) await guest.create(await this.imageOf(guest), upstream, await this.stack.userData(guest.machine));
    this.followConsoles();
  }

  private imageOf({ machine }: Guest): Promise<Image> {
    return stockImage(machine.arch, (line) => this.log(line));
  }

  private async startNetwork(): Promise<ServedUpstream> {
    const file = join(this.folder, "upstream.json");
    if (this.network.pid() === undefined) {
      if (existsSync(file))
        throw new Error(`The network of ${this.folder} was stopped, and its guests trust no new CA. Delete the folder and run again.`);
      const main = join(import.meta.dirname, "network-main.ts");
      await this.network.start(process.execPath, ["--import", createRequire(import.meta.url).resolve("tsx"), main], this.keep);
    }
    while (!existsSync(file)) {
      this.network.assertRunning();
      await sleep(200);
    }
    return JSON.parse(readFileSync(file, "utf8")) as ServedUpstream;
  }

  private followConsoles(): void {
    const seen = new Map(this.guests.map((guest) => [guest, guest.console().length]));
    this.follower = setInterval(() => {
      for (const guest of this.guests) {
        const lines = guest.console();
        for (const line of lines.slice(seen.get(guest))) {
          const [found] = /(honest: |Cloud-init v\. \S+ (running|finished)|Kernel panic|Out of memory|reboot: ).*/.exec(line) ?? [];
          if (found) this.log(`${guest.machine.pool}: ${found}`);
        }
        seen.set(guest, lines.length);
      }
    }, 2000);
  }

  async powerOn(): Promise<void> {
    for (const guest of this.guests) await guest.powerOn(await this.imageOf(guest), this.keep);
  }

  /** On both guests at the same time. */
  each<T>(work: (guest: Guest) => Promise<T>): Promise<T[]> {
    return Promise.all(this.guests.map(work));
  }

  /** A line for each request to the upstream server, and for each packet to the metadata address. */
  networkLog(): readonly string[] {
    return this.network.output().split("\n");
  }

  async stop(): Promise<void> {
    await this.each((guest) => guest.cutPower());
    await this.router.kill();
    await this.network.kill();
  }

  async close(): Promise<void> {
    clearInterval(this.follower);
    if (this.keep) {
      this.log(`the guests keep running; to end them: HONEST_VM_DIR=${this.folder} npx tsx test/support/vm/cli.ts stop`);
      return;
    }
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
