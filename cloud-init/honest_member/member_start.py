"""Decides how the member's etcd starts: on its data, as a new cluster, from a snapshot, or as a learner of a running cluster.

An empty volume cannot tell a first start from the loss of all volumes. So only the first member may start a cluster, only while the
provider permits it, and only after it has recorded its volume's nonce in a ConfigMap that holds one nonce for each restore number.
"""

from __future__ import annotations

import http.client
import json
import time

import etcd
import member_migration
import member_volume as volume
from honest import disk, peer
from honest.host import StageError, Waiting, now, write
from honest.shapes import Document
from member import AGENT_PORT, CONFIG, Member

ETCD_CONFIG = CONFIG + "/etcd.json"
RETRY_SECONDS = 20
LOST = (
    "its volume is empty, no member with data answers, and the cluster was already bootstrapped. "
    "If all volumes are lost, run honest-paas snapshot restore"
)


def configure(member: Member, state: str, others: dict[str, str] | None = None) -> None:
    """`others`: peer URLs by name. etcd ignores the initial values once it has data."""
    cluster = {**(others or {}), member.name: member.peer_url}
    own = {
        "name": member.name,
        "initial-cluster": ",".join("%s=%s" % pair for pair in sorted(cluster.items())),
        "initial-cluster-state": state,
        "initial-cluster-token": peer.token(member.doc),
        "initial-advertise-peer-urls": member.peer_url,
        "advertise-client-urls": "https://%s:2379" % member.host,
    }
    write(ETCD_CONFIG, json.dumps({**member.doc["etcd"]["config"], **own}))


def number_at(host: str) -> int | None:
    """The restore number of that member's running etcd. During a restore, one from before may still answer."""
    link = http.client.HTTPConnection(host, AGENT_PORT, timeout=2)
    try:
        link.request("GET", "/admitted")
        reply = link.getresponse()
        return int(reply.read()) if reply.status == 200 else None
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        link.close()


def ask_others(member: Member) -> tuple[str, list[Document]] | None:
    """The first other member that has a quorum, and etcd's members as it lists them."""
    for host in member.siblings():
        if number_at(host) == member.doc["etcd"]["number"]:
            found = etcd.ask(host, "/v3/cluster/member/list", {"linearizable": True})
            if found is not None:
                return host, found["members"]
    return None


def own_entry(member: Member, listed: list[Document]) -> Document | None:
    """By peer URL, because a learner has no name before its first start."""
    return next((one for one in listed if member.peer_url in one["peerURLs"]), None)


def join(member: Member, host: str, listed: list[Document]) -> None:
    entry = own_entry(member, listed)
    if entry and entry.get("name"):
        removed = etcd.ask(host, "/v3/cluster/member/remove", {"ID": entry["ID"]})
        raise Waiting("the volume is empty; %s the previous etcd member of this name" % ("removed" if removed else "cannot yet remove"))
    if entry is None:
        added = etcd.ask(host, "/v3/cluster/member/add", {"peerURLs": [member.peer_url], "isLearner": True})
        if added is None:
            raise Waiting("etcd takes one learner at a time, and only after all members have been connected for 5 s")
        listed = added["members"]
    others = {one.get("name") or one["ID"]: one["peerURLs"][0] for one in listed if member.peer_url not in one["peerURLs"]}
    configure(member, "existing", others)


def start_blocker(member: Member) -> str | None:
    """Why this member may not start a cluster, or None."""
    settings, first = member.settings, min(member.settings["members"])
    if settings["move"]:
        return "no member of the running cluster answers"
    if not (settings["restore"] if member.doc["etcd"]["number"] else settings["may_bootstrap"]):
        return LOST
    if member.name != first:
        return "waiting for %s to start etcd" % first
    if settings["restore"] and now() > settings["restore"]["not_after"]:
        return "the restore deadline was %s. Set a later one" % settings["restore"]["not_after"]
    return None


def unpack(member: Member) -> None:
    target = json.loads(member.settings["objects"]["honest-paas-policy"]["backup"])["target"] or {}
    try:
        volume.unpack(member.doc, member.settings["restore"], target.get("ca"))
    except StageError as cause:
        # each attempt downloads the whole snapshot
        member.waiting = str(cause)
        member.report_now.set()
        print("cannot restore: %s" % cause, flush=True)
        time.sleep(RETRY_SECONDS)
        raise


def start_cluster(member: Member, identity: Document) -> bool:
    """False if another volume has done it before."""
    doc, number = member.doc, member.doc["etcd"]["number"]
    record, key = member.management.get("configmaps/bootstrap"), "number-%d" % number
    if record is None:
        raise Waiting("the ConfigMap %s/bootstrap is missing: apply again" % member.management.namespace)
    if (record.get("data") or {}).get(key) not in (None, identity["nonce"]):
        return False
    if number:
        unpack(member)
    nonce = volume.set_aside(doc)
    # with the version, the write fails if anything was recorded meanwhile
    claim = {"metadata": {"resourceVersion": record["metadata"]["resourceVersion"]}, "data": {key: nonce}}
    if member.management.patch("configmaps/bootstrap", claim) is None:
        return False
    if number:
        volume.use_unpacked(doc)
    configure(member, "existing" if number else "new")
    return True


def admit(member: Member) -> None:
    """Writes etcd's configuration, or raises Waiting."""
    identity = volume.prepare(member.doc)
    if volume.has_data() and disk.number() == member.doc["etcd"]["number"]:
        configure(member, "existing")
        return
    member.management.refresh()
    if member_migration.under_way(member):
        if member.invitation is None:
            raise Waiting("the migration has not added it to etcd")
        volume.set_aside(member.doc)
        configure(member, "existing", member.invitation)
        return
    if member.name not in member.settings["members"]:
        raise Waiting("it has left etcd")
    blocker = start_blocker(member)
    if blocker is None and start_cluster(member, identity):
        return
    found = ask_others(member)
    if found is None:
        raise Waiting(blocker or LOST)
    volume.set_aside(member.doc)
    join(member, *found)
