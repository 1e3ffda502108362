"""How a hosted member's etcd starts. The volume is a folder; the management API and the other members are fakes."""

import json
import shutil
import sys
from pathlib import Path

import pytest

for folder in ("honest_agent", "honest_member"):
    sys.path.insert(0, str(Path(__file__).resolve().parent.parent / folder))
import member_start as start
import member_volume as volume
from api import ApiError
from honest import disk, peer
from honest.host import StageError, Waiting
from member import Member
from member_membership import to_remove

HOSTS = {name: "member-%s.ns.svc" % name for name in "abc"}


def url(name):
    return "https://%s:2390" % HOSTS[name]


def voter(name):
    return {"ID": str(ord(name)), "name": name, "peerURLs": [url(name)]}


class Management:
    namespace = "ns"

    def __init__(self):
        self.settings = {"members": dict(HOSTS), "move": None, "may_bootstrap": True, "restore": None}
        self.claims, self.version, self.down = {}, 1, False

    def refresh(self):
        if self.down:
            raise ConnectionRefusedError

    def get(self, _resource):
        return {"metadata": {"resourceVersion": self.version}, "data": dict(self.claims)}

    def patch(self, _resource, patch):
        if patch["metadata"]["resourceVersion"] != self.version:
            raise ApiError(409, "conflict")
        self.claims.update(patch["data"])
        self.version += 1
        return {}


class World:
    def __init__(self, folder):
        self.volume, self.config, self.management = folder / "volume", folder / "etcd.json", Management()
        # the restore number and the member list of the other members, if they have a quorum
        self.number, self.listed = 0, None

    def ask(self, _host, path, body):
        if path.endswith("/add"):
            self.listed.append({"ID": "7", **body})
        if path.endswith("/remove"):
            self.listed = [one for one in self.listed if one["ID"] != body["ID"]]
        return {"members": self.listed}

    def admit(self, name="a", number=0, uid="u-1"):
        doc = {"node": {"name": name}, "host": HOSTS[name], "peer_url": url(name), "cluster": {"uid": uid}}
        start.admit(Member({**doc, "etcd": {"number": number, "config": {}}}, self.management))
        config = json.loads(self.config.read_text())
        return config["initial-cluster-state"], [pair.split("=")[0] for pair in config["initial-cluster"].split(",")]

    def run_etcd(self):
        (self.volume / "etcd/member/wal").mkdir(parents=True)
        volume.mark(peer.QUORUM)


@pytest.fixture
def world(monkeypatch, tmp_path):
    made, mount = World(tmp_path), disk.MOUNT
    for module in (disk, peer, volume):
        for name, value in list(vars(module).items()):
            if isinstance(value, str) and value.startswith(mount):
                monkeypatch.setattr(module, name, value.replace(mount, str(made.volume)))
    monkeypatch.setattr(start, "ETCD_CONFIG", str(made.config))
    monkeypatch.setattr(start, "number_at", lambda _host: None if made.listed is None else made.number)
    monkeypatch.setattr(start.etcd, "ask", made.ask)
    return made


def test_the_first_member_starts_alone_also_after_a_crash(world):
    assert world.admit() == ("new", ["a"])
    assert world.admit() == ("new", ["a"])
    assert list(world.management.claims) == ["number-0"]


def test_another_member_waits_and_then_joins_as_a_learner(world):
    with pytest.raises(Waiting, match="waiting for a"):
        world.admit("b")
    world.listed = [voter("a")]
    assert world.admit("b") == ("existing", ["a", "b"])
    # a restart before etcd has data adds no second learner
    assert world.admit("b") == ("existing", ["a", "b"])
    assert world.listed[1:] == [{"ID": "7", "peerURLs": [url("b")], "isLearner": True}]


def test_a_member_with_data_needs_neither_the_management_api_nor_its_peers(world):
    world.admit()
    world.run_etcd()
    world.management.down = True
    assert world.admit()[0] == "existing"


@pytest.mark.parametrize("lost", ["", "etcd"])
def test_lost_data_never_bootstraps_again_even_while_that_is_permitted(world, lost):
    world.admit()
    world.run_etcd()
    shutil.rmtree(world.volume / lost)
    with pytest.raises(Waiting, match="snapshot restore"):
        world.admit()


def test_without_permission_a_lost_record_does_not_bootstrap(world):
    world.management.settings["may_bootstrap"] = False
    with pytest.raises(Waiting, match="snapshot restore"):
        world.admit()
    assert world.management.claims == {}


def test_a_lost_volume_replaces_its_own_member(world):
    world.admit()
    shutil.rmtree(world.volume)
    world.listed = [voter(name) for name in "abc"]
    with pytest.raises(Waiting, match="removed the previous"):
        world.admit()
    assert world.admit() == ("existing", ["a", "b", "c"])
    assert [one["ID"] for one in world.listed] == ["98", "99", "7"]


def test_a_member_that_left_keeps_its_data_aside_and_stays_out(world):
    world.admit()
    world.run_etcd()
    volume.mark(volume.REMOVED)
    del world.management.settings["members"]["a"]
    with pytest.raises(Waiting, match="has left"):
        world.admit()
    assert (world.volume / "previous-membership/member/wal").is_dir()


def test_the_volume_of_another_cluster_is_refused(world):
    world.admit()
    with pytest.raises(StageError, match="belongs to cluster u-1"):
        world.admit(uid="u-2")


def test_in_a_restore_old_data_stays_until_a_restored_member_answers(world):
    world.listed = [voter("a")]
    world.admit("b")
    world.run_etcd()
    world.management.settings["restore"] = {"not_after": "2999-01-01T00:00:00Z"}
    with pytest.raises(Waiting, match="waiting for a"):
        world.admit("b", number=1)
    assert volume.has_data()
    world.number, world.listed = 1, [voter("a")]
    assert world.admit("b", number=1) == ("existing", ["a", "b"])
    assert (world.volume / "number-0/etcd/member/wal").is_dir()
    with pytest.raises(StageError, match="has restore number 1"):
        world.admit("b")


def test_a_restore_does_not_begin_after_its_deadline(world):
    world.management.settings["restore"] = {"not_after": "2020-01-01T00:00:00Z"}
    with pytest.raises(Waiting, match="deadline"):
        world.admit(number=1)


@pytest.mark.parametrize(
    ("own", "answering", "wanted", "removed"),
    [("a", "ab", "ab", "99"), ("b", "ab", "ab", None), ("a", "ab", "abc", None), ("a", "abc", "ab", None), ("a", "a", "ab", None)],
)
def test_only_an_unreachable_unwanted_member_is_removed_and_only_with_a_majority(own, answering, wanted, removed):
    listed = [voter(name) for name in "abc"]
    assert to_remove(listed, {HOSTS[n] for n in answering}, {HOSTS[n] for n in wanted}, ".ns.svc", HOSTS[own]) == removed


def test_a_member_of_another_place_is_never_removed():
    listed = [voter("a"), voter("b"), {"ID": "1", "name": "machine", "peerURLs": ["https://10.0.0.11:2380"]}]
    both = {HOSTS["a"], HOSTS["b"]}
    assert to_remove(listed, both, both, ".ns.svc", HOSTS["a"]) is None
