"""An adopted node's part in a migration: its manifests, its hosts files and the forwarding of its API port."""

from __future__ import annotations

import socket
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "honest_agent"))
import adopted

pytestmark = pytest.mark.world


def listener() -> socket.socket:
    return socket.create_server(("127.0.0.1", 0))


def ask(port: int) -> bytes:
    """Closes its half first, as a client may while it waits for the answer."""
    with socket.create_connection(("127.0.0.1", port), 5) as client:
        client.sendall(b"x" * 200_000)
        client.shutdown(socket.SHUT_WR)
        return client.makefile("rb").read()


@pytest.fixture
def endpoint() -> Iterator[dict[str, object]]:
    """Answers one connection with the number of bytes that it got."""

    def serve() -> None:
        with server.accept()[0] as connection:
            connection.sendall(b"%d" % len(connection.makefile("rb").read()))

    with listener() as server:
        threading.Thread(target=serve, daemon=True).start()
        yield {"name": "api.demo.honest.internal", "address": "127.0.0.1", "port": server.getsockname()[1]}


@pytest.fixture
def api_server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[socket.socket]:
    (tmp_path / "manifests").mkdir()
    (tmp_path / "kubelet.conf").write_text("clusters:\n- cluster:\n    server: https://192.0.2.10:6443\n")
    for name, path in {"MANIFESTS": "manifests", "PARKED": "parked", "KUBELET_CONF": "kubelet.conf"}.items():
        monkeypatch.setattr(adopted, name, str(tmp_path / path))
    with listener() as server:
        for name in (adopted.API_SERVER, adopted.ETCD, *adopted.CONTROLLERS):
            (tmp_path / "manifests" / name).write_text("    - --secure-port=%d\n" % server.getsockname()[1])
        yield server


def static_pods(endpoint: dict[str, object]) -> adopted.StaticPods:
    pods = adopted.StaticPods(endpoint)
    pods.forwarder.address = ("127.0.0.1", pods.forwarder.address[1])
    return pods


def manifests(folder: Path) -> list[str]:
    return sorted(path.name for path in (folder / "manifests").iterdir())


def test_forwards_the_api_port_once_the_server_has_stopped(
    tmp_path: Path, api_server: socket.socket, endpoint: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    pods, port = static_pods(endpoint), api_server.getsockname()[1]
    assert not pods.drained()
    monkeypatch.setattr(adopted.time, "sleep", lambda _: api_server.close())
    pods.drain()
    assert (pods.drained(), ask(port), manifests(tmp_path)) == (True, b"200000", ["etcd.yaml"])
    assert "server: https://api.demo.honest.internal:" in (tmp_path / "kubelet.conf").read_text()
    pods.left()
    assert manifests(tmp_path) == []
    pods.forwarder.stop()


def test_a_restarted_agent_forwards_again_and_can_resume(tmp_path: Path, api_server: socket.socket, endpoint: dict[str, object]) -> None:
    port = api_server.getsockname()[1]
    api_server.close()
    adopted.relocate((adopted.API_SERVER,), adopted.MANIFESTS, adopted.PARKED)
    pods = static_pods(endpoint)
    assert (pods.drained(), ask(port), manifests(tmp_path)) == (True, b"200000", ["etcd.yaml"])
    pods.resume()
    assert (pods.drained(), len(manifests(tmp_path))) == (False, 4)
    socket.create_server(("127.0.0.1", port)).close()


def test_is_not_drained_while_the_api_server_listens(
    api_server: socket.socket, endpoint: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(adopted, "STOP_SECONDS", -1)
    pods = static_pods(endpoint)
    for step in (pods.drain, pods.drained):
        with pytest.raises(OSError, match="still listens"):
            step()


def test_names_reach_the_node_and_only_pods_in_its_network(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    heads = {
        "node": "127.0.0.1 localhost",
        "pod-a": "# Kubernetes-managed hosts file (host network).",
        "pod-b": "# Kubernetes-managed hosts file.",
    }
    for name, head in heads.items():
        (tmp_path / name).write_text(head + "\n")
    monkeypatch.setattr(adopted, "NODE_HOSTS", str(tmp_path / "node"))
    monkeypatch.setattr(adopted, "POD_HOSTS", str(tmp_path / "pod-*"))
    for _ in range(2):
        adopted.write_names(["member-a.hcp.svc"], "192.0.2.20")
    assert [(tmp_path / name).read_text().count("192.0.2.20 member-a.hcp.svc") for name in heads] == [1, 1, 0]
