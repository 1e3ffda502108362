// The QEMU command line of a guest. Paths are relative to the guest's folder.
import type { Architecture } from "../../../provider/clients/mirror/artefact.js";
import { hasKvm } from "./host.js";
import type { Image } from "./image.js";
import { controlPlane, etcdVolumeId, type Machine } from "./layout.js";

interface Board {
  readonly program: string;
  readonly machine: string;
  readonly emulatedCpu: string;
  readonly console: string;
  /** Attaches the character devices "shell" and "debug" as ttyS1 and ttyS2. */
  readonly shellPorts: readonly string[];
}

const boards: Readonly<Record<Architecture, Board>> = {
  amd64: {
    program: "qemu-system-x86_64",
    machine: "q35",
    // AES instructions but no AVX, which is costly to emulate
    emulatedCpu: "Westmere",
    console: "ttyS0",
    shellPorts: ["-serial", "chardev:shell", "-serial", "chardev:debug"],
  },
  arm64: {
    program: "qemu-system-aarch64",
    machine: "virt",
    // AES and SHA instructions but no pointer authentication, which is costly to emulate
    emulatedCpu: "cortex-a72",
    console: "ttyAMA0",
    shellPorts: ["-device", "pci-serial-4x,addr=8,chardev2=shell,chardev3=debug"],
  },
};

const kernelArguments = ["root=LABEL=root", "ro", "quiet", "systemd.ssh_auto=no"];
/** Hardening that is costly under emulation, and watchdogs that a slow guest would trip. */
const emulationKernelArguments = [
  "mitigations=off",
  "init_on_alloc=0",
  "norandmaps",
  "randomize_kstack_offset=off",
  "cryptomgr.notests",
  "audit=0",
  "tsc=reliable",
  "no_timer_check",
  "nowatchdog",
  "systemd.default_timeout_start_sec=600",
  "systemd.default_device_timeout_sec=600",
];

// cache=unsafe loses nothing when QEMU is killed: only the guest's own cache goes, as in a power cut
const disk = (id: string, file: string, slot: number, device = ""): readonly string[] => [
  ...["-drive", `if=none,id=${id},format=raw,cache=unsafe,file=${file}`],
  ...["-device", `virtio-blk-pci,drive=${id},addr=${slot}${device}`],
];

export function qemuCommand(machine: Machine, image: Image): [program: string, args: readonly string[]] {
  const board = boards[machine.arch];
  const kvm = machine.arch === "amd64" && hasKvm();
  const args = [
    ...["-nodefaults", "-display", "none", "-machine", board.machine, "-smp", String(machine.cpus), "-m", String(machine.memoryMib)],
    ...(kvm ? ["-accel", "kvm", "-cpu", "host"] : ["-accel", "tcg,thread=multi,tb-size=1024", "-cpu", board.emulatedCpu]),
    ...["-kernel", image.kernel, "-initrd", image.initrd],
    ...["-append", [...kernelArguments, `console=${board.console}`, ...(kvm ? [] : emulationKernelArguments)].join(" ")],
    ...["-netdev", "stream,id=net,server=off,addr.type=unix,addr.path=../switch.sock"],
    ...["-device", `virtio-net-pci,netdev=net,mac=${machine.mac},addr=3,romfile=`],
    ...disk("root", "root.raw", 4),
    ...disk("config", "config.iso,readonly=on", 5),
    // Nova gives a volume the first twenty characters of its id as its serial number
    ...(machine === controlPlane ? disk("etcd", "etcd.raw", 6, `,serial=${etcdVolumeId.slice(0, 20)}`) : []),
    ...["-device", "virtio-rng-pci,addr=7"],
    ...["-chardev", "file,id=console,path=console.log,append=on", "-serial", "chardev:console"],
    ...["-chardev", "socket,id=shell,path=shell.sock,server=on,wait=off"],
    ...["-chardev", "socket,id=debug,path=debug-shell.sock,server=on,wait=off"],
    ...board.shellPorts,
  ];
  return [board.program, args];
}
