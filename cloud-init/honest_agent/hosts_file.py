"""Edits hosts files in place: containers have them mounted, and would not see a file that was renamed over."""

from __future__ import annotations

import ipaddress
import urllib.parse

from honest.host import STATE
from honest.shapes import Document

HOSTS = "/etc/hosts"
# exists while a migration keeps this machine's API server stopped: the endpoint is then the load balancer, as on a worker
MOVED_OUT = STATE + "/moved-out"
MARK = "# honest-paas migration"


def is_address(host: str) -> bool:
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def host_of(url: str) -> str:
    return urllib.parse.urlsplit(url).hostname or ""


def peer_hosts(request: Document) -> list[str]:
    return sorted(host_of(m["peer_url"]) for m in request.get("from", []) + request.get("to", []))


def peer_names(request: Document) -> list[str]:
    """The host names of hosted members. In the cluster's network they all stand for the load balancer."""
    return [host for host in peer_hosts(request) if not is_address(host)]


def with_endpoint(text: str, name: str, address: str) -> str:
    """Changes the address of a line that has that name; adds none."""
    return "".join("%s %s\n" % (address, name) if name in line.split() else line for line in text.splitlines(True))


def with_peers(text: str, names: list[str], address: str) -> str:
    kept = [line for line in text.splitlines() if not line.endswith(MARK)]
    wanted = ["%s %s %s" % (address, name, MARK) for name in names]
    return text if wanted == [line for line in text.splitlines() if line.endswith(MARK)] else "\n".join(kept + wanted) + "\n"


def overwrite(path: str, text: str) -> None:
    """Never leaves the file empty for a reader in between."""
    with open(path, "r+", encoding="utf-8") as f:
        if f.read() != text:
            f.seek(0)
            f.write(text)
            f.truncate()
