"""A hosted member's certificates, issued and renewed by the real openssl."""

import json
import shutil
import sys
import time
from pathlib import Path
from types import SimpleNamespace

import pytest

for folder in ("honest_agent", "honest_member"):
    sys.path.insert(0, str(Path(__file__).resolve().parent.parent / folder))
import member_keys
import observe
from honest.host import run

pytestmark = pytest.mark.world


def leaf(name, reload):
    return {"name": name, "ca": "ca", "common_name": name, "usages": ["serverAuth"], "names": ["{host}", "10.0.0.1"], "reload": reload}


@pytest.fixture
def member(monkeypatch, tmp_path):
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", str(tmp_path / "key")]
    ca = run(["openssl", "req", "-x509", "-subj", "/CN=ca", "-days", "3650", *key])
    files = {"pki/%s.crt" % path: ca for path in observe.AUTHORITIES.values()}
    for name, path in (("CONFIG", "etc"), ("PKI", "etc/pki"), ("STATE", "")):
        monkeypatch.setattr(member_keys, name, str(tmp_path / path))
    doc = {"node": {"name": "a"}, "host": "member-a.ns.svc", "chains": {"ca": ""}}
    doc["files"] = {**files, "pki/ca.key": (tmp_path / "key").read_text()}
    doc["leaves"] = [leaf("api", "handshake"), leaf("client", "periodic"), leaf("proxy", "restart")]
    policy = {"certificates": json.dumps({"lifetime_seconds": 180, "renew_before_seconds": 60})}
    evictions = []
    management = SimpleNamespace(evictions=evictions, evict_pod=lambda: evictions.append(1))
    made = SimpleNamespace(doc=doc, settings={"objects": {"honest-paas-policy": policy}}, management=management)
    member_keys.install(made)
    return made


def seen(name):
    return observe.on_disk("%s/%s.crt" % (member_keys.PKI, name))


def test_a_leaf_has_its_names_and_lasts_as_long_as_its_user_needs(member):
    pki = member_keys.PKI
    for name in (["-verify_hostname", "member-a.ns.svc"], ["-verify_ip", "10.0.0.1"]):
        run(["openssl", "verify", "-CAfile", pki + "/ca.crt", "-purpose", "sslserver", *name, pki + "/api.crt"])
    assert [seen(name)["life"] - member_keys.BACKDATE_SECONDS for name in ("api", "client", "proxy")] == [180, 3600, observe.YEAR]


def test_a_restart_of_the_agent_keeps_the_keys(member):
    before = seen("proxy")["digest"]
    member_keys.install(member)
    assert seen("proxy")["digest"] == before


def test_a_reboot_of_the_node_empties_the_memory_and_gets_new_keys(member):
    before = seen("proxy")["digest"]
    shutil.rmtree(member_keys.CONFIG)
    member_keys.install(member)
    assert seen("proxy")["digest"] not in (None, before)
    assert Path(member_keys.STATE, "boot.json").exists()


def test_only_what_is_due_is_renewed_and_a_leaf_that_is_never_reloaded_restarts_the_pod(member):
    before = {name: seen(name)["ends"] for name in ("api", "client")}
    renewal = member_keys.Renewal(member)
    renewal.round(before["api"] - 30)
    assert (seen("api")["ends"], seen("client")["ends"], member.management.evictions) == (before["api"] + 150, before["client"], [])
    assert json.loads(renewal.notes()["honest-paas.dev/certificates"])["problem"] is None
    renewal.round(time.time() + observe.YEAR * 0.7)
    assert member.management.evictions == [1]
