"""A simulated etcd cluster in two places, for the real loop of honest_agent/move.py.

etcd's rules are those of its server (etcdserver/server.go): one learner at a time, no promotion before the learner has caught up, and no
removal that leaves the connected members without quorum. Any call may be the one at which the agent is killed or suspended.
"""

from __future__ import annotations

import itertools
import random

from move import Move
from move_etcd import Record, Refused
from move_step import Link, Peer


class Killed(BaseException):
    pass


class Node:
    """One member: its etcd, its API server and its agent. It is the agent's host, local etcd and probe at once."""

    def __init__(self, world: World, place: str, letter: str) -> None:
        self.world, self.place, self.name = world, place, "%s-%s" % (place, letter)
        self.url = "https://%s:2380" % self.name
        self.id, self.up, self.out, self.busy = 0, True, False, False
        self.request: dict = {}
        self.restart()

    def restart(self) -> None:
        self.move = Move(self.url, lambda: self.request, self, LocalEtcd(self), Probe(self))

    @property
    def runs(self) -> bool:
        return self.up and self.id in self.world.members

    def reaches(self, other: Node) -> bool:
        return other.runs and (other.place == self.place or not self.world.cut)

    @property
    def has_quorum(self) -> bool:
        voters = self.world.voters()
        return self.runs and self in voters and 2 * sum(map(self.reaches, voters)) > len(voters)

    def drained(self) -> bool:
        return self.out

    def drain(self) -> None:
        self.world.chance()
        self.out = True
        self.world.chance()

    def resume(self) -> None:
        self.out = False

    def left(self) -> None:
        assert self.id not in self.world.members, "%s stopped its etcd although it is a member" % self.name

    def join(self, member: int, peers: dict[str, str]) -> None:
        self.world.chance()
        assert self.id == member or self.id not in self.world.members, "%s set aside the data of a member" % self.name
        self.id = member
        # as etcd, which starts only with the present member list
        if member in self.world.members and sorted(peers.values()) == sorted(m.url for m in self.world.members.values()):
            self.world.members[member] = self.world.members[member]._replace(name=self.name)


class LocalEtcd:
    def __init__(self, node: Node) -> None:
        self.node, self.world = node, node.world

    def ask(self) -> None:
        self.world.chance()
        if not self.node.has_quorum:
            raise Refused("no quorum")

    def members(self) -> tuple[Peer, ...]:
        self.ask()
        return tuple(self.world.members.values())

    def status(self) -> tuple[int, int]:
        self.ask()
        if not any(node.id == self.world.leader and node.has_quorum for node in self.world.nodes):
            self.world.leader = self.node.id
        return self.node.id, self.world.leader

    def record(self) -> Record:
        self.ask()
        return self.world.record

    def write(self, record: Record) -> None:
        self.ask()
        if record.revision == self.world.record.revision:
            self.world.record = record._replace(revision=record.revision + 1)
        self.world.chance()

    def add(self, peer: Peer) -> None:
        self.ask()
        if any(m.learner or m.url == peer.url for m in self.world.members.values()) or not all(map(self.node.reaches, self.world.voters())):
            raise Refused("unhealthy cluster, or too many learners")
        number = next(self.world.ids)
        self.world.members[number] = Peer(number, "", peer.url, True)

    def promote(self, peer: Peer) -> None:
        self.ask()
        if not any(node.id == peer.id and self.node.reaches(node) for node in self.world.nodes):
            raise Refused("not in sync")
        self.world.members[peer.id] = self.world.members[peer.id]._replace(learner=False)

    def remove(self, peer: Peer) -> None:
        self.ask()
        rest = [node for node in self.world.voters() if node.id != peer.id]
        if peer.id not in self.world.members or 2 * sum(map(self.node.reaches, rest)) <= len(rest):
            raise Refused("not found, or the rest would have no quorum")
        if peer.id == self.node.id:
            assert self.node.out, "%s left with a running API server" % peer.name
        del self.world.members[peer.id]
        self.world.chance()

    def transfer(self, peer: Peer) -> None:
        self.ask()
        self.world.leader = peer.id


class Probe:
    def __init__(self, node: Node) -> None:
        self.node, self.world = node, node.world

    def reachable(self, url: str) -> bool:
        return any(node.url == url and self.node.reaches(node) for node in self.world.nodes)

    def link(self, url: str) -> Link | None:
        return Link(1, "3.6") if self.reachable(url) else None

    def members(self, url: str) -> tuple[Peer, ...]:
        return tuple(self.world.members.values()) if self.reachable(url) else ()

    def served_by(self, endpoint: dict) -> set[str]:
        ready = [node.name for node in self.world.nodes if not node.out and node.has_quorum and self.node.reaches(node)]
        return {self.world.random.choice(ready)} if ready else set()


class World:
    def __init__(self, seed: int, old: int, new: int) -> None:
        self.random, self.ids, self.now = random.Random(seed), itertools.count(1), 1000.0
        self.members: dict[int, Peer] = {}
        self.record, self.leader, self.cut, self.faulty = Record(0, 0, 0), 1, False, False
        self.nodes = [Node(self, place, letter) for place, count in (("old", old), ("new", new)) for letter in "abcde"[:count]]
        for node in self.nodes[:old]:
            node.id = next(self.ids)
            self.members[node.id] = Peer(node.id, node.name, node.url, False)
        self.request: dict = {"serial": 0}
        self.target = "old"
        self.kills = 0
        self.sizes: set[int] = set()

    def voters(self) -> list[Node]:
        return [node for node in self.nodes if node.id in self.members and not self.members[node.id].learner]

    def turn(self, hold: bool = False) -> None:
        """Starts the migration, or reverses it."""
        self.target = "new" if self.target == "old" else "old"
        sides = {to: [{"name": n.name, "peer_url": n.url} for n in self.nodes if (n.place == self.target) == to] for to in (True, False)}
        fixed = {"state": "moving", "hold": hold, "endpoint": {}}
        self.request = {**fixed, "serial": self.request["serial"] + 1, "to": sides[True], "from": sides[False]}

    def chance(self) -> None:
        assert any(not node.out for node in self.voters()), "every voter has stopped its API server"
        self.sizes.add(len(self.members))
        luck = self.random.random() if self.faulty else 1
        if luck < 0.01:
            self.kills += 1
            raise Killed
        if luck < 0.015:
            # the caller is suspended between what it saw and what it does
            for _ in range(self.random.randrange(1, 12)):
                self.tick()

    def fault(self) -> None:
        luck = self.random.random()
        if luck < 0.04:
            self.turn()
        elif luck < (0.12 if self.cut else 0.05):
            self.cut = not self.cut
        for node in self.nodes:
            if self.random.random() < (0.01 if node.up else 0.1):
                node.up = not node.up
                node.restart()

    def tick(self) -> None:
        self.now += 3
        if self.faulty:
            self.fault()
        for node in self.random.sample(self.nodes, len(self.nodes)):
            if not self.faulty or self.random.random() < 0.3:
                node.request = self.request
            if node.up and node.request and not node.busy:
                node.busy = True
                try:
                    node.move.once(node.request, self.now)
                except Killed:
                    node.restart()
                finally:
                    node.busy = False

    def settle(self, step: str = "done") -> None:
        """Runs without new faults until a member of the target reports the end."""
        self.faulty = False
        for _ in range(150):
            self.tick()
            ends = {"serial": self.request["serial"], "step": step}
            if any(node.place == self.target and ends.items() <= node.move.report.items() for node in self.nodes):
                return
        raise AssertionError("stuck: %s" % {node.name: node.move.report for node in self.nodes})
