"""A hosted member's part in a migration. It takes the request from its namespace, never from the cluster that it serves."""

from __future__ import annotations

import json
import socket
import time

import etcd
import hosts_file
import member_egress
import member_volume as volume
from honest.host import PKI, read_json, write_json
from honest.shapes import Document
from member import API_PORT, VOLUME, Duty, Member
from move import Move
from move_etcd import LocalEtcd
from move_probe import SECONDS, Probe, directly

# the member ids that this volume was given as a learner, oldest first
LEARNERS = VOLUME + "/learners.json"


def under_way(member: Member) -> bool:
    """From the creation of the member until the migration is done, only the migration changes etcd's membership."""
    return bool(member.settings["move"]) and member.migration.get("state") != "done"


def api_server_listens() -> bool:
    try:
        socket.create_connection(("127.0.0.1", API_PORT), 3).close()
    except ConnectionRefusedError:
        return False
    except OSError:
        return True
    return True


class Pod:
    """Only the deletion of the pod stops its API server. etcd's preStop hook then waits until the member has left."""

    def __init__(self, member: Member) -> None:
        self.member = member

    def drained(self) -> bool:
        if self.member.leaving and api_server_listens():
            self.drain()
        return self.member.leaving

    def drain(self) -> None:
        self.member.leave()
        while api_server_listens():
            time.sleep(0.2)

    def resume(self) -> None:
        self.member.stay()

    def left(self) -> None:
        volume.mark(volume.REMOVED)

    def join(self, member: int, peers: dict[str, str]) -> None:
        earlier = read_json(LEARNERS) or []
        if member in earlier[:-1]:
            return
        if member not in earlier:
            if volume.has_data():
                # the next pod sets the data aside
                volume.mark(volume.REMOVED)
                self.member.management.delete_pod()
                return
            write_json(LEARNERS, earlier + [member])
        self.member.invitation = peers


class PodMove:
    def __init__(self, member: Member) -> None:
        self.member = member
        self.reported: Document = {}
        tls = member.doc["etcd"]["config"]["peer-transport-security"]
        # a machine's etcd accepts only a certificate without names from an address that is not the member's
        nameless = (tls["trusted-ca-file"], tls["client-cert-file"], tls["client-key-file"])
        local = LocalEtcd((etcd.PKI + "ca.crt", etcd.PKI + "peer.crt", etcd.PKI + "peer.key"))
        probe = Probe(nameless, PKI + "/ca.crt", self.dial)
        self.move = Move(member.peer_url, lambda: member.migration, Pod(member), local, probe)

    def is_sibling(self, host: str) -> bool:
        return host.endswith(".%s.svc" % self.member.management.namespace)

    def dial(self, host: str, port: int) -> socket.socket:
        """Root on a control plane machine can give an etcd member any address, so none is dialled from the management network."""
        return directly(host, port) if self.is_sibling(host) else member_egress.tunnel(host, port, SECONDS)

    def notes(self) -> dict[str, str | None]:
        return self.move.notes()

    def round(self, now: float) -> None:
        member = self.member
        if self.move.report != self.reported:
            self.reported = self.move.report
            member.report_now.set()
        hosts = hosts_file.peer_hosts(member.migration)
        etcd.remote = self.move.answering([host for host in hosts if not self.is_sibling(host)])
        self.move.round(now)
        member.migration = json.loads(member.management.data("move").get("request", "{}")) if member.settings["move"] else {}


def duties(member: Member) -> list[Duty]:
    """They run from the start of the agent, also while the member waits to join."""
    return [PodMove(member)]
