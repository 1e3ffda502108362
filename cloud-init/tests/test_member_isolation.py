"""A hosted member's agent takes nothing from the cluster that it serves, and dials what its users choose only through a node."""

import base64
import ssl
import sys
import urllib.error
import urllib.request
from pathlib import Path
from types import SimpleNamespace

import pytest

for folder in ("honest_agent", "honest_member"):
    sys.path.insert(0, str(Path(__file__).resolve().parent.parent / folder))
import asked
import audit
import authentication
import backup
import events
import member_egress
import policy
from lease import Lease
from member_cluster import RestoredNodes
from member_namespace import Namespace


class Recorder:
    namespace = "ns"

    def __init__(self):
        self.calls, self.requests = [], {"_snapshot": "{}"}

    def call(self, method, path, body=None, _kind=None):
        self.calls.append((method, path, body))


@pytest.fixture
def namespace():
    objects = {"honest-paas-policy": {"self_heal": "{}"}, "honest-paas-backup": {"passphrase": "own"}}
    return Namespace(SimpleNamespace(management=Recorder(), settings={"objects": objects}), Recorder())


def test_policy_keys_issuers_and_requests_come_from_the_namespace(namespace):
    assert namespace.get(policy.PATH) == {"data": {"self_heal": "{}"}}
    assert base64.b64decode(namespace.get(backup.SECRET)["data"]["passphrase"]) == b"own"
    assert namespace.get(asked.PATH) == {"data": {"_snapshot": "{}"}}
    assert [namespace.get(path) for path in (audit.SECRET, authentication.PATH)] == [None, None]
    assert namespace.cluster.calls == []


def test_leases_are_in_the_namespace_and_only_events_reach_the_cluster(namespace):
    assert Lease(namespace, "turn", "a").take(1_800_000_000)
    method, path, body = namespace.member.management.calls[-1]
    assert (method, path, body["metadata"]["namespace"]) == ("POST", "/apis/coordination.k8s.io/v1/namespaces/ns/leases", "ns")
    events.record(namespace, "a", "Normal", "Healed", "", 0)
    with pytest.raises(ValueError, match="has no GET"):
        namespace.get("/api/v1/nodes/a")
    assert [call[:2] for call in namespace.cluster.calls] == [("POST", events.PATH)]


@pytest.mark.parametrize("host", ["127.0.0.1", "member-a.ns.svc", "issuer.example.org"])
def test_an_issuer_is_tunnelled_whatever_its_name(monkeypatch, host):
    def refuse(*target):
        raise ConnectionError("tunnel to %s:%d" % target[:2])

    monkeypatch.setattr(member_egress, "tunnel", refuse)
    monkeypatch.setattr(authentication, "fetch", member_egress.fetch)
    assert authentication.probe({"issuer": {"url": "https://" + host}}) == "tunnel to %s:443" % host


@pytest.mark.parametrize("url", ["http://127.0.0.1/", "file:///nonexistent"])
def test_an_issuer_cannot_redirect_to_another_scheme(url):
    with pytest.raises(urllib.error.URLError, match="unknown url type"):
        member_egress.fetch(urllib.request.Request(url), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


@pytest.mark.parametrize(("move", "deleted"), [(None, ["/api/v1/nodes/restored"]), ("joins", [])])
def test_only_control_plane_nodes_from_before_a_restore_are_deleted(move, deleted):
    notes = {"restored": '{"number": 0}', "current": '{"number": 1}', "labelled-worker": "{}"}
    cluster = Recorder()
    cluster.get = lambda _: {"items": [{"metadata": {"name": n, "annotations": {"honest-paas.dev/etcd": t}}} for n, t in notes.items()]}
    RestoredNodes(SimpleNamespace(doc={"etcd": {"number": 1}}, settings={"move": move}), cluster).round(0)
    assert [path for _, path, _ in cluster.calls] == deleted
