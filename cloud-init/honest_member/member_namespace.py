"""The Kubernetes API as the duties of a control plane node expect it, served from the member's namespace.

On a machine they read their policy, keys and requests from kube-system. Here that would let the cluster's administrators direct a
process in the management cluster, so no read reaches the cluster itself. Only events are written to it.
"""

from __future__ import annotations

import base64
import json
from typing import Any

import asked
import backup
import events
import lease
from api import Api
from honest.shapes import Document
from member import Member

SYSTEM = "/api/v1/namespaces/kube-system/"


class Namespace(Api):
    def __init__(self, member: Member, cluster: Api) -> None:
        self.member, self.cluster = member, cluster

    def call(self, method: str, path: str, body: Any = None, kind: str = "application/json") -> Any:
        management = self.member.management
        if path.startswith(lease.BASE):
            if body is not None:
                body = {**body, "metadata": {**body["metadata"], "namespace": management.namespace}}
            return management.call(method, path.replace("/kube-system/", "/%s/" % management.namespace), body, kind)
        if (method, path) == ("POST", events.PATH):
            return self.cluster.call(method, path, body, kind)
        if (method, path) == ("GET", asked.PATH):
            return {"data": management.requests}
        if (method, path) == ("GET", backup.NODES):
            return {"items": [{"metadata": json.loads(report)} for report in management.data("reports").values()]}
        if method == "GET" and path.startswith(SYSTEM):
            return self.setting(*path[len(SYSTEM) :].split("/"))
        raise ValueError("a hosted member has no %s %s" % (method, path))

    def setting(self, resource: str, name: str) -> Document | None:
        data = self.member.settings["objects"].get(name)
        if data is None:
            return None
        return {"data": {key: base64.b64encode(text.encode()).decode() for key, text in data.items()} if resource == "secrets" else data}

    def note(self, node: str, metadata: Document) -> None:
        """The report collects the duties' notes itself."""
        self.member.report_now.set()
