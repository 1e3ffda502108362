"""Asks other members' peer ports and the load balancer, on the same route that etcd takes."""

from __future__ import annotations

import contextlib
import functools
import http.client
import json
import socket
import ssl
import time
import urllib.parse
from collections.abc import Callable, Iterator
from typing import cast

from honest.shapes import Document
from link import changed
from move_step import Link, Peer

SECONDS = 2
UNREACHABLE = (OSError, ValueError, KeyError, http.client.HTTPException)
Files = tuple[str, str, str]
Dial = Callable[[str, int], socket.socket]


def directly(host: str, port: int) -> socket.socket:
    return socket.create_connection((host, port), SECONDS)


def context_of(files: tuple[str, ...]) -> ssl.SSLContext:
    """A context is used until one of its files changes, so that no probe parses a key."""
    return loaded(files, tuple(changed(files)))


@functools.lru_cache(maxsize=8)
def loaded(files: tuple[str, ...], _versions: tuple[tuple[int, int], ...]) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=files[0])
    # newer Pythons refuse the CAs of kubeadm and of older releases otherwise
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if files[1:]:
        context.load_cert_chain(files[1], files[2])
    return context


class Probe:
    def __init__(self, etcd_files: Files, ca: str, dial: Dial = directly) -> None:
        """etcd_files: CA, certificate and key for peer ports. ca: the API servers' CA."""
        self.etcd_files, self.ca, self.dial = etcd_files, ca, dial

    @contextlib.contextmanager
    def https(self, host: str, port: int, name: str, files: tuple[str, ...]) -> Iterator[http.client.HTTPConnection]:
        with self.dial(host, port) as plain, context_of(files).wrap_socket(plain, server_hostname=name) as secured:
            connection = http.client.HTTPConnection(name, port)
            connection.sock, connection.auto_open = secured, 0
            yield connection

    def peer(self, url: str) -> contextlib.AbstractContextManager[http.client.HTTPConnection]:
        parts = urllib.parse.urlsplit(url)
        return self.https(parts.hostname or "", parts.port or 0, parts.hostname or "", self.etcd_files)

    def link(self, url: str) -> Link | None:
        """The best of three round trips."""
        try:
            with self.peer(url) as connection:
                times = []
                for _ in range(3):
                    began = time.monotonic()
                    version = json.loads(get(connection, "/version"))["etcdserver"]
                    times.append(time.monotonic() - began)
                return Link(1000 * min(times), ".".join(version.split(".")[:2]))
        except UNREACHABLE:
            return None

    def members(self, url: str) -> tuple[Peer, ...]:
        """As that member knows them, which may be out of date. Empty if it does not answer."""
        try:
            with self.peer(url) as connection:
                listed = json.loads(get(connection, "/members"))
            return tuple(Peer(m["id"], m.get("name", ""), m["peerURLs"][0], bool(m.get("isLearner"))) for m in listed)
        except UNREACHABLE:
            return ()

    def served_by(self, endpoint: Document) -> set[str]:
        """The names in the certificate of the API server that the load balancer chose, if it is ready. One is its member's name."""
        try:
            with self.https(endpoint["address"], endpoint["port"], endpoint["name"], (self.ca,)) as connection:
                certificate: Document = cast(ssl.SSLSocket, connection.sock).getpeercert() or {}
                get(connection, "/readyz")
                return {value for kind, value in certificate["subjectAltName"] if kind == "DNS"}
        except UNREACHABLE:
            return set()


def get(connection: http.client.HTTPConnection, path: str) -> bytes:
    connection.request("GET", path)
    reply = connection.getresponse()
    body = reply.read()
    if reply.status != 200:
        raise ValueError("%s answered HTTP %d" % (path, reply.status))
    return body
