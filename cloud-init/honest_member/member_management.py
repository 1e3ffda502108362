"""The member's namespace in the management cluster: the only source of its settings and requests."""

from __future__ import annotations

import base64
import json
import os
from typing import Any

from api import ApiError
from honest.host import read, read_json
from honest.shapes import Document
from link import Link

ACCOUNT = "/run/honest-paas/management/"
# the kubelet keeps this copy, so an agent can start while the management API is down
SETTINGS = "/run/honest-paas/settings/settings.json"
REFRESH_SECONDS, MIGRATION_REFRESH_SECONDS = 10, 1
MERGE = "application/merge-patch+json"


class Management:
    def __init__(self) -> None:
        self.namespace, self.pod = os.environ["HONEST_NAMESPACE"], os.environ["HONEST_POD"]
        self.host = os.environ["KUBERNETES_SERVICE_HOST"]
        self.link = Link(self.host, int(os.environ["KUBERNETES_SERVICE_PORT"]), (ACCOUNT + "ca.crt",))
        self.settings: Document = read_json(SETTINGS)
        self.requests: dict[str, str] = {}
        self.due = 0.0

    def call(self, method: str, path: str, body: object = None, kind: str = "application/json") -> Any:
        """As Api.call: None for 404, ApiError for other failures."""
        headers = {"content-type": kind, "accept": "application/json", "authorization": "Bearer " + read(ACCOUNT + "token").strip()}
        status, answer = self.link.send(method, path, None if body is None else json.dumps(body), headers)
        if status == 404:
            return None
        if status >= 300:
            raise ApiError(status, "management API: " + answer.decode(errors="replace")[:300])
        return json.loads(answer)

    def path(self, resource: str) -> str:
        return "/api/v1/namespaces/%s/%s" % (self.namespace, resource)

    def get(self, resource: str) -> Any:
        """`resource`: such as "configmaps/requests"."""
        return self.call("GET", self.path(resource))

    def patch(self, resource: str, patch: Document) -> Any:
        return self.call("PATCH", self.path(resource), patch, MERGE)

    def data(self, name: str) -> dict[str, str]:
        return dict((self.get("configmaps/" + name) or {}).get("data") or {})

    def refresh(self) -> None:
        """Call it before a step that must not rest on old settings."""
        found = self.get("secrets/settings")
        if found is None:
            raise ApiError(404, "the Secret %s/settings is missing: apply again" % self.namespace)
        self.settings = json.loads(base64.b64decode(found["data"]["settings.json"]))

    def round(self, now: float) -> None:
        if now < self.due <= now + REFRESH_SECONDS:
            return
        self.due = now + (MIGRATION_REFRESH_SECONDS if self.settings["move"] else REFRESH_SECONDS)
        self.refresh()
        self.requests = self.data("requests")

    def notes(self) -> dict[str, str]:
        return {}

    def evict_pod(self) -> None:
        """Raises ApiError with status 429 while the disruption budget forbids it."""
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": self.pod, "namespace": self.namespace}}
        self.call("POST", self.path("pods/%s/eviction" % self.pod), eviction)

    def delete_pod(self) -> None:
        self.call("DELETE", self.path("pods/" + self.pod))
