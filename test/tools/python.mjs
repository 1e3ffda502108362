// Runs a Python module (pytest, ruff, mypy, moto) of a virtual environment in the cache, made when it is missing.
import { spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = resolve(dirname(fileURLToPath(import.meta.url)), "../..");
const cache = process.env.HONEST_PAAS_CACHE || join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "honest-paas");
// the emulator of AWS and its clients are large, and few tests need them
const separate = {
  completed_moto: ["moto==5.2.7", "flask==3.1.3", "flask-cors==6.0.5"],
  // later releases of pyarrow refuse the NumPy that the validator pins
  "focus_validator.main": ["focus-validator==2.2.1", "pyarrow==21.0.0"],
  aws_clients: ["awscli==1.45.11", "boto3==1.43.11"],
  "schemathesis.cli": ["schemathesis==4.32.5"],
};
const packages = separate[process.argv[2]] ?? ["pytest==8.4.2", "ruff==0.14.8", "mypy==1.18.2", "PyYAML==6.0.3"];
const venv = join(cache, "python", packages.join("_"));
const python = join(venv, "bin/python");

// The FOCUS validator needs Python 3.12, and opens its files relative to site-packages.
const isValidator = process.argv[2] === "focus_validator.main";

function run(command, args, stdio, cwd = root) {
  const done = spawnSync(command, args, { cwd, stdio });
  if (done.error) throw done.error;
  return done.status ?? 1;
}

/** From PATH or pyenv, otherwise from conda-forge. */
function python312(stdio) {
  const env = { ...process.env, PYENV_VERSION: "3.12" };
  const found = spawnSync("python3.12", ["-c", "import sys; print(sys.executable)"], { env, encoding: "utf8" });
  if (found.status === 0) return found.stdout.trim();
  const prefix = join(cache, "python-3.12");
  if (!existsSync(join(prefix, "bin/python"))) run("micromamba", ["create", "-q", "-y", "-p", prefix, "-c", "conda-forge", "python=3.12"], stdio);
  return join(prefix, "bin/python");
}

if (!existsSync(join(venv, ".ready"))) {
  console.error(`making a Python environment with ${packages.join(", ")}`);
  mkdirSync(dirname(venv), { recursive: true });
  // Tests start this side by side, and an environment cannot be moved: each makes its own, and the first to finish is linked.
  const own = mkdtempSync(`${venv}.`);
  const quiet = ["ignore", process.stderr.fd, process.stderr.fd];
  // Debian ships venv apart from python3; virtualenv is the way round it
  const base = isValidator ? python312(quiet) : "python3";
  if (run(base, ["-m", "venv", own], quiet) !== 0 && run(base, ["-m", "virtualenv", own], quiet) !== 0) {
    console.error("python3 cannot make a virtual environment: install python3-venv");
    process.exit(1);
  }
  if (run(join(own, "bin/python"), ["-m", "pip", "install", "-q", "--disable-pip-version-check", ...packages], quiet) !== 0) process.exit(1);
  writeFileSync(join(own, ".ready"), "");
  // what an interrupted run left
  if (lstatSync(venv, { throwIfNoEntry: false }) && !existsSync(join(venv, ".ready"))) rmSync(venv, { recursive: true, force: true });
  try {
    symlinkSync(basename(own), venv);
  } catch (cause) {
    if (cause.code !== "EEXIST") throw cause;
    rmSync(own, { recursive: true });
  }
}
process.exit(run(python, ["-m", ...process.argv.slice(2)], "inherit", isValidator ? join(venv, "lib/python3.12/site-packages") : root));
