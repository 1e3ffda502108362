"""Migrations of the control plane: each rule of the step function, and seeded histories with kills, partitions and reversals."""

import os
import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "honest_agent"))
import move
import move_probe
from move_step import Link, Peer, View, next_step
from support import trust
from support.migrations import World

OLD, OTHER, NEW = Peer(1, "old-a", "u1", False), Peer(2, "old-b", "u2", False), Peer(3, "new-a", "u3", False)
LEARNER = NEW._replace(learner=True)
NEAR = Link(2, "3.6")
READY = View(
    **dict(me=OLD, members=(OLD, OTHER, NEW), leader=2, wanted=5, target={"u3": "new-a"}, hold=False, serial=5, leaving=0),
    **dict(links={1: NEAR, 2: NEAR, 3: NEAR}, lost=frozenset(), serving=frozenset({"new-a"}), drained=False, alone=False),
)
JOINING = {"members": (OLD, OTHER, LEARNER)}
TWO = {"target": {"u3": "new-a", "u4": "new-b"}}
BACK = {"target": {"u1": "old-a", "u2": "old-b"}}


@pytest.mark.parametrize(
    ("change", "action", "detail"),
    [
        ({"wanted": 6}, "record", ""),
        ({"wanted": 4}, "wait", "newer request"),
        ({"members": (OLD, OTHER)}, "add", "new-a"),
        (JOINING, "promote", "new-a"),
        ({**JOINING, "links": {1: NEAR}}, "wait", "cannot be reached"),
        ({**JOINING, "links": {1: NEAR, 3: Link(50, "3.6")}}, "wait", "the round trip takes 50 ms"),
        ({**JOINING, "links": {1: NEAR, 3: Link(2, "3.5")}}, "wait", "runs etcd 3.5"),
        ({**JOINING, "lost": frozenset({3})}, "remove", "new-a"),
        ({**JOINING, **BACK}, "remove", "new-a"),
        ({"serving": frozenset({"old-b"})}, "wait", "new-a is not ready behind the load balancer"),
        ({}, "claim", ""),
        ({"hold": True}, "held", ""),
        (TWO, "claim", ""),
        ({**TWO, "serving": frozenset({"old-b"})}, "wait", "of new-a is not ready"),
        ({**TWO, "members": (OLD, NEW)}, "add", "new-b"),
        ({**TWO, "hold": True}, "add", "new-b"),
        ({"leaving": 2}, "wait", "old-b is leaving"),
        ({"leaving": 9}, "claim", ""),
        ({"links": {1: NEAR, 3: NEAR}}, "wait", "old-b cannot be reached"),
        ({"lost": frozenset({2})}, "remove", "old-b"),
        ({"lost": frozenset({2}), "links": {1: NEAR}}, "wait", "cannot be reached"),
        ({"lost": frozenset({3}), "serving": frozenset()}, "wait", "new-a is not ready"),
        ({"leaving": 1}, "drain", ""),
        ({"leaving": 1, **BACK}, "release", ""),
        ({"leaving": 1, "drained": True, **BACK}, "leave", ""),
        ({"leaving": 1, "drained": True, "leader": 1, "serving": frozenset({"old-b", "new-a"})}, "transfer", "new-a"),
        ({"leaving": 1, "drained": True, "serving": frozenset()}, "wait", "no other API server"),
        ({"leaving": 1, "drained": True, "serving": frozenset(), "alone": True}, "release", ""),
        ({"drained": True}, "resume", ""),
        ({"me": NEW, "members": (NEW,), "serving": frozenset()}, "done", ""),
    ],
)
def test_each_rule(change, action, detail):
    step = next_step(READY._replace(**change))
    assert step.action == action
    assert detail in (step.peer.name if step.peer else step.why)


def voters(world):
    return sorted(node.name for node in world.voters())


@pytest.mark.parametrize("count", [3, 5])
def test_members_are_exchanged_one_at_a_time(count):
    world = World(1, count, count)
    world.turn()
    world.settle()
    assert (voters(world), world.sizes) == (["new-" + letter for letter in "abcde"[:count]], {count, count + 1})


def test_hold_keeps_the_old_members_serving():
    world = World(1, 3, 1)
    world.turn(hold=True)
    world.settle("held")
    assert voters(world) == ["new-a", "old-a", "old-b", "old-c"]
    assert not any(node.out for node in world.nodes)


def test_a_reversal_ends_although_the_target_is_dead():
    world = World(1, 3, 1)
    world.turn(hold=True)
    world.settle("held")
    world.nodes[-1].up = False
    world.turn()
    world.settle()
    assert voters(world) == ["old-a", "old-b", "old-c"]


def test_rounds_slow_down_in_a_long_wait_but_see_every_api_server_in_time():
    assert [move.pause_after(seconds) for seconds in (0, 2, 8, 600)] == [0.5, 0.5, 2, 3]
    assert move.pause_after(600) < move.SEEN_SECONDS / 4


@pytest.mark.world
def test_probes_load_a_ca_again_only_after_it_has_changed(tmp_path):
    file = tmp_path / "ca.crt"
    file.write_text(trust.authority(tmp_path, "old")[0])
    first = move_probe.context_of((str(file),))
    assert move_probe.context_of((str(file),)) is first
    file.write_text(trust.authority(tmp_path, "new")[0])
    assert "demo-new" in str(move_probe.context_of((str(file),)).get_ca_certs())


def test_any_history_ends_finished_or_reversed_and_always_keeps_an_api_server(capsys):
    """HONEST_RUNS=5000 runs more histories."""
    ends, kills = set(), 0
    for seed in range(int(os.environ.get("HONEST_RUNS", "60"))):
        world = World(seed, *[(1, 1), (3, 3), (1, 1), (1, 3), (3, 1), (5, 5)][seed % 6])
        world.turn()
        world.faulty = True
        try:
            for _ in range(world.random.randrange(5, 60)):
                world.tick()
            world.cut = False
            for node in world.nodes:
                node.up = True
            world.settle()
            assert voters(world) == sorted(node.name for node in world.nodes if node.place == world.target)
            assert len(world.members) == len(world.voters())
            assert not any(node.out for node in world.voters())
        except AssertionError as cause:
            raise AssertionError("seed %d: %s" % (seed, cause)) from cause
        ends.add(world.target)
        kills += world.kills
        capsys.readouterr()
    assert ends == {"old", "new"}
    assert kills > 60
