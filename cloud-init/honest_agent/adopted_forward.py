"""Forwards a TCP port without reading it, so that TLS and client certificates stay between the client and the API server."""

from __future__ import annotations

import contextlib
import errno
import socket
import threading

CONNECT_SECONDS = 5


def copy(source: socket.socket, target: socket.socket) -> None:
    try:
        while data := source.recv(65536):
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)
    except OSError:
        # ends the other direction too
        for one in (source, target):
            with contextlib.suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)


def relay(client: socket.socket, address: tuple[str, int]) -> None:
    with client, contextlib.suppress(OSError), socket.create_connection(address, CONNECT_SECONDS) as server:
        # a watch may be silent for a long time
        server.settimeout(None)
        for one in (client, server):
            one.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        back = threading.Thread(target=copy, args=(server, client), daemon=True)
        back.start()
        copy(client, server)
        back.join()


class Forwarder:
    def __init__(self, port: int, target: tuple[str, int], host: str = "") -> None:
        self.address, self.target = (host, port), target
        self.listener: socket.socket | None = None

    @property
    def running(self) -> bool:
        return self.listener is not None

    def start(self) -> bool:
        """False while another program listens on the port."""
        if self.listener is None:
            try:
                self.listener = socket.create_server(self.address, backlog=1024)
            except OSError as cause:
                if cause.errno == errno.EADDRINUSE:
                    return False
                raise
            threading.Thread(target=self.accept, args=(self.listener,), daemon=True).start()
        return True

    def accept(self, listener: socket.socket) -> None:
        while self.listener is listener:
            with contextlib.suppress(OSError):
                threading.Thread(target=relay, args=(listener.accept()[0], self.target), daemon=True).start()

    def stop(self) -> None:
        listener, self.listener = self.listener, None
        if listener:
            # close alone would not wake the thread in accept
            listener.shutdown(socket.SHUT_RDWR)
            listener.close()
