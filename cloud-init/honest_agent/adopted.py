"""The program of the DaemonSet on an adopted kubeadm cluster's nodes, which have no node agent.

On every node it makes the new endpoint's names resolve. On a control plane node it also takes part in the migration, and afterwards
forwards the API port to the new endpoint, because kubelets and users still have the old address.
"""

from __future__ import annotations

import base64
import contextlib
import glob
import http.client
import json
import os
import re
import shutil
import sys
import time
import urllib.parse

import hosts_file
import konnectivity
from adopted_forward import Forwarder
from api import Api, ApiError
from honest.host import PKI, STATE, read, write
from honest.shapes import Document
from move import Move
from move_etcd import LocalEtcd
from move_probe import Probe
from policy import Policy

ANNOTATION = "honest-paas.dev/adoption"
MANIFESTS = "/etc/kubernetes/manifests"
PARKED = STATE + "/moved-manifests"
SNAPSHOT = STATE + "/before-adoption.db"
KUBELET_CONF = "/etc/kubernetes/kubelet.conf"
KUBELET_CERTIFICATE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
NODE_HOSTS = "/host/etc/hosts"
POD_HOSTS = "/var/lib/kubelet/pods/*/etc-hosts"
API_SERVER, ETCD = "kube-apiserver.yaml", "etcd.yaml"
CONTROLLERS = ("kube-controller-manager.yaml", "kube-scheduler.yaml")
ETCD_FILES = (PKI + "/etcd/ca.crt", PKI + "/etcd/peer.crt", PKI + "/etcd/peer.key")
FAILURES = (OSError, ApiError, ValueError, KeyError, http.client.HTTPException)
# longer than the grace period after which the kubelet kills a static pod
STOP_SECONDS = 90


def flag(manifest: str, name: str) -> str | None:
    """A flag of a static pod, whether it runs or is parked."""
    for folder in (MANIFESTS, PARKED):
        with contextlib.suppress(FileNotFoundError):
            found = re.search(r"--%s=([^\s\"']+)" % name, read("%s/%s" % (folder, manifest)))
            return found.group(1) if found else None
    return None


def relocate(names: tuple[str, ...], source: str, target: str) -> None:
    os.makedirs(target, exist_ok=True)
    for name in names:
        with contextlib.suppress(FileNotFoundError):
            shutil.move("%s/%s" % (source, name), "%s/%s" % (target, name))


def write_names(names: list[str], address: str) -> None:
    """A pod in the host's network, such as etcd, has a copy of the node's file."""
    hosts_file.overwrite(NODE_HOSTS, hosts_file.with_peers(read(NODE_HOSTS), names, address))
    for path in glob.glob(POD_HOSTS):
        with contextlib.suppress(FileNotFoundError):
            text = read(path)
            if "(host network)" in text.partition("\n")[0]:
                hosts_file.overwrite(path, hosts_file.with_peers(text, names, address))


def save_snapshot(etcd: LocalEtcd) -> None:
    """etcd's JSON API sends the file in lines of base64. The last says that nothing remains."""
    connection = etcd.link.open()[0]
    try:
        connection.request("POST", "/v3/maintenance/snapshot", "{}")
        remaining = True
        with open(os.open(SNAPSHOT + ".part", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
            for line in connection.getresponse():
                result = json.loads(line)["result"]
                file.write(base64.b64decode(result["blob"]))
                remaining = bool(result.get("remaining_bytes"))
            file.flush()
            os.fsync(file.fileno())
        if remaining:
            raise OSError("the snapshot ended early")
    finally:
        etcd.link.close()
    os.rename(SNAPSHOT + ".part", SNAPSHOT)


class StaticPods:
    """move.Host for kubeadm's control plane. Its state is where the manifests are."""

    def __init__(self, endpoint: Document) -> None:
        self.endpoint = endpoint
        self.forwarder = Forwarder(int(flag(API_SERVER, "secure-port") or 6443), (endpoint["address"], endpoint["port"]))

    def drained(self) -> bool:
        if not os.path.exists("%s/%s" % (PARKED, API_SERVER)):
            return False
        if not self.forwarder.running:
            self.drain()
        return True

    def drain(self) -> None:
        # read only at the kubelet's next start: after a reboot nothing forwards until the kubelet has started this pod
        server = "server: https://%(name)s:%(port)d" % self.endpoint
        hosts_file.overwrite(KUBELET_CONF, re.sub(r"server: \S+", server, read(KUBELET_CONF)))
        relocate((API_SERVER, *CONTROLLERS), MANIFESTS, PARKED)
        deadline = time.monotonic() + STOP_SECONDS
        while not self.forwarder.start():
            if time.monotonic() > deadline:
                raise OSError("the API server still listens, although its manifest is gone")
            time.sleep(0.05)

    def resume(self) -> None:
        self.forwarder.stop()
        relocate((*CONTROLLERS, API_SERVER), PARKED, MANIFESTS)

    def left(self) -> None:
        relocate((ETCD,), MANIFESTS, PARKED)

    def join(self, member: int, peers: dict[str, str]) -> None:
        raise OSError("an adopted node cannot join etcd again")


class Node:
    def __init__(self, name: str, settings: Document) -> None:
        self.name, self.settings = name, settings
        server = urllib.parse.urlsplit(re.findall(r"server: (\S+)", read(KUBELET_CONF))[0])
        self.api = Api(server.hostname, server.port or 443, KUBELET_CERTIFICATE)
        self.policy = Policy(self.api)
        self.policy.seconds = 2
        self.noted: dict[str, str | None] = {}
        self.move: Move | None = None
        url = flag(ETCD, "initial-advertise-peer-urls")
        if url:
            self.pods, self.etcd = StaticPods(settings["endpoint"]), LocalEtcd(ETCD_FILES)
            self.move = Move(url, lambda: self.policy.part("move"), self.pods, self.etcd, Probe(ETCD_FILES, PKI + "/ca.crt"))

    def prepare(self) -> str:
        """Returns "ready", or what failed."""
        try:
            write_names(self.settings["names"], self.settings["endpoint"]["address"])
            # asking also resumes the forwarding after a restart, when the API may be reachable only through it
            if self.move and not self.pods.forwarder.running and not self.move_runs() and not self.pods.drained():
                self.snapshot_once()
        except FAILURES as cause:
            return "%s: %s" % (type(cause).__name__, cause)
        return "ready"

    def move_runs(self) -> bool:
        return bool(self.move and self.move.thread and self.move.thread.is_alive())

    def snapshot_once(self) -> None:
        if not os.path.exists(SNAPSHOT + "." + self.settings["uid"]):
            save_snapshot(self.etcd)
            write(SNAPSHOT + "." + self.settings["uid"], "")

    def round(self, now: float) -> None:
        state = self.prepare()
        self.policy.read(now)
        if self.move and (state == "ready" or self.move_runs()):
            self.move.round(now)
        tunnels = json.dumps({self.settings["konnectivity_port"]: konnectivity.ready_at("127.81.0.1")})
        notes = {ANNOTATION: state, konnectivity.ANNOTATION: tunnels, **(self.move.notes() if self.move else {})}
        if notes != self.noted:
            try:
                self.api.note(self.name, {"annotations": notes})
                self.noted = notes
            except FAILURES as cause:
                print("cannot annotate the Node: %s" % cause, flush=True)


def main() -> None:
    node = Node(os.environ["NODE_NAME"], json.loads(sys.argv[1]))
    while True:
        node.round(time.time())
        time.sleep(1)


if __name__ == "__main__":
    main()
