"""What every duty of a hosted member shares: its document, its settings, both clusters, and how it is stopped.

provider/cluster/hosted/members/layout.ts has the same names, paths and ports.
"""

from __future__ import annotations

import contextlib
import os
import threading
from typing import Protocol

from honest.host import STATE, now, read_json, write
from honest.shapes import Document
from member_management import Management

CONFIG = "/etc/kubernetes"
DOCUMENT = "/run/honest-paas/document/member.json"
VOLUME = STATE + "/etcd-disk"
# on the volume, so that a restart at any point of leaving continues it
LEAVING = VOLUME + "/leaving"
API_PORT, ETCD_PORT, AGENT_PORT = 6443, 2379, 2382


class Duty(Protocol):
    def round(self, now: float) -> None:
        """Called every second. Work that takes longer than a few seconds belongs in a thread."""

    def notes(self) -> dict[str, str] | dict[str, str | None]:
        """Annotations for the member's report."""


class Member:
    def __init__(self, doc: Document, management: Management) -> None:
        self.doc, self.management = doc, management
        self.name: str = doc["node"]["name"]
        self.host: str = doc["host"]
        self.peer_url: str = doc["peer_url"]
        # why etcd may not start yet; None once it may
        self.waiting: str | None = "the agent is starting"
        # the request of a migration, and the peer URLs by name with which it lets this member start as a learner
        self.migration: Document = {}
        self.invitation: dict[str, str] | None = None
        self.report_now = threading.Event()

    @property
    def settings(self) -> Document:
        """{"members": {name: host}, "move", ...}; at most a few seconds old while the management API answers."""
        return self.management.settings

    def siblings(self) -> list[str]:
        """The hosts of the other members in this namespace."""
        return [host for name, host in sorted(self.settings["members"].items()) if name != self.name]

    @property
    def leaving(self) -> bool:
        return os.path.exists(LEAVING)

    def leave(self) -> None:
        """Deletes the pod. Its API server drains and stops; then leadership is handed over and the member removed from etcd.

        If that fails, the next pod is a member as before. Otherwise it waits until it is wanted again, and joins as a learner.
        """
        write(LEAVING, now() + "\n")
        self.management.delete_pod()

    def stay(self) -> None:
        with contextlib.suppress(FileNotFoundError):
            os.remove(LEAVING)


def load_document() -> Document:
    """The document of this revision, completed with what differs between the members."""
    doc: Document = read_json(DOCUMENT)
    doc["node"].update(name=os.environ["HONEST_NODE"])
    doc.update(host=os.environ["HONEST_HOST"], peer_url=os.environ["HONEST_PEER_URL"])
    return doc
