"""Duty: reports what is wrong with the member, and repairs an etcd that is out of space. The kubelet restarts what has stopped."""

from __future__ import annotations

import json

import health
import probe
from api import Api
from heal import Healer
from member import API_PORT, VOLUME, Member
from policy import Policy

STARTING_SECONDS = 60


class Health(Healer):
    def __init__(self, member: Member, api: Api, policy: Policy) -> None:
        super().__init__(api, member.doc, member.name, policy)
        self.member, self.api = member, api
        self.since: dict[str, float] = {}

    def forbidden(self, wanted: bool) -> str | None:
        return None if wanted else "self_heal is off"

    def look(self, now: float) -> None:
        wanted, waiting = self.wanted(), self.member.waiting
        found = health.disk_problems(probe.disks((VOLUME,)))
        if waiting is None:
            self.since = {name: self.since.get(name, now) for name in probe.static_pods("127.0.0.1", API_PORT)}
            found += ["%s does not answer" % name for name, since in self.since.items() if now - since > STARTING_SECONDS]
            found += self.no_space(wanted, now)
        self.tell(found, now)
        self.flush()
        found += ["etcd has not started: " + waiting] if waiting else []
        self.text = json.dumps({"problems": found, "healed": self.healed, "self_heal": wanted, "maintenance": None}, sort_keys=True)
