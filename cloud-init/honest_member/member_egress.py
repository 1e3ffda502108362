"""Connections from the agent to anything outside its namespace go through konnectivity, and so leave from one of the cluster's nodes."""

from __future__ import annotations

import contextlib
import http.client
import os
import select
import socket
import ssl
import threading
import urllib.request

from honest.host import PKI
from move_probe import context_of

# as in provider/cluster/components/konnectivity/server.ts
PROXY = ("127.0.0.1", 8131)
FILES = (PKI + "/etcd/ca.crt", PKI + "/konnectivity-proxy.crt", PKI + "/konnectivity-proxy.key")
LONGEST_ANSWER = 4096


def is_direct(host: str) -> bool:
    own = ".%s.svc" % os.environ["HONEST_NAMESPACE"]
    return host in ("127.0.0.1", os.environ["KUBERNETES_SERVICE_HOST"]) or host.endswith(own)


def tunnel(host: str, port: int, timeout: float | None) -> socket.socket:
    """Raises OSError if no node is connected, or if the node cannot reach the address."""
    with socket.create_connection(PROXY, timeout) as plain:
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        stream = context_of(FILES).wrap_socket(plain, server_hostname=PROXY[0])
    try:
        target = ("[%s]:%d" if ":" in host else "%s:%d") % (host, port)
        stream.sendall(("CONNECT %s HTTP/1.1\r\nHost: %s\r\n\r\n" % (target, target)).encode())
        head = b""
        # byte by byte: what follows the head belongs to the caller
        while not head.endswith(b"\r\n\r\n") and len(head) < LONGEST_ANSWER and (byte := stream.recv(1)):
            head += byte
        if head.split(b" ")[1:2] != [b"200"]:
            status = head.split(b"\r\n")[0].decode(errors="replace") or "no answer"
            raise ConnectionError("no node of the cluster connects to %s (konnectivity: %s)" % (target, status))
    except BaseException:
        stream.close()
        raise
    # Python cannot put TLS inside TLS, so the caller gets a plain socket
    near, far = socket.socketpair()
    near.settimeout(timeout)
    threading.Thread(target=relay, args=(stream, far), daemon=True).start()
    return near


def relay(stream: ssl.SSLSocket, far: socket.socket) -> None:
    with stream, far, contextlib.suppress(OSError):
        while True:
            source = stream if stream.pending() else select.select([stream, far], [], [])[0][0]
            data = source.recv(65536)
            if not data:
                return
            (far if source is stream else stream).sendall(data)


class Tunnelled(http.client.HTTPSConnection):
    def __init__(self, host: str, port: int | None = None, *, timeout: float, context: ssl.SSLContext) -> None:
        super().__init__(host, port, timeout=timeout, context=context)
        self.tls = context

    def connect(self) -> None:
        self.sock = self.tls.wrap_socket(tunnel(self.host, self.port, self.timeout), server_hostname=self.host)


def https(host: str, port: int, timeout: float, context: ssl.SSLContext) -> http.client.HTTPSConnection:
    """Takes the place of link.connect."""
    return (http.client.HTTPSConnection if is_direct(host) else Tunnelled)(host, port, timeout=timeout, context=context)


def fetch(request: urllib.request.Request, context: ssl.SSLContext) -> bytes:
    """Takes the place of authentication.fetch. Redirects are tunnelled too, and only HTTPS is followed."""

    class Handler(urllib.request.HTTPSHandler):
        def https_open(self, request: urllib.request.Request) -> http.client.HTTPResponse:
            return self.do_open(Tunnelled, request, context=context)  # type: ignore[arg-type]

    opener = urllib.request.OpenerDirector()
    for handler in (
        Handler(context=context),
        urllib.request.HTTPRedirectHandler(),
        urllib.request.HTTPDefaultErrorHandler(),
        urllib.request.HTTPErrorProcessor(),
        urllib.request.UnknownHandler(),
    ):
        opener.add_handler(handler)
    with opener.open(request, timeout=10) as reply:
        return bytes(reply.read(1 << 20))
