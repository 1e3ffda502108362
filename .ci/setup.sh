# shellcheck shell=bash
# What a new Debian 12 machine needs before tests can run. .ci/run and .ci/long source it, and call its functions.
engine=
cleanup() {
  if [ -n "$engine" ]; then
    kill "$engine" 2>/dev/null
    wait "$engine" 2>/dev/null
  fi
}
trap cleanup EXIT

packages() { # further packages...
  local missing=() package
  for package in docker.io iptables mmdebstrap libseccomp-dev pkg-config gcc libc6-dev e2fsprogs python3 python3-venv ca-certificates chromium fonts-liberation "$@"; do
    dpkg -s "$package" >/dev/null 2>&1 || missing+=("$package")
  done
  [ ${#missing[@]} -eq 0 ] && return 0
  echo "installing ${missing[*]}"
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}

docker_engine() {
  docker version >/dev/null 2>&1 && return 0
  local log
  log=$(mktemp)
  setsid dockerd >"$log" 2>&1 </dev/null &
  engine=$!
  for _ in $(seq 60); do
    docker version >/dev/null 2>&1 && return 0
    sleep 1
  done
  tail -n 20 "$log"
  return 1
}

# a machine's systemd, kubelet and containerd take about twenty; Linux gives one user 128 for all machines together
inotify() {
  [ "$(cat /proc/sys/fs/inotify/max_user_instances)" -ge 1024 ] || echo 1024 >/proc/sys/fs/inotify/max_user_instances
}

# Node.js 20 parses NODE_EXTRA_CA_CERTS at every start. With a system bundle that triples its start time, and the tests start thousands
# of processes. Only npm reaches a registry, so the variable is not needed if npm has the same file.
extra_cas_only_for_npm() {
  [ -n "${NODE_EXTRA_CA_CERTS:-}" ] && [ "$(npm config get cafile)" = "$NODE_EXTRA_CA_CERTS" ] || return 0
  export npm_config_cafile=$NODE_EXTRA_CA_CERTS
  unset NODE_EXTRA_CA_CERTS
}

cache=${HONEST_PAAS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/honest-paas}

# conda-forge's builds save minutes of compiling; without micromamba, Helm and OpenTofu are built from their Go modules
helm_program() {
  command -v micromamba >/dev/null || return 0
  [ -x "$cache/helm-4.2.0/bin/helm" ] || micromamba create -q -y -p "$cache/helm-4.2.0" -c conda-forge kubernetes-helm=4.2.0
}

open_tofu() {
  local prefix=$cache/opentofu-1.11.5
  if command -v micromamba >/dev/null && [ ! -x "$prefix/bin/tofu" ]; then
    micromamba create -q -y -p "$prefix" -c conda-forge opentofu=1.11.5
  fi
  if [ -x "$prefix/bin/tofu" ]; then export PATH=$PATH:$prefix/bin; fi
  node --import tsx test/tools/open-tofu.ts
}

# QEMU, and what builds for arm64 on this host: docs/internals/testing-vm.md
emulators() {
  if ! command -v qemu-system-aarch64 >/dev/null; then
    local debian
    # shellcheck disable=SC2016 # APT's own placeholder
    debian=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -n 1)
    echo "deb $debian bookworm-backports main" >/etc/apt/sources.list.d/honest-paas-backports.list
    apt-get update -qq || return
    # for QEMU 10, which runs AES instructions on the host's
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends -t bookworm-backports qemu-system-x86 qemu-system-arm >/dev/null || return
  fi
  dpkg --add-architecture arm64
  packages genisoimage socat gcc-aarch64-linux-gnu libc6-dev-arm64-cross libseccomp-dev:arm64 qemu-user-static binfmt-support arch-test || return
  # without systemd, nothing has registered it
  arch-test arm64 >/dev/null || update-binfmts --enable qemu-aarch64
}
