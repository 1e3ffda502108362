"""Duty of every node: runs a konnectivity agent as a static pod for each hosted control plane that the policy names.

The program reads its certificates once. So a pod is named after a digest of them, and a renewal or a CA rotation starts a second pod;
the first stops when the second is connected.
"""

from __future__ import annotations

import glob
import hashlib
import http.client
import json
import os
import shutil

import hosts_file
from api import Api, ApiError
from csr import ADDRESSES
from honest.host import PKI, STATE, read, write, write_json
from honest.shapes import Document
from policy import Policy

ANNOTATION = "honest-paas.dev/konnectivity"
MANIFESTS = "/etc/kubernetes/manifests"
FOLDER = STATE + "/konnectivity"
SOURCES = {"ca.crt": PKI + "/ca.crt", "client.pem": "/var/lib/kubelet/pki/kubelet-client-current.pem"}
PREFIX = "konnectivity-"
HEALTH_PORT = 8093
IDLE_SECONDS = 5
# for a new pod to find the other servers
OVERLAP_SECONDS = 15
# for the sessions of a pod that is being replaced
GRACE_SECONDS = 60


def health_address(name: str) -> str:
    """Several pods share the host's network, so each listens on a loopback address of its own."""
    digest = hashlib.sha256(name.encode()).digest()
    return "127.81.%d.%d" % (digest[0], 1 + digest[1] % 254)


def connected(name: str) -> bool:
    return ready_at(health_address(name))


def ready_at(address: str) -> bool:
    connection = http.client.HTTPConnection(address, HEALTH_PORT, timeout=1)
    try:
        connection.request("GET", "/readyz")
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def sync_interval(nodes: int) -> str:
    """Agents dial forever to find restarted servers. Any node's tunnel reaches all nodes, so more nodes can each dial less often."""
    return "%dms" % min(max(500, 250 * nodes), 10_000)


def pod(name: str, container: Document, folder: str, nodes: int) -> Document:
    address, interval = health_address(name), sync_interval(nodes)
    flags = ["--health-server-host=" + address, "--health-server-port=%d" % HEALTH_PORT, "--admin-bind-address=" + address]
    flags += ["--sync-interval=" + interval] + (["--sync-interval-cap=" + interval] if nodes > 12 else [])
    mounts = [{"name": "pki", "mountPath": "/pki", "readOnly": True}, {"name": "hosts", "mountPath": "/etc/hosts", "readOnly": True}]
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "kube-system", "labels": {"k8s-app": "konnectivity-agent"}},
        "spec": {
            "hostNetwork": True,
            "priority": 2000001000,
            "priorityClassName": "system-node-critical",
            "terminationGracePeriodSeconds": GRACE_SECONDS,
            "containers": [dict(container, command=container["command"] + flags, volumeMounts=mounts)],
            "volumes": [
                {"name": "pki", "hostPath": {"path": "%s/%s" % (folder, name), "type": "Directory"}},
                {"name": "hosts", "hostPath": {"path": folder + "/hosts", "type": "File"}},
            ],
        },
    }


class Konnectivity:
    def __init__(self, api: Api, doc: Document, policy: Policy) -> None:
        self.api, self.endpoint, self.policy = api, doc["endpoint"], policy
        self.due = 0.0
        # by the load balancer's port
        self.up: dict[str, bool] = {}
        self.since: dict[str, float] = {}

    def notes(self) -> dict[str, str | None]:
        return {ANNOTATION: json.dumps(self.up, sort_keys=True) if self.up else None}

    def round(self, now: float) -> None:
        # without a policy the API has not answered since this agent started, and what runs stays
        if not self.policy.data:
            return
        request = self.policy.part("move")
        tunnels = {**request.get("tunnels", {}), **self.policy.part("konnectivity")}
        settled = self.up == dict.fromkeys(tunnels, True)
        if (settled and 0 < self.due - now <= IDLE_SECONDS) or not (tunnels or os.path.isdir(FOLDER)):
            return
        self.due = now + IDLE_SECONDS
        if tunnels and not all(map(os.path.exists, SOURCES.values())):
            return
        self.write_hosts(request)
        self.up = {port: self.keep(port, container, now) for port, container in tunnels.items()}
        for name in placed():
            if name.split("-")[1] not in tunnels:
                remove(name)
        if not tunnels:
            shutil.rmtree(FOLDER)

    def write_hosts(self, request: Document) -> None:
        """A control plane machine is its own endpoint, but the servers are behind the load balancer."""
        address, path = self.endpoint["address"], FOLDER + "/hosts"
        text = hosts_file.with_endpoint(read(hosts_file.HOSTS), self.endpoint["name"], address)
        text = hosts_file.with_peers(text, hosts_file.peer_names(request), address)
        if os.path.exists(path):
            hosts_file.overwrite(path, text)
        else:
            write(path, text)

    def keep(self, port: str, container: Document, now: float) -> bool:
        """Whether a pod for that port is connected."""
        files = {name: read(path) for name, path in SOURCES.items()}
        name = "%s%s-%s" % (PREFIX, port, hashlib.sha256(json.dumps([container, files], sort_keys=True).encode()).hexdigest()[:8])
        if name not in placed():
            for file, text in files.items():
                write("%s/%s/%s" % (FOLDER, name, file), text, 0o600)
            # the kubelet would also start a half-written file beside the manifests
            write_json(FOLDER + "/pod.json", pod(name, container, FOLDER, self.nodes()), 0o600)
            shutil.move(FOLDER + "/pod.json", "%s/%s.json" % (MANIFESTS, name))
            print("started the static pod %s" % name, flush=True)
        up = [one for one in placed() if one.split("-")[1] == port and connected(one)]
        if name in up:
            self.since[name] = min(now, self.since.get(name, now))
        replaced = name in up and now - self.since[name] >= OVERLAP_SECONDS
        for old in placed():
            if old != name and old.split("-")[1] == port and (replaced or old not in up):
                remove(old)
                self.since.pop(old, None)
        return bool(up)

    def nodes(self) -> int:
        try:
            return len((self.api.get(ADDRESSES) or {}).get("data") or {})
        except (OSError, ApiError, ValueError, http.client.HTTPException) as cause:
            # only the interval depends on it, and an expired certificate must be replaced while the API is away too
            print("cannot count the nodes: %s" % cause, flush=True)
            return 0


def placed() -> list[str]:
    return sorted(os.path.basename(path)[: -len(".json")] for path in glob.glob("%s/%s*.json" % (MANIFESTS, PREFIX)))


def remove(name: str) -> None:
    os.remove("%s/%s.json" % (MANIFESTS, name))
    shutil.rmtree("%s/%s" % (FOLDER, name), ignore_errors=True)
    print("stopped the static pod %s" % name, flush=True)
