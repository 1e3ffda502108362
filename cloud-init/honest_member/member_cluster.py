"""Duties towards the member's own cluster: certificate requests, the endpoints of the `kubernetes` Service, and restored Nodes."""

from __future__ import annotations

import backup
import csr
import target
from api import Api
from honest.host import now as timestamp
from honest.shapes import Document
from member import Member

ENDPOINTS = "/api/v1/namespaces/default/endpoints/"
SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/"
# an API server on a machine rewrites the standard objects and empties them when it stops, but leaves this one alone
MIGRATION_SLICE = "kubernetes-hosted"
APPLY_SECONDS = 30


def apply(api: Api, folder: str, body: Document) -> bool:
    """False while the namespace does not exist."""
    path = "%s%s?fieldManager=honest-paas-agent&force=true" % (folder, body["metadata"]["name"])
    return api.call("PATCH", path, body, "application/apply-patch+yaml") is not None


def endpoint_objects(addresses: list[str], port: int, migrating: bool) -> list[tuple[str, Document]]:
    ports = [{"name": "https", "port": port, "protocol": "TCP"}]
    endpoint_slice = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": MIGRATION_SLICE if migrating else "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": [address], "conditions": {"ready": True}} for address in addresses],
        "ports": ports,
    }
    endpoints = {
        "apiVersion": "v1",
        "kind": "Endpoints",
        "metadata": {"name": "kubernetes", "labels": {"endpointslice.kubernetes.io/skip-mirror": "true"}},
        "subsets": [{"addresses": [{"ip": address} for address in addresses], "ports": ports}],
    }
    return [(SLICES, endpoint_slice)] + ([] if migrating else [(ENDPOINTS, endpoints)])


class Endpoints:
    """Pods reach the API through the load balancer. The API servers' own reconciler is off: all of them would claim that one address,
    and any that stops would withdraw it."""

    def __init__(self, member: Member, api: Api) -> None:
        self.member, self.api, self.due = member, api, 0.0
        self.applied: list[tuple[str, Document]] = []

    def round(self, now: float) -> None:
        settings = self.member.settings
        wanted = endpoint_objects(settings["endpoint"]["addresses"], settings["endpoint"]["port"], bool(settings["move"]))
        if wanted == self.applied and now < self.due <= now + APPLY_SECONDS:
            return
        if not all(apply(self.api, folder, body) for folder, body in wanted):
            return
        if not settings["move"] and wanted != self.applied:
            self.api.call("DELETE", SLICES + MIGRATION_SLICE)
        self.applied, self.due = wanted, now + APPLY_SECONDS

    def notes(self) -> dict[str, str]:
        return {}


class RestoredNodes:
    """A snapshot of a dedicated control plane brings back the Nodes of its machines, which would stay NotReady for ever."""

    def __init__(self, member: Member, api: Api) -> None:
        self.member, self.api, self.done = member, api, False

    def round(self, now: float) -> None:
        number = self.member.doc["etcd"]["number"]
        if self.done or not number or self.member.settings["move"]:
            return
        for node in self.api.get(backup.NODES)["items"]:
            if target.said(node, "honest-paas.dev/etcd").get("number") in range(number):
                self.api.call("DELETE", "/api/v1/nodes/" + node["metadata"]["name"])
        self.done = True

    def notes(self) -> dict[str, str]:
        return {}


class Approval:
    def __init__(self, api: Api) -> None:
        self.api, self.place = api, ""
        self.told: dict[str, str] = {}

    def round(self, now: float) -> None:
        # after a failure, the next round begins with the first page
        place, self.place = self.place, ""
        self.place = csr.round_of(self.api, timestamp(), self.told, place)

    def notes(self) -> dict[str, str]:
        return {}
