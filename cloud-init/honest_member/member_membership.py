"""Duty: brings the member into etcd, promotes it, and takes it and lost members out when the settings no longer list them."""

from __future__ import annotations

import os
import time

import etcd
import member_migration
import member_start as start
import member_volume as volume
from honest import peer
from honest.host import StageError
from honest.shapes import Document
from member import Member

LOOK_SECONDS = 5
# the API server's shutdown delay, and a minute for its requests
DRAIN_SECONDS = 75


def to_remove(listed: list[Document], answering: set[str], wanted: set[str], suffix: str, own: str) -> str | None:
    """The ID of an unreachable member of this namespace that is not wanted. Members are known by the host of their peer URL.

    The first answering voter of the namespace acts for all, and only if a majority of the remaining voters answers.
    """
    hosts = {one["ID"]: etcd.address_of(one["peerURLs"][0]) for one in listed}
    voters = {hosts[one["ID"]] for one in listed if not one.get("isLearner")}
    if own != min((host for host in voters & answering if host.endswith(suffix)), default=None):
        return None
    for number, host in sorted(hosts.items()):
        rest = voters - {host}
        if host.endswith(suffix) and host not in wanted | answering and 2 * len(rest & answering) > len(rest):
            return str(number)
    return None


class Membership:
    def __init__(self, member: Member) -> None:
        self.member, self.due, self.voting = member, 0.0, False
        if os.path.exists(start.ETCD_CONFIG):
            member.waiting = None
        else:
            # a new pod: the last one has left etcd by now, or has failed to
            member.stay()

    def notes(self) -> dict[str, str]:
        return {}

    def round(self, now: float) -> None:
        if self.member.waiting is not None:
            self.admit()
        elif not self.member.leaving and not now < self.due <= now + LOOK_SECONDS:
            self.look()
            self.due = now + LOOK_SECONDS if self.voting else 0.0

    def admit(self) -> None:
        why = None
        try:
            start.admit(self.member)
        except StageError as cause:
            why = str(cause)
        if why != self.member.waiting:
            print("etcd %s" % ("waits: " + why if why else "may start"), flush=True)
            self.member.waiting = why
            self.member.report_now.set()

    def look(self) -> None:
        member = self.member
        listed = etcd.listed()
        entry = start.own_entry(member, listed or [])
        if listed is None or entry is None or entry.get("isLearner"):
            self.look_from_outside()
            return
        if not self.voting:
            self.voting = True
            volume.mark(peer.QUORUM)
            # with "new", an etcd that lost its data would start an empty cluster
            start.configure(member, "existing")
            member.report_now.set()
        suffix = ".%s.svc" % member.management.namespace
        hosts = [etcd.address_of(one["peerURLs"][0]) for one in listed]
        if all(host in member.settings["members"].values() for host in hosts if host.endswith(suffix)):
            return
        member.management.refresh()
        if member.name in member.settings["members"]:
            urls = [(host, one.get("clientURLs") or []) for host, one in zip(hosts, listed)]
            answering = {host for host, clients in urls if any(etcd.answers(etcd.address_of(url)) for url in clients)}
            lost = to_remove(listed, answering, set(member.settings["members"].values()), suffix, member.host)
            if lost and etcd.ask("127.0.0.1", "/v3/cluster/member/remove", {"ID": lost}):
                print("removed etcd member %x, which is unreachable and no longer wanted" % int(lost), flush=True)
        elif len(listed) > 1:
            member.leave()

    def look_from_outside(self) -> None:
        """The own etcd is starting, is a learner, has no quorum, or was removed. Only another member can tell which."""
        member = self.member
        if volume.lost_data():
            member.management.delete_pod()
            return
        if member_migration.under_way(member):
            # etcd starts only with the present member list, which may have changed since the invitation
            if member.invitation and not volume.has_data():
                start.configure(member, "existing", member.invitation)
            return
        found = start.ask_others(member)
        if found is None:
            return
        host, listed = found
        entry = start.own_entry(member, listed)
        if entry is None:
            print("etcd no longer lists this member; restarting the pod", flush=True)
            volume.mark(volume.REMOVED)
            member.management.delete_pod()
        elif entry.get("isLearner") and entry.get("name"):
            # refused until the learner has caught up
            etcd.ask(host, "/v3/cluster/member/promote", {"ID": entry["ID"]})


def before_etcd_stops(member: Member) -> None:
    """etcd's preStop hook, which the kubelet calls while the API server still drains. On a plain stop etcd hands leadership over itself."""
    if not member.leaving:
        return
    end = time.monotonic() + member.doc["shutdown_delay_seconds"] + DRAIN_SECONDS
    while member_migration.api_server_listens() and time.monotonic() < end:
        time.sleep(0.2)
    if member_migration.under_way(member):
        while member.leaving and not os.path.exists(volume.REMOVED) and time.monotonic() < end:
            time.sleep(0.2)
        return
    while time.monotonic() < end + 10:
        found = start.ask_others(member)
        entry = start.own_entry(member, found[1]) if found else None
        if found and entry is None:
            volume.mark(volume.REMOVED)
            return
        if found and entry:
            if etcd.leading() == int(entry["ID"]):
                etcd.hand_over(member.name)
            # asked of another: a member that removes itself stops before it answers
            etcd.ask(found[0], "/v3/cluster/member/remove", {"ID": entry["ID"]})
        time.sleep(0.3)
