// Everything in which a guest's disk differs from the stock image. Written with debugfs, which needs no mount and no root.
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { run } from "./host.js";
import { network } from "./layout.js";

export interface Upstream {
  /** PEM. */
  readonly ca: string;
  readonly hosts: readonly string[];
}

const trustStore = "/etc/ssl/certs/ca-certificates.crt";
const units = "/etc/systemd/system";

/** They cost minutes under emulation, and no part of a node uses them. AppArmor itself stays on: containerd loads its own profile. */
const maskedUnits = [
  "apparmor.service",
  "ldconfig.service",
  "ssh.service",
  "sshd-keygen.service",
  "e2scrub_reap.service",
  "getty@tty1.service",
  "getty-static.service",
  "serial-getty@ttyS0.service",
  "serial-getty@ttyAMA0.service",
  "apt-daily.timer",
  "apt-daily-upgrade.timer",
  "dpkg-db-backup.timer",
  "e2scrub_all.timer",
  "fstrim.timer",
];

const earlyService = (...lines: readonly string[]): string =>
  ["[Unit]", "DefaultDependencies=no", "StartLimitIntervalSec=0", "[Service]", "Restart=always", ...lines, ""].join("\n");

export async function addFixtures(disk: string, upstream: Upstream): Promise<void> {
  const source = (name: string): Promise<string> => readFile(join(import.meta.dirname, name), "utf8");
  const services = {
    "test-shell.service": earlyService("ExecStart=/bin/bash /opt/test/serial-shell.sh ttyS1"),
    "test-debug-shell.service": earlyService("ExecStart=/bin/bash /opt/test/serial-shell.sh ttyS2"),
    "test-fake-services.service": earlyService(
      `ExecStartPre=/usr/sbin/ip address replace ${network.resolver}/32 dev lo scope host`,
      `ExecStart=/usr/bin/python3 /opt/test/fake_services.py ${network.resolver} ${network.upstream} ${upstream.hosts.join(" ")}`,
    ),
  };
  const files: Record<string, string> = {
    ...Object.fromEntries(Object.entries(services).map(([name, text]) => [`${units}/${name}`, text])),
    "/opt/test/serial-shell.sh": await source("serial-shell.sh"),
    "/opt/test/fake_services.py": await source("fake_services.py"),
    "/etc/systemd/timesyncd.conf.d/test.conf": "[Time]\nNTP=127.0.0.1\nFallbackNTP=\nConnectionRetrySec=5\n",
    // Go programs wake up thousands of times a second, and an emulated context switch is expensive
    "/etc/systemd/system.conf.d/50-test.conf": "[Manager]\nTimerSlackNSec=20ms\n",
    // the API server and etcd come first: beside the kubelet's housekeeping, an emulated API server misses its startup probe
    [`${units}/system.slice.d/50-test.conf`]: "[Slice]\nCPUWeight=30\n",
    [`${units}/honest-etcd.service.d/50-test.conf`]: "[Service]\nCPUWeight=1000\n",
    // ConfigDrive alone, so that cloud-init never asks a metadata service; an RSA host key takes long under emulation
    "/etc/cloud/cloud.cfg.d/99_test.cfg": "datasource_list: [ConfigDrive]\nssh_genkeytypes: [ed25519]\nlocale: false\n",
    "/usr/local/share/ca-certificates/test-upstream.crt": upstream.ca,
    [trustStore]: `${(await run("debugfs", ["-R", `cat ${trustStore}`, disk])).stdout}${upstream.ca}\n`,
  };

  const staging = `${disk}.fixtures`;
  await mkdir(staging, { recursive: true });
  const folders = ["timesyncd.conf.d", "system.conf.d", "system/system.slice.d", "system/honest-etcd.service.d"];
  const commands = ["mkdir /opt/test", ...folders.map((name) => `mkdir /etc/systemd/${name}`), `rm ${trustStore}`];
  for (const [path, text] of Object.entries(files)) {
    await writeFile(join(staging, basename(path)), text);
    commands.push(`cd ${dirname(path)}`, `write ${basename(path)} ${basename(path)}`, `set_inode_field ${path} mode 0100644`);
  }
  for (const name of Object.keys(services)) commands.push(`symlink ${units}/sysinit.target.wants/${name} ../${name}`);
  for (const name of maskedUnits) commands.push(`symlink ${units}/${name} /dev/null`);
  await writeFile(join(staging, "commands"), `${commands.join("\n")}\n`);
  // debugfs exits with 0 whatever happens; all that it prints after its banner is an error
  const { stderr } = await run("debugfs", ["-w", "-f", "commands", disk], staging);
  const errors = stderr.replace(/^debugfs \d.*$/m, "").trim();
  if (errors) throw new Error(`debugfs could not write to ${disk}:\n${errors}`);
  await rm(staging, { recursive: true });
}
