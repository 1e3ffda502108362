"""Uploads the API server's audit log to S3: each minute the lines that are new, as one compressed object.

A log file is known by its first line, because a rotation renames it. An object is named after that line and its own offset in
the file, so an upload that is repeated after a crash overwrites its first attempt and duplicates nothing.
"""

from __future__ import annotations

import base64
import contextlib
import glob
import gzip
import hashlib
import io
import json
import re
import threading
import time
from collections.abc import Callable
from typing import BinaryIO

import imds
import s3
from api import Api
from honest.host import STATE, read_json, write_json
from honest.shapes import Document
from target import digest_of

FOLDER = "/var/log/kubernetes/audit"
PROGRESS = STATE + "/audit-uploaded.json"
SECRET = "/api/v1/namespaces/kube-system/secrets/honest-paas-audit"
EVERY_SECONDS = 60
CHUNK_BYTES = 8 << 20
# more than audit.keep allows
REMEMBERED_FILES = 200
LAST_UPLOAD_SECONDS = 10

# the uploader of this agent, for the shutdown of its node
running: list[Uploader] = []


def name_of(file: BinaryIO) -> str | None:
    """The time of the first event and a digest of it; None while the file has no whole line."""
    first = file.readline()
    if not first.endswith(b"\n"):
        return None
    found = re.search(rb'"stageTimestamp":"(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)', first)
    stamp = "%s%s%sT%s%s%sZ" % tuple(part.decode() for part in found.groups()) if found else "undated"
    return "%s-%s" % (stamp, hashlib.sha256(first).hexdigest()[:12])


def whole_lines(file: BinaryIO, offset: int) -> bytes:
    file.seek(offset)
    chunk = file.read(CHUNK_BYTES) + file.readline()
    return chunk[: chunk.rfind(b"\n") + 1]


def bucket_of(target: Document) -> s3.Bucket:
    if target.get("instance_profile"):
        return s3.Bucket({**target, "credentials": imds.InstanceProfile(imds.ADDRESS, time.time).credentials})
    return s3.Bucket({**target, "access_key": target["access_key_id"], "secret_key": target["secret_access_key"]})


class Uploader:
    def __init__(self, api: Api, doc: Document, connect: Callable[[Document], s3.Bucket] = bucket_of) -> None:
        self.api, self.doc, self.connect = api, doc, connect
        self.target: Document | None = None
        self.due, self.lock = 0.0, threading.Lock()
        self.report: Document = {"level": doc["api_server"]["settings"]["audit"]["level"], "uploaded_at": None}
        self.problems: list[str] = []

    def step(self, now: float) -> None:
        if 0 < self.due - now <= EVERY_SECONDS:
            return
        try:
            secret = self.api.get(SECRET)
            self.target = json.loads(base64.b64decode(secret["data"]["target"])) if secret else None
        finally:
            # while the API is down, the last known target stays in use
            self.due = now + (EVERY_SECONDS if self.target else EVERY_SECONDS / 4)
            self.upload()

    def upload(self) -> None:
        with self.lock:
            try:
                if self.target:
                    self.send(self.target)
                self.problems = []
            except (s3.S3Error, OSError, ValueError) as cause:
                self.problems = ["the audit log is not uploaded: " + str(cause).replace("backup.target", "audit.target")[:500]]

    def send(self, target: Document) -> None:
        bucket, place, cluster = self.connect(target), digest_of(target), self.doc["cluster"]
        below = "%saudit/%s/%s/%s/" % (target["prefix"], cluster["name"], cluster["uid"], self.doc["node"]["name"])
        saved = read_json(PROGRESS) or {}
        offsets: dict[str, int] = saved["offsets"] if saved.get("place") == place else {}
        # audit-TIME.log sorts before audit.log. A file that a rotation renames meanwhile is found next time
        for path in sorted(glob.glob(FOLDER + "/audit*.log")):
            with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
                name = name_of(file)
                while name and (lines := whole_lines(file, offsets.get(name, 0))):
                    packed, offset = gzip.compress(lines, 6), offsets.get(name, 0)
                    bucket.put_range("%s%s-%012d.jsonl.gz" % (below, name, offset), io.BytesIO(packed), 0, len(packed))
                    offsets[name] = offset + len(lines)
                    write_json(PROGRESS, {"place": place, "offsets": dict(sorted(offsets.items())[-REMEMBERED_FILES:])}, 0o600)
                    self.report["uploaded_at"] = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
                    # a busy server has always written more by now, which would make many small objects
                    if len(lines) < CHUNK_BYTES:
                        break


def upload_rest() -> None:
    """For a node that shuts down. A bucket that is down delays that by seconds, and never prevents it."""
    for uploader in running:
        thread = threading.Thread(target=uploader.upload, daemon=True)
        thread.start()
        thread.join(LAST_UPLOAD_SECONDS)
        for problem in ["the audit log is not completely uploaded"] if thread.is_alive() else uploader.problems:
            print(problem, flush=True)
