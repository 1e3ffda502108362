"""The member's CAs, certificates and configuration files: written to memory at pod start, and renewed there.

Each member has keys of its own and a renewal restarts nothing, so the members need no turns and no API for it.
"""

from __future__ import annotations

import concurrent.futures
import ipaddress
import json
import os
import tempfile
import time

import authentication
import certificates
import observe
from api import ApiError
from honest.host import PKI, STATE, read, run, write
from honest.shapes import Document
from member import CONFIG, Member

# holds the key too, as Api expects
AGENT = PKI + "/agent.pem"
# by when its user reads a renewed file: the shortest lifetime and renewal window in seconds
SHORTEST = {"handshake": (0, 0), "periodic": (3600, 1200), "restart": (observe.YEAR, observe.YEAR // 3)}
BACKDATE_SECONDS = 300
LOOK_SECONDS = 30
SIGNING = """[ca]
default_ca = own
[own]
database = %(folder)s/index
new_certs_dir = %(folder)s
rand_serial = yes
default_md = sha256
policy = any
preserve = yes
x509_extensions = leaf
[any]
organizationName = optional
commonName = supplied
[leaf]
basicConstraints = critical,CA:FALSE
keyUsage = critical,digitalSignature
extendedKeyUsage = %(usages)s
authorityKeyIdentifier = keyid
%(names)s
"""


def alternative_name(name: str) -> str:
    try:
        return "IP:%s" % ipaddress.ip_address(name)
    except ValueError:
        return "DNS:" + name


def policy_for(leaf: Document, policy: Document) -> Document:
    lifetime, window = SHORTEST[leaf["reload"]]
    return {"lifetime": max(lifetime, policy["lifetime_seconds"]), "renew_before": max(window, policy["renew_before_seconds"])}


def issue(doc: Document, leaf: Document, lifetime: int, now: float) -> None:
    """A renewal keeps the key, so that a reader never sees a certificate beside another's key."""
    path, ca = "%s/%s" % (PKI, leaf["name"]), "%s/%s" % (PKI, leaf["ca"])
    subject = "".join("/O=" + group for group in leaf.get("organizations", [])) + "/CN=" + leaf["common_name"]
    names = [{"{name}": doc["node"]["name"], "{host}": doc["host"]}.get(name, name) for name in leaf.get("names", [])]
    key = ["-key", path + ".key"]
    if not os.path.exists(path + ".crt"):
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", path + ".key"]
    request = run(["openssl", "req", "-new", "-subj", subject, *key], timeout=60)
    ends = min(now + lifetime, observe.on_disk(ca + ".crt")["ends"])
    start, end = (time.strftime("%Y%m%d%H%M%SZ", time.gmtime(at)) for at in (now - BACKDATE_SECONDS, ends))
    # of openssl's commands only "ca" takes a validity in seconds
    with tempfile.TemporaryDirectory(dir=CONFIG) as folder:
        alternative = "subjectAltName = " + ",".join(map(alternative_name, names)) if names else ""
        write(folder + "/config", SIGNING % {"folder": folder, "usages": ",".join(leaf["usages"]), "names": alternative})
        write(folder + "/index", "")
        write(folder + "/request", request)
        argv = ["openssl", "ca", "-batch", "-notext", "-config", folder + "/config", "-in", folder + "/request"]
        text = run([*argv, "-cert", ca + ".crt", "-keyfile", ca + ".key", "-startdate", start, "-enddate", end], timeout=60)
    text += doc["chains"][leaf["ca"]]
    if leaf["name"] == "agent":
        write(AGENT, text + read(path + ".key"), 0o600)
    write(path + ".crt", text)


def certificate_policy(member: Member) -> Document:
    policy: Document = json.loads(member.settings["objects"]["honest-paas-policy"]["certificates"])
    return policy


def install(member: Member) -> None:
    """After a restart of the agent alone, the files are there and in use. The pod's other containers wait for `complete`."""
    doc, complete = member.doc, STATE + "/boot.json"
    if os.path.exists(complete):
        return
    for name, text in doc["files"].items():
        write("%s/%s" % (CONFIG, name), text, 0o600)
    accepted = authentication.contents(authentication.ACCEPTED)
    # with the issuers of its predecessor, an API server accepts their tokens from its first request on
    if os.path.exists(authentication.FILE) and authentication.issuers_in(accepted):
        write(authentication.FILE, accepted, 0o600)
    policy, now = certificate_policy(member), time.time()
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda leaf: issue(doc, leaf, policy_for(leaf, policy)["lifetime"], now), doc["leaves"]))
    # the backup jobs read it there; a link, because it holds keys and STATE is on the node's disk
    write(CONFIG + "/boot.json", json.dumps({name: part for name, part in doc.items() if name != "files"}), 0o600)
    # after a reboot of the node, the link is still there
    if not os.path.islink(complete):
        os.symlink(CONFIG + "/boot.json", complete)


def look_at(leaf: Document) -> Document:
    """As certificates.py describes a leaf."""
    found: Document = observe.on_disk("%s/%s.crt" % (PKI, leaf["name"]))
    served = observe.served("127.0.0.1", leaf["port"], PKI + "/etcd/peer") if "port" in leaf else None
    ca_ends = observe.on_disk("%s/%s.crt" % (PKI, leaf["ca"]))["ends"]
    fixed = {"by": "kit", "foreign": False, "component": None, "loaded": None}
    return {**found, **fixed, "name": leaf["name"].replace("/", "-"), "served": served, "ca_ends": ca_ends}


class Renewal:
    def __init__(self, member: Member) -> None:
        self.member, self.due = member, 0.0
        self.text: str | None = None

    def round(self, now: float) -> None:
        if now < self.due <= now + LOOK_SECONDS:
            return
        policy = certificate_policy(self.member)
        self.due = now + min(LOOK_SECONDS, policy["renew_before_seconds"] / 10)
        seen, problems = [], []
        for leaf in self.member.doc["leaves"]:
            own, found = policy_for(leaf, policy), look_at(leaf)
            why = certificates.needs_new(found, own, now)
            if why:
                problems += self.renew(leaf, own["lifetime"], why, now)
                found = look_at(leaf)
            seen.append(found)
            problems += certificates.problems({"leaves": [found], "authorities": {}}, own, now)
        authorities = {name: observe.on_disk("%s/%s.crt" % (PKI, path))["ends"] for name, path in observe.AUTHORITIES.items()}
        problems += certificates.problems({"leaves": [], "authorities": authorities}, policy_for({"reload": "handshake"}, policy), now)
        self.text = json.dumps(certificates.report({"leaves": seen, "authorities": authorities}, "; ".join(problems) or None))

    def renew(self, leaf: Document, lifetime: int, why: str, now: float) -> list[str]:
        """What went wrong. It is tried again at the next look."""
        print("renewing %s: %s" % (leaf["name"], why), flush=True)
        try:
            if leaf["reload"] == "restart":
                self.member.management.evict_pod()
            else:
                issue(self.member.doc, leaf, lifetime, now)
        except ApiError as cause:
            return [] if cause.status == 429 else ["cannot restart the pod to renew %s: %s" % (leaf["name"], cause)]
        except Exception as cause:
            return ["cannot renew %s: %s" % (leaf["name"], cause)]
        return []

    def notes(self) -> dict[str, str]:
        return {"honest-paas.dev/certificates": self.text} if self.text else {}
