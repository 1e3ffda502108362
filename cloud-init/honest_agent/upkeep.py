"""Keeps what the boot stage set up once and the image's own services can undo, and brings older nodes the same settings."""

from __future__ import annotations

import os
import random
import re
import subprocess
import sys
from collections.abc import Callable

from honest import kernel, network, prepare
from honest.host import CRICTL, CRICTL_CONFIG, STATE, StageError, read, read_json, run, write
from honest.shapes import Document
from hosts_file import MOVED_OUT

EVERY_SECONDS = 30
RETRY_INSTALL_SECONDS = 600
BIN = "/usr/local/bin/"
# exists while this node's CoreDNS pods still use name servers that have been replaced
STALE_DNS = STATE + "/stale-dns"
# nodes notice a change at the same time; their DNS replicas must not restart together
SPREAD_SECONDS = 120


def name_servers() -> list[str]:
    return re.findall(r"^\s*nameserver\s+(\S+)", read(prepare.RESOLV), re.M) if os.path.exists(prepare.RESOLV) else []


class Upkeep:
    def __init__(self, doc: Document, booted: Callable[[], bool]) -> None:
        self.doc, self.booted = doc, booted
        self.due, self.install_due = 0.0, 0.0
        self.restart_due: float | None = None
        self.installer: subprocess.Popen[bytes] | None = None
        self.problems: dict[str, str] = {}

    def notes(self) -> dict[str, str]:
        return {}

    def round(self, now: float) -> None:
        if 0 < self.due - now <= EVERY_SECONDS or not self.booted():
            return
        self.due = now + EVERY_SECONDS
        for step in (self.guard, self.hosts, self.forwarding, self.dns, self.crictl):
            try:
                step(now)
                self.problems.pop(step.__name__, None)
            except (OSError, StageError) as fault:
                if self.problems.get(step.__name__) != str(fault):
                    print("upkeep of %s failed: %s" % (step.__name__, fault), flush=True)
                self.problems[step.__name__] = str(fault)

    def guard(self, now: float) -> None:
        # networkd is not restarted for its setting, which would interrupt the node; it spares the new rules without it
        network.keep_foreign_routes()
        if prepare.guard_metadata(self.doc):
            print("the metadata guard was missing or unprotected; it is restored", flush=True)

    def hosts(self, now: float) -> None:
        if not os.path.exists(MOVED_OUT):
            prepare.endpoint(self.doc)

    def forwarding(self, now: float) -> None:
        kernel.apply(kernel.NAMESPACED)

    def dns(self, now: float) -> None:
        """A pod reads the file when its sandbox is created, so CoreDNS gets a new one."""
        before, found = name_servers(), prepare.upstream_resolver()
        # a resolver that is restarting names no server for a moment
        if found and re.findall(r"^\s*nameserver\s+(\S+)", found, re.M) != before:
            write(STALE_DNS, "")
            write(prepare.RESOLV, found)
            print("name servers of pods changed from %s to %s" % (before, name_servers()), flush=True)
        if not os.path.exists(STALE_DNS) or not os.path.exists(BIN + "crictl"):
            return
        if self.restart_due is None:
            self.restart_due = now + random.uniform(0, SPREAD_SECONDS)
        if now >= self.restart_due:
            pods = run(["crictl", "pods", "-q", "--state", "ready", "--label", "k8s-app=kube-dns"], timeout=20).split()
            if pods:
                run(["crictl", "--timeout", "30s", "stopp", *pods], timeout=40)
            os.remove(STALE_DNS)
            self.restart_due = None

    def crictl(self, now: float) -> None:
        if not os.path.exists(CRICTL):
            write(CRICTL, CRICTL_CONFIG)
        busy = self.installer is not None and self.installer.poll() is None
        if busy or now < self.install_due or os.path.exists(BIN + "crictl"):
            return
        self.install_due = now + RETRY_INSTALL_SECONDS
        # a download takes longer than a round may
        self.installer = subprocess.Popen([sys.executable, os.path.abspath(__file__)])


def install_crictl() -> int:
    from honest import programs

    # written by the provider when it packs the agent
    program = read_json(os.path.join(os.path.dirname(os.path.abspath(__file__)), "crictl.json"))
    try:
        programs.install(read_json(STATE + "/boot.json"), program)
    except (OSError, StageError) as fault:
        print("crictl is not installed: %s" % fault, flush=True)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(install_crictl())
