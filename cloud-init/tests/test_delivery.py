"""A boot stage that is not in the user-data is taken from the provider or from an API server, and only with the pinned digest."""

import base64
import gzip
import hashlib
import http.client
import http.server
import json
import socket
import ssl
import threading
import time

import documents
import pytest
from honest import delivery
from support import trust

pytestmark = pytest.mark.world
PROGRAM = "print('the boot stage')\n"
DIGEST = hashlib.sha256(PROGRAM.encode()).hexdigest()
NAME = "api.demo.honest.internal"


def config_map(program):
    return json.dumps({"binaryData": {"program.gz": base64.b64encode(gzip.compress(program.encode())).decode()}}).encode()


@pytest.fixture
def doc(monkeypatch, tmp_path):
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        endpoint = {"name": NAME, "port": free.getsockname()[1], "address": "127.0.0.2"}
    monkeypatch.setattr(delivery, "FOLDER", str(tmp_path / "run") + "/")
    monkeypatch.setattr(delivery, "IDENTITY", str(tmp_path / "run/identity.pem"))
    monkeypatch.setattr(delivery, "LISTEN_SECONDS", 0.2)
    monkeypatch.setattr(delivery, "RUN_SECONDS", 60)
    monkeypatch.setattr(delivery, "mark", lambda *_: None)
    members = {"demo-cp-a": "127.0.0.1", "demo-cp-b": "127.0.0.2"}
    made = documents.control_plane(pki=trust.bundle(tmp_path), address="127.0.0.1", members=members, endpoint=endpoint)
    delivery.make_identity(made)
    assert [path.name for path in (tmp_path / "run").iterdir()] == ["identity.pem"]
    return dict(made, boot_stage_sha256=DIGEST)


def obtaining(doc):
    got = []
    thread = threading.Thread(target=lambda: got.append(delivery.obtain(doc)), daemon=True)
    thread.start()
    return thread, got


def status_at_node(doc, method, path, body=None, headers=None):
    """None when the connection is closed without an answer."""
    context = ssl.create_default_context(cadata=doc["pki"]["ca_cert"])
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    for _ in range(600):
        link = http.client.HTTPSConnection("127.0.0.1", doc["endpoint"]["port"], context=context, timeout=30)
        try:
            link.request(method, path, body, headers or {})
            return link.getresponse().status
        except ConnectionRefusedError:
            time.sleep(0.05)
        except (http.client.RemoteDisconnected, ssl.SSLEOFError):
            return None
        finally:
            link.close()
    raise AssertionError("the node does not listen")


def test_without_an_api_the_node_takes_the_pinned_program_from_the_provider(doc):
    thread, got = obtaining(doc)
    assert status_at_node(doc, "GET", "/readyz") == 200
    # the provider, an agent and any other client see an API that is not there
    assert status_at_node(doc, "GET", "/readyz", headers={"Accept": "application/json"}) is None
    assert status_at_node(doc, "GET", "/readyz", headers={"Host": NAME + ":6443"}) is None
    assert status_at_node(doc, "GET", "/api") is None
    for wrong in (config_map("print('another')"), b"{}", b"[1]", b'{"binaryData": {"program.gz": "AAAA"}}', b"\xff"):
        status_at_node(doc, "PATCH", delivery.PATH, wrong)
    assert status_at_node(doc, "GET", "/readyz") == 200
    assert got == []
    status_at_node(doc, "PATCH", delivery.PATH, config_map(PROGRAM))
    thread.join(30)
    assert got == [PROGRAM]
    # the port is free for the API server
    with socket.socket() as probe:
        assert probe.connect_ex(("127.0.0.1", doc["endpoint"]["port"])) != 0


@pytest.mark.parametrize("role", ["control-plane", "worker", "target of a migration"])
def test_beside_a_working_api_a_node_reads_it_from_there_and_does_not_listen(doc, tmp_path, monkeypatch, role):
    answers, asked = [(404, b"{}"), (200, config_map("tampered")), (200, config_map(PROGRAM))], []

    class Api(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            subject = [pair[0][1] for pair in (self.connection.getpeercert() or {}).get("subject", ())]
            asked.append((self.path, self.headers.get("Authorization") or subject[0]))
            status, body = answers.pop(0)
            self.wfile.write(b"HTTP/1.0 %d X\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

    (tmp_path / "api.pem").write_text("".join(trust.leaf(tmp_path, doc["pki"]["ca_cert"], doc["pki"]["ca_key"], "api", [NAME])))
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cadata=doc["pki"]["ca_cert"])
    context.verify_mode = ssl.CERT_OPTIONAL
    context.load_cert_chain(tmp_path / "api.pem")
    monkeypatch.setattr(delivery, "Listener", None)
    with http.server.HTTPServer(("127.0.0.2", doc["endpoint"]["port"]), Api) as api:
        api.socket = context.wrap_socket(api.socket, server_side=True)
        threading.Thread(target=api.serve_forever, args=(0.01,), daemon=True).start()
        worker = documents.worker(**{key: doc[key] for key in ("pki", "endpoint", "boot_stage_sha256")})
        joining = dict(doc, joins=True, members={"demo-cp-a": "127.0.0.1"})
        try:
            assert delivery.obtain({"worker": worker, "control-plane": doc}.get(role, joining)) == PROGRAM
        finally:
            api.shutdown()
    identity = "Bearer abcdef.0123456789abcdef" if role == "worker" else "honest-paas:agents"
    assert asked == [(delivery.PATH + DIGEST[:12], identity)] * 3
