import { expect, it } from "vitest";
import { engineWarnings, ensureBuilders, hostOf } from "../../../../../provider/cli/demo/host.js";
import { ensureTerraform } from "../../../../../provider/cli/demo/program.js";
import { goCache } from "../../../../../provider/cluster/health/local/disk-space.js";

const debian = 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n';
const ubuntu = "ID=ubuntu\nID_LIKE=debian\n";
const mint = 'ID=linuxmint\nID_LIKE="ubuntu debian"\n';
const fedora = "ID=fedora\n";

it.each([
  [true, debian, 0, true, ""],
  [true, ubuntu, 0, true, ""],
  [true, mint, 0, true, ""],
  [false, debian, 0, false, "--no-install was given"],
  [true, debian, 1000, false, "the command is not running as root"],
  [true, fedora, 0, false, "the host is not Debian or Ubuntu"],
  [true, "", -1, false, "the host is not Debian or Ubuntu"],
])("allowed %s, %j, uid %i: installs %s", (allowed, release, uid, installs, reason) => {
  expect(hostOf(allowed, release, uid)).toEqual({ installs, reason });
});

it("warns of a rootless engine, another architecture, and many machines in a virtual machine", () => {
  const arm = { rootless: false, architecture: "aarch64" };
  expect(engineWarnings(arm, 4, "darwin", "arm64")).toEqual([]);
  expect(engineWarnings({ ...arm, architecture: "x86_64" }, 8, "linux", "amd64")).toEqual([]);
  expect(engineWarnings({ ...arm, rootless: true }, 3, "linux", "arm64")).toEqual([expect.stringContaining("rootless")]);
  expect(engineWarnings(arm, 3, "darwin", "amd64")).toEqual([expect.stringContaining("Use Node.js for arm64")]);
  expect(engineWarnings(arm, 5, "darwin", "arm64")).toEqual([expect.stringContaining("fs.inotify.max_user_instances=1024")]);
});

it("builds no Linux binaries and recommends no Debian packages on macOS", async () => {
  const { signal } = new AbortController();
  await expect(ensureBuilders(hostOf(true, "", 501), () => {}, signal, "darwin")).rejects.toThrow("that needs Linux");
  await expect(ensureTerraform({ PATH: "" }, true, () => {}, signal, "darwin")).rejects.toThrow("brew install opentofu");
});

it("finds Go's build cache on macOS", () => {
  expect(goCache({ XDG_CACHE_HOME: "/xdg" }, "darwin")).toMatch(/\/Library\/Caches\/go-build$/);
  expect(goCache({ GOCACHE: "/own" }, "darwin")).toBe("/own");
});
