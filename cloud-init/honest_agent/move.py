"""Runs a control plane migration on one member, whether a machine or a pod: observes, asks move_step, and acts.

It keeps nothing that matters in memory, so an agent can be killed at any point. provider/cluster/hosted/move/request.ts writes the request.
"""

from __future__ import annotations

import json
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Protocol

from honest.shapes import Document
from hosts_file import host_of
from move_etcd import LocalEtcd, Record
from move_probe import UNREACHABLE, Probe
from move_step import Link, Peer, Step, View, label, next_step

ANNOTATION = "honest-paas.dev/move"
ROUND_SECONDS, SLOWEST_ROUND_SECONDS = 0.5, 3
LOST_SECONDS = 60
SEEN_SECONDS = 15
ALONE_SECONDS = 30
# the leader's agent changes the membership; the others do if it has not for this long
DEFER_SECONDS = 10
# connections to the load balancer in one round
SAMPLES = 8


class Host(Protocol):
    """What differs between machines, pods and adopted nodes. Every method may be called again after a crash."""

    def drained(self) -> bool:
        """Whether the API server is stopped for the migration."""

    def drain(self) -> None:
        """Stops the API server gracefully, and the controllers. etcd keeps running."""

    def resume(self) -> None:
        """Undoes `drain`."""

    def left(self) -> None:
        """The member is out of etcd: stops etcd, and keeps its data."""

    def join(self, member: int, peers: dict[str, str]) -> None:
        """Starts etcd as that learner, with these peer URLs by name. Data of another member id is set aside first."""


def pause_after(unchanged_seconds: float) -> float:
    """Every member probes every other. In a long wait, that must not starve the etcd or API server that is being waited for."""
    return min(max(ROUND_SECONDS, unchanged_seconds / 4), SLOWEST_ROUND_SECONDS)


class Move:
    def __init__(self, url: str, request: Callable[[], Document], host: Host, etcd: LocalEtcd, probe: Probe) -> None:
        """url: this member's peer URL. request: the newest one; empty outside a migration."""
        self.url, self.request, self.host, self.etcd, self.probe = url, request, host, etcd, probe
        self.thread: threading.Thread | None = None
        self.fault: Exception | None = None
        self.report: Document = {}
        # by host: whether it answered at the last look
        self.reachable: dict[str, bool] = {}
        self.heard: dict[int, float] = {}
        # the best round trip to each member that answers: a busy moment is no distance
        self.nearest: dict[int, Link] = {}
        self.seen: dict[str, float] = {}
        self.record = Record(0, 0, -1)
        self.recorded_at = self.step_since = self.reported_at = self.looked = 0.0
        self.step = Step("wait")

    def round(self, now: float) -> None:
        """The work runs in a thread, because draining takes longer than a round may."""
        fault, self.fault = self.fault, None
        if fault:
            raise fault
        if self.request() and not (self.thread and self.thread.is_alive()):
            self.thread = threading.Thread(target=self.run, daemon=True)
            self.thread.start()

    def notes(self) -> dict[str, str | None]:
        return {ANNOTATION: json.dumps(self.report, sort_keys=True) if self.report else None}

    def answering(self, hosts: list[str]) -> dict[str, bool]:
        """For etcd.remote."""
        return {host: self.reachable.get(host, False) for host in hosts}

    def run(self) -> None:
        try:
            while request := self.request():
                self.once(request, time.monotonic())
                time.sleep(pause_after(time.monotonic() - self.reported_at))
        except Exception as cause:
            # a fault of the agent ends it, as everywhere else
            self.fault = cause
        self.report, self.reachable = {}, {}

    def once(self, request: Document, now: float) -> None:
        report = {"serial": request["serial"], "step": request["state"], "why": ""}
        if request["state"] != "moving":
            self.reachable = {}
        else:
            try:
                report.update(self.advance(request, now))
            except (*UNREACHABLE, subprocess.SubprocessError) as cause:
                report.update(step="wait", why="%s failed: %s" % (self.step.action, cause))
        if report != self.report:
            print("migration: %s %s" % (report["step"], report["why"]), flush=True)
            self.reported_at = now
        self.report = report

    def advance(self, request: Document, now: float) -> Document:
        view = self.observe(request, now)
        if view is None:
            return {"step": "outside", "why": self.outside(request)}
        step = next_step(view)
        if step != self.step:
            self.step, self.step_since = step, now
        shared = step.action in ("add", "promote", "remove")
        if not shared or view.leader == view.me.id or now - self.step_since >= DEFER_SECONDS:
            self.act(step, view)
        voters = sorted(m.name for m in view.members if not m.learner)
        return {"step": step.action, "why": label(step.peer, view) if step.peer else step.why, "voters": voters}

    def observe(self, request: Document, now: float) -> View | None:
        """None unless this member votes and has quorum."""
        try:
            record, members, (me, leader) = self.etcd.record(), self.etcd.members(), self.etcd.status()
        except UNREACHABLE:
            return None
        mine = [m for m in members if m.id == me]
        if not mine:
            return None
        # silence counts only while this member was able to listen
        if now - self.looked > LOST_SECONDS / 2:
            self.heard, self.record = {}, self.record._replace(revision=-1)
        self.looked = now
        if record != self.record:
            self.record, self.recorded_at, self.seen = record, now, {}
        target = {m["peer_url"]: m["name"] for m in request["to"]}
        links = self.links(members, now)
        arrived = {target[m.url] for m in members if m.url in target}
        if record.leaving == me or (arrived and not any(m.learner for m in members)):
            self.sample(request["endpoint"], {m.name for m in members if m.id != me}, arrived - {mine[0].name}, now)
        return View(
            me=mine[0],
            members=members,
            leader=leader,
            wanted=request["serial"],
            target=target,
            hold=request["hold"],
            serial=record.serial,
            leaving=record.leaving,
            links=links,
            lost=frozenset(m.id for m in members if m.id != me and now - self.heard[m.id] >= LOST_SECONDS),
            serving=frozenset(name for name, at in self.seen.items() if now - at < SEEN_SECONDS),
            drained=self.host.drained(),
            alone=now - max([self.recorded_at, *self.seen.values()]) >= ALONE_SECONDS,
        )

    def links(self, members: tuple[Peer, ...], now: float) -> dict[int, Link]:
        found = {m.id: link for m in members if m.name and (link := self.probe.link(m.url))}
        self.heard = {m.id: now if m.id in found or not m.name else self.heard.get(m.id, now) for m in members}
        self.reachable = {host_of(m.url): m.id in found for m in members}
        self.nearest = {number: min(link, self.nearest.get(number, link)) for number, link in found.items()}
        return self.nearest

    def sample(self, endpoint: Document, others: set[str], wanted: set[str], now: float) -> None:
        for _ in range(SAMPLES):
            fresh = {name for name, at in self.seen.items() if now - at < SEEN_SECONDS / 2}
            if fresh and wanted <= fresh:
                return
            self.seen.update(dict.fromkeys(self.probe.served_by(endpoint) & others, now))

    def act(self, step: Step, view: View) -> None:
        changed = {"record": {"serial": view.wanted}, "claim": {"leaving": view.me.id}, "release": {"leaving": 0}}.get(step.action)
        if changed:
            self.etcd.write(self.record._replace(**changed))
        elif step.action in ("drain", "resume"):
            getattr(self.host, step.action)()
            # what was seen before is as old as the drain took
            self.record = self.record._replace(revision=-1)
        elif step.action == "leave":
            self.etcd.remove(view.me)
            self.host.left()
        elif step.peer:
            getattr(self.etcd, step.action)(step.peer)

    def outside(self, request: Document) -> str:
        """This member does not vote, or has no quorum. It follows what the others say about it, and returns that."""
        self.step = Step("join")
        views = (self.probe.members(one["peer_url"]) for one in request["from"] + request["to"] if one["peer_url"] != self.url)
        known: tuple[Peer, ...] = ()
        # a member that is cut off may not have heard of this one yet
        for members in views:
            known = members or known
            if self.url in [m.url for m in members]:
                break
        return self.follow(known, {m["peer_url"]: m["name"] for m in request["to"]}) if known else "no other member can be reached"

    def follow(self, members: tuple[Peer, ...], target: dict[str, str]) -> str:
        mine = [m for m in members if m.url == self.url]
        if not mine:
            # a member that removes itself may stop before it can answer
            if self.url not in target and self.host.drained():
                self.host.left()
            return "waiting to be added" if self.url in target else "not a member"
        if mine[0].learner and not mine[0].name and self.url in target:
            self.host.join(mine[0].id, {m.name or target.get(m.url, "%x" % m.id): m.url for m in members})
        return "waiting to be promoted" if mine[0].learner else "waiting for quorum"
