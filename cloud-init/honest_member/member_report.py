"""Duty: the member's report, with the annotations that a control plane node writes on its Node.

It goes to the member's namespace, where the provider reads it, and a copy to the cluster itself for `honest-paas status`.
"""

from __future__ import annotations

import http.client
import json
import os

import etcd
from api import Api
from availability import failing
from honest.host import now as timestamp
from honest.shapes import Document
from member import Duty, Member
from member_management import MERGE

COPIES = "/api/v1/namespaces/kube-system/configmaps"
COPY = "honest-paas-members"
ETCD_NOTE = "honest-paas.dev/etcd"
REPORT_SECONDS, UNREADY_SECONDS = 15, 5


def report_of(member: Member, notes: dict[str, str | None], unready: str | None, booted_at: str) -> Document:
    doc, looked = member.doc, timestamp()
    status = {
        "machine_id": os.environ["HONEST_POD_UID"],
        "release": os.environ["HONEST_REVISION"],
        "boot_generation": doc["generation"],
        "booted_at": booted_at,
        "stage": "ready" if unready is None else "starting: " + unready[:400],
        "agent": doc["agent"],
        "at": looked,
    }
    annotations = {name: text for name, text in notes.items() if text is not None}
    annotations["honest-paas.dev/status"] = json.dumps(status, sort_keys=True)
    members = etcd.members() if member.waiting is None else None
    if members is not None:
        annotations[ETCD_NOTE] = json.dumps({"members": members, "number": doc["etcd"]["number"], "at": looked}, sort_keys=True)
    if doc["rotation"]:
        # a pod starts with all that its state of the rotation needs
        annotations["honest-paas.dev/trust"] = json.dumps({**doc["rotation"], "waits": None, "document": True}, sort_keys=True)
    size = (etcd.ask("127.0.0.1", "/v3/maintenance/status", {}) or {}).get("dbSize") if members else None
    return {
        **{"at": looked, "ready": unready is None, "reason": unready, "annotations": annotations},
        # a restore reads the Kubernetes version of a snapshot from this text
        **{"image": "kube-apiserver:v" + doc["version"], "etcd_bytes": size and int(size)},
    }


class Report:
    def __init__(self, member: Member, api: Api, duties: list[Duty]) -> None:
        self.member, self.api, self.duties = member, api, duties
        self.booted_at, self.due = timestamp(), 0.0
        self.ready = False
        self.seen: object = None

    def notes(self) -> dict[str, str]:
        return {}

    def probe(self) -> str | None:
        """With credentials: until it has created its roles, an API server answers an anonymous request with 403, ready or not."""
        try:
            status, text = self.api.link.send("GET", "/readyz")
        except (OSError, http.client.HTTPException) as cause:
            return "%s: %s" % (type(cause).__name__, cause)
        return None if status == 200 else "HTTP %d: %s" % (status, failing(text.decode(errors="replace")))

    def round(self, now: float) -> None:
        member = self.member
        notes: dict[str, str | None] = {}
        for duty in self.duties:
            notes.update(duty.notes())
        # the provider waits for the answer to a request for a snapshot, and for a member to become ready
        snapshots, changed = notes.get("honest-paas.dev/snapshots"), member.report_now.is_set()
        changed = changed or snapshots != self.seen or (not self.ready and member.waiting is None and self.probe() is None)
        if not changed and now < self.due <= now + REPORT_SECONDS:
            return
        member.report_now.clear()
        why = None if member.waiting else self.probe()
        unready = member.waiting or (why and "its API server is not ready: " + why)
        self.ready, self.seen = unready is None, snapshots
        self.due = now + (REPORT_SECONDS if self.ready else UNREADY_SECONDS)
        report = report_of(member, notes, unready, self.booted_at)
        try:
            member.management.patch("configmaps/reports", {"data": {member.name: json.dumps(report, sort_keys=True)}})
        finally:
            if self.ready:
                self.copy(report)

    def copy(self, report: Document) -> None:
        # unescaped, the etcd report dates a snapshot that holds it
        metadata = {"name": COPY, "annotations": {ETCD_NOTE: report["annotations"].get(ETCD_NOTE, "")}}
        body = {"metadata": metadata, "data": {self.member.name: json.dumps(report, sort_keys=True)}}
        if self.api.call("PATCH", "%s/%s" % (COPIES, COPY), body, MERGE) is None:
            self.due = 0.0
            self.api.call("POST", COPIES, {"apiVersion": "v1", "kind": "ConfigMap", **body})
