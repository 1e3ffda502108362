"""A control plane machine in a migration: its files and the order of its commands."""

import json
import pathlib
import sys
import types

import documents
import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "honest_agent"))
import hosts_file
import main
import move_machine
import retire

DOC = documents.control_plane()
NAME, BALANCER, OWN = DOC["endpoint"]["name"], DOC["endpoint"]["address"], DOC["address"]
PEERS = {"hosted-a": "https://member-a.ns.svc:2390", "cp-a": "https://%s:2380" % OWN}


@pytest.fixture
def m(monkeypatch, tmp_path):
    for name in ("OUT", "PARKED", "MANIFESTS", "KUBELET_CONF", "POD_HOSTS", "DISK", "OVERRIDE", "DROP_IN"):
        monkeypatch.setattr(move_machine, name, str(tmp_path / name))
    monkeypatch.setattr(hosts_file, "HOSTS", str(tmp_path / "HOSTS"))
    files = dict.fromkeys(["HOSTS", "POD_HOSTS"], "%s %s\n" % (OWN, NAME))
    files.update(dict.fromkeys(["MANIFESTS/kube-apiserver.yaml", "DISK/had-quorum", "DISK/etcd/member/wal/0"], "kept"))
    for name, text in {**files, "KUBELET_CONF": "server: https://%s:6443\n" % OWN}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    ran = []
    monkeypatch.setattr(retire, "program", lambda *argv: ran.append(" ".join(argv[1:])))
    monkeypatch.setattr(retire, "stop_components", lambda: ran.append("stop components"))
    monkeypatch.setattr("os.path.ismount", lambda _: True)
    return types.SimpleNamespace(machine=move_machine.Machine(DOC), ran=ran, at=tmp_path)


def endpoints(m):
    return {(m.at / name).read_text().split()[0] for name in ("HOSTS", "POD_HOSTS")}


def test_a_drained_machine_uses_the_load_balancer_until_it_resumes(m):
    m.machine.drain()
    assert m.ran == ["stop kubelet", "stop components", "start kubelet"]
    assert (m.machine.drained(), endpoints(m), list((m.at / "MANIFESTS").iterdir())) == (True, {BALANCER}, [])
    assert (m.at / "KUBELET_CONF").read_text() == "server: https://%s:6443\n" % NAME
    m.machine.resume()
    assert (m.machine.drained(), endpoints(m), (m.at / "MANIFESTS/kube-apiserver.yaml").exists()) == (False, {OWN}, True)


def test_the_next_agent_finishes_a_drain_and_starts_the_kubelet(m):
    (m.at / "OUT").write_text("draining")
    assert m.machine.drained()
    assert (m.ran[-1], (m.at / "OUT").read_text()) == ("start kubelet", "drained")


def test_a_reversal_sets_the_old_data_aside_once(m):
    m.machine.drain()
    m.machine.left()
    m.machine.join(7, PEERS)
    assert (m.at / "DISK/before-move/wal/0").read_text() == "kept"
    assert (m.at / "OVERRIDE").read_text() == "ETCD_INITIAL_CLUSTER=cp-a=https://%s:2380,hosted-a=https://member-a.ns.svc:2390\n" % OWN
    assert json.loads((m.at / "DISK/start.json").read_text())["state"] == "existing"
    assert m.ran[-1] == "start --no-block honest-etcd"
    (m.at / "DISK/etcd/member/wal").mkdir()
    m.machine.join(7, PEERS)
    assert (m.at / "DISK/etcd/member/wal").exists()


def test_an_invitation_that_is_out_of_date_is_ignored(m):
    m.machine.drain()
    for member in (7, 8):
        m.machine.join(member, PEERS)
    (m.at / "DISK/etcd/member/wal").mkdir()
    m.machine.join(7, PEERS)
    assert (m.at / "DISK/etcd/member/wal").exists()


@pytest.mark.parametrize("joins", [True, False])
def test_a_new_machine_takes_snapshots_only_after_it_has_joined(joins):
    backup = object.__new__(main.Backup)
    rounds = types.SimpleNamespace(duties=[backup], move=types.SimpleNamespace(out=False, moving=True, joins=joins))
    assert main.Rounds.active(rounds) == ([] if joins else [backup])
