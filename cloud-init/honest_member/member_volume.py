"""The member's volume: whose it is, whether it holds etcd's data, and the snapshot of a restore."""

from __future__ import annotations

import contextlib
import os
import shutil

from honest import disk, peer, restore
from honest.host import StageError, now, read_json, run, write
from honest.shapes import Document

# etcd no longer lists this member, so its data can never be used again
REMOVED = disk.MOUNT + "/removed"
PREVIOUS = disk.MOUNT + "/previous-membership"


def has_data() -> bool:
    """etcd creates its log last, and starts as a new member without one."""
    return os.path.isdir(disk.DATA + "/member/wal")


def lost_data() -> bool:
    return os.path.exists(peer.QUORUM) and not has_data()


def mark(path: str) -> None:
    if not os.path.exists(path):
        write(path, now() + "\n")


def prepare(doc: Document) -> Document:
    """The volume's identity: {"number", "nonce"}. A volume that lost its membership gets a new nonce, so that it cannot bootstrap again."""
    if not os.path.exists(disk.IDENTITY) and not os.path.exists(disk.DATA + "/member"):
        disk.identify(doc)
    why = disk.judge(read_json(disk.IDENTITY), doc["cluster"]["uid"], doc["node"]["name"])
    if why:
        raise StageError("the volume does not belong to this member: " + why)
    held, number = disk.number(), doc["etcd"]["number"]
    if held > number:
        raise StageError("the volume has restore number %d, but this member has the older %d: apply again" % (held, number))
    if held == number and (os.path.exists(REMOVED) or lost_data()):
        disk.identify(doc)
        if os.path.exists(disk.DATA):
            shutil.rmtree(PREVIOUS, ignore_errors=True)
            os.rename(disk.DATA, PREVIOUS)
        for path in (peer.QUORUM, REMOVED):
            with contextlib.suppress(FileNotFoundError):
                os.remove(path)
    identity: Document = read_json(disk.IDENTITY)
    return identity


def set_aside(doc: Document) -> str:
    """Moves data from before a restore aside. Returns the volume's nonce."""
    if disk.number() < doc["etcd"]["number"]:
        with contextlib.suppress(FileNotFoundError):
            os.remove(REMOVED)
        restore.aside(doc, disk.number())
    return str(read_json(disk.IDENTITY)["nonce"])


def unpack(doc: Document, source: Document, ca: str | None) -> None:
    """Downloads and checks the snapshot, and turns it into the data of a cluster of one beside the present data."""
    target, plain = restore.unpacked(doc), restore.FILE
    if os.path.isdir(target):
        return
    restore.fetch({"mirror": {"ca": ca}}, source["url"], doc["restore_sha256"])
    with open(plain, "rb") as file:
        encrypted = file.read(len(restore.MAGIC)) == restore.MAGIC
    if encrypted != bool(source["passphrase"]):
        raise StageError(
            "the snapshot is " + ("encrypted, but no passphrase is given" if encrypted else "not encrypted, but a passphrase is given")
        )
    if encrypted:
        plain += ".db"
        restore.unseal(source["passphrase"], plain)
    revision = restore.ours(doc, plain)
    shutil.rmtree(target + ".part", ignore_errors=True)
    name, url = doc["node"]["name"], doc["peer_url"]
    argv = ["etcdutl", "snapshot", "restore", plain, "--data-dir", target + ".part", "--name", name]
    argv += ["--initial-cluster", "%s=%s" % (name, url), "--initial-cluster-token", peer.token(doc)]
    run([*argv, "--initial-advertise-peer-urls", url, *restore.bump(doc, revision)], timeout=3600)
    os.rename(target + ".part", target)
    for path in {restore.FILE, plain}:
        os.remove(path)


def use_unpacked(doc: Document) -> None:
    shutil.rmtree(disk.DATA, ignore_errors=True)
    os.rename(restore.unpacked(doc), disk.DATA)
