"""A control plane machine's part in a migration. After it has left etcd it is an ordinary node until it is deleted."""

from __future__ import annotations

import contextlib
import glob
import os
import re
import shutil
import threading
import time

import asked
import etcd
import hosts_file
import retire
from honest.host import PKI, STATE, read, read_json, write, write_json
from honest.shapes import Document
from move import Move
from move_etcd import LocalEtcd
from move_probe import Probe
from policy import SECONDS, Policy

# "draining", "drained" or "left". It survives a reboot, unlike the marker of a graceful shutdown
OUT = hosts_file.MOVED_OUT
PARKED = STATE + "/moved-manifests"
MANIFESTS = "/etc/kubernetes/manifests"
KUBELET_CONF = "/etc/kubernetes/kubelet.conf"
COMPONENTS = ("kube-apiserver.yaml", "kube-controller-manager.yaml", "kube-scheduler.yaml")
POD_HOSTS = "/var/lib/kubelet/pods/*/etc-hosts"
DISK = retire.MOUNT
# the boot stage knows peers only as address:2380, so the agent overrides the member list of a first start
OVERRIDE = "/run/honest-etcd-move.env"
DROP_IN = "/run/systemd/system/honest-etcd.service.d/move.conf"
FILES = (PKI + "/etcd/ca.crt", PKI + "/etcd/peer.crt", PKI + "/etcd/peer.key")
POLICY_SECONDS = 2


def systemctl(*args: str) -> None:
    why = retire.program("systemctl", *args)
    if why:
        raise OSError(why)


def state() -> str | None:
    try:
        return read(OUT)
    except FileNotFoundError:
        return None


def move_manifests(source: str, target: str) -> None:
    os.makedirs(target, exist_ok=True)
    for name in COMPONENTS:
        with contextlib.suppress(FileNotFoundError):
            shutil.move("%s/%s" % (source, name), "%s/%s" % (target, name))


class Machine:
    def __init__(self, doc: Document) -> None:
        self.doc, self.lock = doc, threading.Lock()

    def drained(self) -> bool:
        # an agent was killed half-way, and the kubelet may be stopped
        if state() == "draining":
            self.drain()
        return state() is not None

    def drain(self) -> None:
        write(OUT, "draining")
        self.point_endpoint()
        endpoint = "server: https://%(name)s:%(port)d" % self.doc["endpoint"]
        write(KUBELET_CONF, re.sub(r"server: \S+", endpoint, read(KUBELET_CONF)), 0o600)
        # the kubelet would cut the API server's shutdown delay short
        systemctl("stop", "kubelet")
        try:
            why = retire.stop_components()
            if why:
                raise OSError(why)
            move_manifests(MANIFESTS, PARKED)
        finally:
            systemctl("start", "kubelet")
        write(OUT, "drained")

    def resume(self) -> None:
        move_manifests(PARKED, MANIFESTS)
        os.remove(OUT)
        self.point_endpoint()

    def left(self) -> None:
        if state() != "left":
            systemctl("stop", "honest-etcd")
            write(OUT, "left")

    def join(self, member: int, peers: dict[str, str]) -> None:
        if not os.path.ismount(DISK):
            raise OSError("the etcd disk is not mounted yet")
        earlier = read_json(DISK + "/learners.json") or []
        if member in earlier[:-1]:
            return
        write(OVERRIDE, "ETCD_INITIAL_CLUSTER=%s\n" % ",".join("%s=%s" % pair for pair in sorted(peers.items())))
        if not os.path.exists(DROP_IN):
            write(DROP_IN, "[Service]\nEnvironmentFile=-%s\n" % OVERRIDE)
            systemctl("daemon-reload")
        data, served = DISK + "/etcd/member", os.path.isdir(DISK + "/etcd/member/wal")
        if member not in earlier:
            if served:
                # the others removed it while it was unreachable
                if state() is None and os.path.exists(DISK + "/had-quorum"):
                    self.drain()
                systemctl("stop", "honest-etcd")
                shutil.rmtree(DISK + "/before-move", ignore_errors=True)
                os.rename(data, DISK + "/before-move")
            write_json(DISK + "/learners.json", earlier + [member])
        # with these two the boot stage takes the disk for a member's, and goes on to start etcd
        write_json(DISK + "/start.json", {"state": "existing", "members": self.doc["members"], "number": self.doc["etcd"]["number"]})
        os.makedirs(data, mode=0o700, exist_ok=True)
        if state() is not None:
            write(OUT, "drained")
            systemctl("start", "--no-block", "honest-etcd")

    def point_endpoint(self) -> None:
        """A control plane machine is its own endpoint only while it has an API server. Pods in the host's network have copies."""
        endpoint = self.doc["endpoint"]
        with self.lock:
            own = state() is None and os.path.exists(DISK + "/had-quorum")
            for path in [hosts_file.HOSTS, *glob.glob(POD_HOSTS)]:
                with contextlib.suppress(FileNotFoundError):
                    address = self.doc["address"] if own else endpoint["address"]
                    hosts_file.overwrite(path, hosts_file.with_endpoint(read(path), endpoint["name"], address))

    def name_peers(self, request: Document) -> None:
        with self.lock:
            text = hosts_file.with_peers(read(hosts_file.HOSTS), hosts_file.peer_names(request), self.doc["endpoint"]["address"])
            hosts_file.overwrite(hosts_file.HOSTS, text)


class MachineMove:
    """The duty. The request is kept on disk, because after a reboot etcd needs its peers' names before the API can answer."""

    def __init__(self, doc: Document, policy: Policy) -> None:
        self.policy, self.machine, self.joins = policy, Machine(doc), bool(doc.get("joins"))
        self.request: Document = read_json(STATE + "/move.json") or {}
        self.url, self.pointed = "https://%s:2380" % doc["address"], 0.0
        self.move = Move(self.url, lambda: self.request, self.machine, LocalEtcd(FILES), Probe(FILES, PKI + "/ca.crt"))

    @property
    def moving(self) -> bool:
        return self.request.get("state") == "moving"

    @property
    def out(self) -> bool:
        return state() is not None

    def notes(self) -> dict[str, str | None]:
        return self.move.notes()

    def round(self, now: float) -> None:
        # a migration begins with a request for a snapshot, which arrives sooner than the policy
        eager = self.request.get("state") in ("preparing", "moving") or asked.snapshot()
        self.policy.seconds = POLICY_SECONDS if eager else SECONDS
        wanted = self.policy.part("move") if self.policy.data else self.request
        if wanted or self.request:
            self.machine.name_peers(wanted)
        if wanted != self.request:
            write_json(STATE + "/move.json", wanted)
            self.request = wanted
        if (self.out or self.joins or self.request) and abs(time.monotonic() - self.pointed) >= POLICY_SECONDS:
            self.joins = self.joins and not os.path.exists(DISK + "/had-quorum")
            self.machine.point_endpoint()
            self.pointed = time.monotonic()
        if not self.moving and os.path.exists(OVERRIDE):
            os.remove(OVERRIDE)
        etcd.remote = self.move.answering(hosts_file.peer_names(self.request))
        self.move.round(now)
