// What the virtual machine test needs of the host. Nothing is installed: what is missing is named.
import { execFile } from "node:child_process";
import { accessSync, closeSync, constants, openSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";

const debianPackages = {
  "qemu-system-x86_64": "qemu-system-x86",
  "qemu-system-aarch64": "qemu-system-arm",
  "qemu-aarch64-static": "qemu-user-static",
  "aarch64-linux-gnu-gcc": "gcc-aarch64-linux-gnu",
  "arch-test": "arch-test",
  genisoimage: "genisoimage",
  socat: "socat",
  debugfs: "e2fsprogs",
  mke2fs: "e2fsprogs",
  mmdebstrap: "mmdebstrap",
} as const;
export type HostProgram = keyof typeof debianPackages;

function onPath(program: string, path: string): boolean {
  return path.split(delimiter).some((folder) => {
    try {
      accessSync(join(folder, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

export function requirePrograms(programs: readonly HostProgram[], path = process.env.PATH ?? ""): void {
  const missing = programs.filter((program) => !onPath(program, path));
  if (missing.length === 0) return;
  const packages = [...new Set(missing.map((program) => debianPackages[program]))];
  throw new Error(`Not found on PATH: ${missing.join(", ")}. On Debian, run: apt-get install ${packages.join(" ")}`);
}

/** /dev/kvm alone is not enough: a paravirtual KVM opens too, but cannot boot a stock kernel. */
export function hasKvm(): boolean {
  try {
    closeSync(openSync("/dev/kvm", "r+"));
  } catch {
    return false;
  }
  return /^flags\s*:.*\b(vmx|svm)\b/m.test(readFileSync("/proc/cpuinfo", "utf8"));
}

export async function run(program: string, args: readonly string[], cwd?: string): Promise<{ stdout: string; stderr: string }> {
  return promisify(execFile)(program, args, { cwd, maxBuffer: 64 << 20 });
}
