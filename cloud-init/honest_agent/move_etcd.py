"""The local etcd member's JSON API, as far as a migration needs it."""

from __future__ import annotations

import base64
import json
from typing import NamedTuple

from honest.shapes import Document
from link import Link
from move_step import Peer

# outside /registry, so no Kubernetes user can read or write it
KEY = base64.b64encode(b"/honest-paas/move").decode()
SECONDS = 4


class Refused(ValueError):
    """etcd answered with an error. It refuses membership changes for five seconds after the last one, so callers try again."""


class Record(NamedTuple):
    serial: int
    leaving: int
    revision: int


class LocalEtcd:
    def __init__(self, files: tuple[str, str, str], port: int = 2379) -> None:
        """files: CA, certificate and key."""
        self.link = Link("127.0.0.1", port, files, SECONDS)

    def call(self, path: str, body: Document, reads: bool = False) -> Document:
        status, text = self.link.send("POST", "/v3/" + path, json.dumps(body), {"content-type": "application/json"}, reads=reads)
        answer: Document = json.loads(text)
        if status != 200:
            raise Refused(answer.get("message", "HTTP %d" % status))
        return answer

    def members(self) -> tuple[Peer, ...]:
        """Only a voter with quorum answers."""
        listed = self.call("cluster/member/list", {"linearizable": True}, True)["members"]
        return tuple(Peer(int(m["ID"]), m.get("name", ""), m["peerURLs"][0], bool(m.get("isLearner"))) for m in listed)

    def status(self) -> tuple[int, int]:
        """The ids of this member and of the leader."""
        found = self.call("maintenance/status", {}, True)
        return int(found["header"]["member_id"]), int(found.get("leader", 0))

    def record(self) -> Record:
        for entry in self.call("kv/range", {"key": KEY}, True).get("kvs", []):
            data = json.loads(base64.b64decode(entry["value"]))
            return Record(data["serial"], data["leaving"], int(entry["mod_revision"]))
        return Record(0, 0, 0)

    def write(self, record: Record) -> None:
        """Does nothing if the record has changed since its `revision`."""
        value = base64.b64encode(json.dumps({"serial": record.serial, "leaving": record.leaving}).encode()).decode()
        same = {"key": KEY, "target": "MOD", "result": "EQUAL", "mod_revision": str(record.revision)}
        self.call("kv/txn", {"compare": [same], "success": [{"request_put": {"key": KEY, "value": value}}]})

    def add(self, peer: Peer) -> None:
        self.call("cluster/member/add", {"peerURLs": [peer.url], "isLearner": True})

    def promote(self, peer: Peer) -> None:
        self.call("cluster/member/promote", {"ID": str(peer.id)})

    def remove(self, peer: Peer) -> None:
        self.call("cluster/member/remove", {"ID": str(peer.id)})

    def transfer(self, peer: Peer) -> None:
        self.call("maintenance/transfer-leadership", {"targetID": str(peer.id)})
