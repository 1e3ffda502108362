"""The next step of a control plane migration, as a pure function. Every voting member's agent runs it.

Members are exchanged one at a time. A new one joins, and when its API server serves, an old one removes itself: it claims the turn
in etcd, drains its API server, hands over leadership and leaves. Because an agent takes only its own member out of service, a decision
that is out of date cannot race with a reversal. A reversal is the same function with the other members as target.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

MAX_ROUND_TRIP_MS = 50


class Peer(NamedTuple):
    """An etcd member. Its name is empty until its first start."""

    id: int
    name: str
    url: str
    learner: bool


class Link(NamedTuple):
    """What a member's peer port answered."""

    round_trip_ms: float
    minor: str


class View(NamedTuple):
    """What one voter knows. `members`, `serial` and `leaving` are from linearizable reads."""

    me: Peer
    members: tuple[Peer, ...]
    leader: int
    # the request: its serial number, the target's names by peer URL, and whether old members stay
    wanted: int
    target: Mapping[str, str]
    hold: bool
    # the record in etcd: the newest request that any agent has seen, and the member whose turn it is to leave
    serial: int
    leaving: int
    # by member id; absent if it does not answer
    links: Mapping[int, Link]
    # members that have not answered for a long time
    lost: frozenset[int]
    # names of the members whose API server was ready behind the load balancer since the record last changed
    serving: frozenset[str]
    # this member's API server is stopped
    drained: bool
    # no other API server has been seen for a long time
    alone: bool


class Step(NamedTuple):
    action: str
    peer: Peer | None = None
    why: str = ""


def wait(why: str) -> Step:
    return Step("wait", None, why)


def label(peer: Peer, view: View) -> str:
    return peer.name or view.target.get(peer.url, peer.url)


def next_step(view: View) -> Step:
    if view.leaving == view.me.id:
        return leave(view)
    if view.drained:
        return Step("resume")
    if view.wanted != view.serial:
        return Step("record") if view.wanted > view.serial else wait("another member has a newer request")
    return clear(view) or join(view) or retire(view)


def leave(view: View) -> Step:
    """It is this member's turn. Once drained it leaves even after a reversal: the API server of a pod cannot be started again."""
    others = [m for m in view.members if m != view.me and not m.learner and m.name in view.serving]
    if not view.drained and (view.me.url in view.target or view.hold):
        return Step("release")
    if not others:
        return Step("release") if view.alone else wait("no other API server is ready behind the load balancer")
    if not view.drained:
        return Step("drain")
    if view.leader == view.me.id:
        return Step("transfer", min(others, key=lambda m: (m.url not in view.target, m.name)))
    return Step("leave")


def clear(view: View) -> Step | None:
    """Members that block the migration and cannot remove themselves."""
    voters = [m for m in view.members if not m.learner]
    # etcd has quorum. If those that answer are too few for it, the probes fail although the members are alive
    sure = 2 * len([m for m in voters if m.id in view.links]) > len(voters)
    for peer in view.members:
        wanted, lost = peer.url in view.target, peer.id in view.lost
        # a learner that has lost its data can only start again under a new id
        if peer.learner and (not wanted or (lost and peer.name)):
            return Step("remove", peer)
        if lost and sure and not wanted and not view.hold:
            return Step("remove", peer)
    return None


def join(view: View) -> Step | None:
    for peer in view.members:
        if peer.learner:
            why = unfit(view.links.get(peer.id) if peer.name else None, view.links.get(view.me.id))
            return wait("the learner %s %s" % (label(peer, view), why)) if why else Step("promote", peer)
    missing = sorted(set(view.target) - {m.url for m in view.members})
    one_has_arrived, too_many = len(missing) < len(view.target), len(view.members) > len(view.target)
    if not missing or (one_has_arrived and too_many and not view.hold):
        return None
    return Step("add", Peer(0, view.target[missing[0]], missing[0], True))


def unfit(link: Link | None, own: Link | None) -> str | None:
    if link is None or own is None:
        return "has not started, or its peer port cannot be reached"
    if link.minor != own.minor:
        return "runs etcd %s, but this member runs %s" % (link.minor, own.minor)
    if link.round_trip_ms >= MAX_ROUND_TRIP_MS:
        return "is too far away: the round trip takes %d ms, the limit is %d ms" % (link.round_trip_ms, MAX_ROUND_TRIP_MS)
    return None


def retire(view: View) -> Step:
    """There is no learner, and either all of the target vote or there is a voter too many."""
    old = [m for m in view.members if m.url not in view.target]
    # a machine may be unable to reach itself through its load balancer
    unseen = sorted({view.target[m.url] for m in view.members if m not in old} - view.serving - {view.me.name})
    if unseen:
        return wait("the API server of %s is not ready behind the load balancer" % ", ".join(unseen))
    if not old or view.hold:
        return Step("held" if old else "done")
    turn = [m for m in view.members if m.id == view.leaving]
    if turn:
        return wait("%s is leaving" % turn[0].name)
    silent = [m.name for m in view.members if m.id not in view.links]
    if silent:
        return wait("%s cannot be reached" % ", ".join(silent))
    return Step("claim") if view.me in old else wait("%s must leave" % ", ".join(sorted(m.name for m in old)))
