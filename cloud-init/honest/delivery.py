"""Stands in for a boot stage that does not fit into user-data: gets it, verifies its sha256, and replaces itself with it.

The provider writes the boot stage into a ConfigMap through the cluster's endpoint. A worker reads it from there, and a control plane
node from another one. While no API server works, a control plane node listens on the API's port and takes that very request.
"""

from __future__ import annotations

import base64
import hashlib
import http.client
import http.server
import json
import os
import socket
import ssl
import sys
import time
import zlib

from honest import network
from honest.document import control_plane, load, node_name
from honest.host import StageError, Waiting, console, mark, read, run, write
from honest.shapes import Document

PATH = "/api/v1/namespaces/kube-public/configmaps/honest-paas-boot-"
FOLDER = "/run/honest-delivery/"
IDENTITY = FOLDER + "identity.pem"
MOST_BYTES = 1 << 20
LISTEN_SECONDS = 5
# the certificate lives for a day; systemd starts a new run with a new one
RUN_SECONDS = 600


def is_wanted(doc: Document, program: str) -> bool:
    return hashlib.sha256(program.encode()).hexdigest() == doc["boot_stage_sha256"]


def unpack(doc: Document, body: bytes) -> str:
    """The program in a ConfigMap. Anything but the pinned one is refused, so it does not matter who sent it."""
    try:
        packed = base64.b64decode(json.loads(body)["binaryData"]["program.gz"])
        program = zlib.decompressobj(31).decompress(packed, MOST_BYTES).decode()
    except (ValueError, LookupError, TypeError, zlib.error):
        return ""
    return program if is_wanted(doc, program) else ""


def make_identity(doc: Document) -> None:
    """One certificate for both sides: the API's names for the listener, the agents' group for asking the other nodes."""
    names = [doc["endpoint"]["name"], doc["endpoint"]["address"], doc["address"], *doc["cert_names"]]
    listed = ",".join(("IP:" if ":" in name or name.replace(".", "").isdigit() else "DNS:") + name for name in names)
    key = run(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout"])
    files = {"key": key, "ca": doc["pki"]["ca_key"] + doc["pki"]["ca_cert"], "ext": "subjectAltName=" + listed}
    for name, text in files.items():
        write(FOLDER + name, text, 0o600)
    request = run(["openssl", "req", "-new", "-key", FOLDER + "key", "-subj", "/O=honest-paas:agents/CN=honest-paas:boot"])
    sign = ["openssl", "x509", "-req", "-CA", FOLDER + "ca", "-extfile", FOLDER + "ext", "-days", "1", "-set_serial", str(time.time_ns())]
    write(IDENTITY, run(sign, data=request) + key, 0o600)
    for name in files:
        os.remove(FOLDER + name)


def ask(doc: Document, address: str) -> tuple[int, bytes]:
    """Status and body of the ConfigMap at one API server; status 0 if it is unreachable."""
    context, endpoint = ssl.create_default_context(cadata=doc["pki"]["ca_cert"]), doc["endpoint"]
    headers = {"Authorization": "Bearer " + doc["join"]["token"]} if doc["join"] else {}
    if not headers:
        context.load_cert_chain(IDENTITY)
    link = http.client.HTTPSConnection(endpoint["name"], endpoint["port"])
    try:
        link.sock = context.wrap_socket(socket.create_connection((address, endpoint["port"]), 3), server_hostname=endpoint["name"])
        link.request("GET", PATH + doc["boot_stage_sha256"][:12], headers=headers)
        reply = link.getresponse()
        return reply.status, reply.read(MOST_BYTES)
    except (OSError, http.client.HTTPException) as fault:
        return 0, str(fault).encode()
    finally:
        link.close()


class Listener(http.server.ThreadingHTTPServer):
    timeout = 0.1
    program = ""

    def __init__(self, doc: Document) -> None:
        self.doc, self.context = doc, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(IDENTITY)
        super().__init__((doc["address"], doc["endpoint"]["port"]), Handler)

    def server_bind(self) -> None:
        # HTTPServer's own looks the host's name up, which takes long without a resolver
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)

    def get_request(self) -> tuple[socket.socket, object]:
        link, peer = self.socket.accept()
        return self.context.wrap_socket(link, server_side=True, do_handshake_on_connect=False), peer

    def handle_error(self, request: object, client_address: object) -> None:
        """TCP health checks close the connection before the handshake."""


class Handler(http.server.BaseHTTPRequestHandler):
    """Answers the load balancer's health check alone. To every client of the API the endpoint stays unreachable."""

    timeout = 10

    def do_GET(self) -> None:
        assert isinstance(self.server, Listener)
        ours = self.server.doc["endpoint"]["name"] in self.headers.get("Host", "") or "json" in self.headers.get("Accept", "")
        if self.path == "/readyz" and not ours:
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")

    def do_PATCH(self) -> None:
        assert isinstance(self.server, Listener)
        size = int(self.headers["Content-Length"])
        if 0 < size < MOST_BYTES:
            self.server.program = unpack(self.server.doc, self.rfile.read(size)) or self.server.program


def obtain(doc: Document) -> str:
    """The boot stage, or "" when the run's time is over."""
    # the target of a migration has a hosted control plane behind the endpoint, as a worker has
    own = control_plane(doc) and "joins" not in doc
    others = [a for a in doc["members"].values() if a != doc["address"]] if own else [doc["endpoint"]["address"]]
    end, listener = time.monotonic() + RUN_SECONDS, None
    while time.monotonic() < end:
        answers = []
        for address in others:
            answers.append(ask(doc, address))
            program = unpack(doc, answers[-1][1])
            if program:
                return program
        works = any(status in (200, 403, 404) for status, _ in answers)
        words = "waiting for terraform apply to deliver the boot stage %s" % doc["boot_stage_sha256"][:12]
        mark("boot stage", False, words + " through the API endpoint")
        if works or not own:
            # beside a working API server a listener would draw its clients
            if listener:
                listener.server_close()
            listener = None
            time.sleep(0.5)
            continue
        listener, until = listener or Listener(doc), time.monotonic() + LISTEN_SECONDS
        while time.monotonic() < until:
            listener.handle_request()
            if listener.program:
                listener.server_close()
                return listener.program
    return ""


def main(what: str) -> int:
    doc, own = load(), sys.argv[0]
    if what == "boot" and not is_wanted(doc, read(own)):
        console("boot stage of %s" % node_name(doc))
        while True:
            try:
                network.address(doc)
                break
            except Waiting as waits:
                mark("address", False, str(waits))
                time.sleep(1)
        try:
            if control_plane(doc):
                make_identity(doc)
            program = obtain(doc)
        except (OSError, StageError) as fault:
            mark("boot stage", False, str(fault))
            return 1
        finally:
            if os.path.exists(IDENTITY):
                os.remove(IDENTITY)
        if not program:
            return 1
        write(own, program)
        mark("boot stage", True)
    while not is_wanted(doc, read(own)):
        time.sleep(0.5)
    return os.execv(sys.executable, [sys.executable, "-m", "honest", what])
