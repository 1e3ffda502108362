"""The node agent's static pods for konnectivity."""

import json
import pathlib
import sys
import types

import documents
import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "honest_agent"))
import hosts_file
import konnectivity
from policy import Policy

CONTAINER = {"name": "konnectivity-agent", "command": ["/proxy-agent"]}
DOC = documents.worker()
NAME, ADDRESS = DOC["endpoint"]["name"], DOC["endpoint"]["address"]


@pytest.fixture
def node(monkeypatch, tmp_path):
    for name, text in (("ca.crt", "ca"), ("client.pem", "first"), ("hosts", "127.0.0.1 localhost\n10.0.0.11 %s\n" % NAME)):
        (tmp_path / name).write_text(text)
    (tmp_path / "manifests").mkdir()
    up, policy = set(), Policy(None)
    monkeypatch.setattr(konnectivity, "SOURCES", {name: str(tmp_path / name) for name in konnectivity.SOURCES})
    monkeypatch.setattr(konnectivity, "MANIFESTS", str(tmp_path / "manifests"))
    monkeypatch.setattr(konnectivity, "FOLDER", str(tmp_path / "state"))
    monkeypatch.setattr(konnectivity, "connected", up.__contains__)
    monkeypatch.setattr(hosts_file, "HOSTS", str(tmp_path / "hosts"))
    policy.data = {"konnectivity": json.dumps({"8132": CONTAINER})}
    api = types.SimpleNamespace(get=lambda _: {"data": dict.fromkeys(range(20))})
    return types.SimpleNamespace(duty=konnectivity.Konnectivity(api, DOC, policy), policy=policy, up=up, folder=tmp_path)


def started(node):
    node.duty.round(0)
    node.up.update(konnectivity.placed())
    node.duty.round(1)
    return konnectivity.placed()


def test_starts_a_pod_in_the_hosts_network_with_a_copy_of_the_kubelets_certificate(node):
    [name] = started(node)
    spec = json.loads((node.folder / "manifests" / (name + ".json")).read_text())["spec"]
    key = pathlib.Path(spec["volumes"][0]["hostPath"]["path"]) / "client.pem"
    assert (spec["hostNetwork"], key.read_text(), key.stat().st_mode & 0o777) == (True, "first", 0o600)
    assert spec["containers"][0]["command"][-2:] == ["--sync-interval=5000ms", "--sync-interval-cap=5000ms"]
    assert node.duty.notes() == {konnectivity.ANNOTATION: '{"8132": true}'}


@pytest.mark.parametrize("file", ["client.pem", "ca.crt"])
def test_the_old_pod_stays_until_the_one_with_new_certificates_is_connected(node, file):
    [old] = started(node)
    (node.folder / file).write_text("second")
    for now in (10, 100):
        node.duty.round(now)
    [new] = set(konnectivity.placed()) - {old}
    assert old in konnectivity.placed()
    assert konnectivity.health_address(old) != konnectivity.health_address(new)
    node.up.add(new)
    for now in (110, 130):
        node.duty.round(now)
    assert konnectivity.placed() == [new]
    assert not (node.folder / "state" / old).exists()


def test_a_migration_adds_a_pod_and_names_and_leaves_the_first_pod_alone(node):
    [first] = started(node)
    peers = [{"peer_url": "https://member-a.hcp-west-c.svc:2395"}, {"peer_url": "https://10.0.0.11:2380"}]
    node.policy.data["move"] = json.dumps({"tunnels": {"8132": CONTAINER, "8133": CONTAINER}, "from": [], "to": peers})
    node.duty.round(2)
    assert [name == first for name in konnectivity.placed()] == [True, False]
    lines = [line.split()[:2] for line in (node.folder / "state/hosts").read_text().splitlines()]
    assert lines == [["127.0.0.1", "localhost"], [ADDRESS, NAME], [ADDRESS, "member-a.hcp-west-c.svc"]]


def test_keeps_its_pod_without_a_policy_and_removes_it_when_the_policy_names_none(node):
    first = started(node)
    node.policy.data = {}
    node.duty.round(10)
    assert konnectivity.placed() == first
    node.policy.data = {"self_heal": "{}"}
    node.duty.round(20)
    assert (konnectivity.placed(), node.duty.notes()) == ([], {konnectivity.ANNOTATION: None})
    assert not (node.folder / "state").exists()
