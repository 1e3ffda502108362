"""The API server's own files, flags and mounts, as the boot document lists them (provider/cluster/lifecycle/boot/api-server)."""

from __future__ import annotations

import glob
import json
import os

from honest import disk
from honest.escape_control_plane import container_argument
from honest.host import read, write
from honest.shapes import Document

FOLDER = "/etc/kubernetes/api-server/"
AUTHENTICATION = "authentication.json"
# the agent's copy of the last file that an API server loaded; it outlives the machine
ACCEPTED = disk.MOUNT + "/" + AUTHENTICATION
LOGS = "/var/log/pods/kube-system_kube-apiserver*/*/*.log"


def part(doc: Document, name: str) -> Document:
    found: Document = (doc.get("api_server") or {}).get(name, {})
    return found


def extend(doc: Document, section: Document) -> Document:
    """kubeadm's apiServer section with the document's flags and mounts. kubeadm keeps the order of a repeated flag."""
    flags, mounts = part(doc, "flags"), sorted(part(doc, "mounts").items())
    args = [arg for arg in section["extraArgs"] if arg["name"] not in flags]
    args += [{"name": name, "value": container_argument(value)} for name in sorted(flags) for value in flags[name]]
    volumes = [
        {"name": "honest-%d" % number, "hostPath": path, "mountPath": path, "readOnly": not writable, "pathType": "DirectoryOrCreate"}
        for number, (path, writable) in enumerate(mounts)
    ]
    return {**section, "extraArgs": args, **({"extraVolumes": volumes} if volumes else {})}


def install(doc: Document) -> None:
    """Runs before the API server starts, with the etcd disk mounted."""
    for path in part(doc, "mounts"):
        os.makedirs(path, mode=0o700, exist_ok=True)
    for name, text in part(doc, "files").items():
        write(FOLDER + name, (accepted() if name == AUTHENTICATION else "") or text, 0o600)


def accepted() -> str:
    """With the issuers of its predecessor, a new API server accepts their tokens from its first request on."""
    try:
        text = read(ACCEPTED)
        return text if json.loads(text)["jwt"] else ""
    except (OSError, ValueError, LookupError, TypeError):
        return ""


def fall_back(doc: Document) -> None:
    """An invalid authentication file is fatal at start. After a restart the API server gets no issuers, and the agent adds them again."""
    text = part(doc, "files").get(AUTHENTICATION)
    # each start of the container has a log file of its own, and the first is 0.log
    if text and any(not path.endswith("/0.log") for path in glob.glob(LOGS)):
        write(FOLDER + AUTHENTICATION, text, 0o600)
