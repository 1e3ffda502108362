"""Keeps the API server's authentication file equal to the issuers in the ConfigMap honest-paas-oidc.

The API server reloads the file, but only if it reaches every issuer in it: one that is down would block every other change, a
removal too. So a change leaves unreachable issuers out, and they are added when they answer. An invalid file is fatal when the
API server starts, so a file that it has not loaded never stays.
"""

from __future__ import annotations

import concurrent.futures
import hashlib
import http.client
import json
import os
import re
import ssl
import time
import urllib.request
from collections.abc import Callable
from typing import Any

from api import Api, ApiError
from honest.host import read, write

FILE = "/etc/kubernetes/api-server/authentication.json"
MOUNT = "/var/lib/honest-paas/etcd-disk"
# the boot stage of the next machine starts with it
ACCEPTED = MOUNT + "/authentication.json"
PATH = "/api/v1/namespaces/kube-system/configmaps/honest-paas-oidc"
# the API server looks at the file at least once a minute, and then waits as long for the issuers
LOAD_SECONDS = 130
RETRY_SECONDS = 300
PROBE_SECONDS, PROBE_MISSING_SECONDS = 60, 10
UNREACHABLE = (OSError, ApiError, http.client.HTTPException)

# an item of "jwt" in an AuthenticationConfiguration
Issuer = dict[str, Any]


def render(issuers: list[Issuer]) -> str:
    configuration = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "AuthenticationConfiguration", "jwt": issuers}
    return json.dumps(configuration, sort_keys=True, separators=(",", ":"))


def issuers_in(text: str) -> list[Issuer] | None:
    """None if the text is not an authentication file."""
    try:
        return list(json.loads(text)["jwt"])
    except (ValueError, LookupError, TypeError):
        return None


def contents(path: str) -> str:
    try:
        return read(path)
    except (FileNotFoundError, UnicodeError):
        return ""


def digest_of(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def fetch(request: urllib.request.Request, context: ssl.SSLContext) -> bytes:
    """A hosted member replaces this: it reaches issuers only through konnectivity."""
    with urllib.request.urlopen(request, timeout=10, context=context) as reply:
        return bytes(reply.read(1 << 20))


def probe(issuer: Issuer) -> str | None:
    """Why the API server could not initialize this issuer, or None."""
    try:
        url = issuer["issuer"]["url"]
        context = ssl.create_default_context(cadata=issuer["issuer"].get("certificateAuthority"))
        # newer Pythons are stricter than Go, which also accepts an intermediate certificate as a root
        context.verify_flags = getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", ssl.VERIFY_DEFAULT)
        # some issuers' firewalls refuse urllib's own name
        request = urllib.request.Request(url.rstrip("/") + "/.well-known/openid-configuration", headers={"user-agent": "honest-paas-agent"})
        named = json.loads(fetch(request, context))["issuer"]
    except (OSError, http.client.HTTPException) as cause:
        return str(getattr(cause, "reason", cause))[:200]
    except (ValueError, LookupError, TypeError, AttributeError):
        return "it has no OpenID Connect discovery document"
    return None if named == url else "it calls itself %s, and issuer_url must be exactly that" % json.dumps(named)[:200]


class Authentication:
    def __init__(self, api: Api, local: Api, sleep: Callable[[float], None] = time.sleep) -> None:
        """api: the cluster's endpoint. local: this node's API server."""
        self.api, self.local, self.sleep = api, local, sleep
        self.loaded: str | None = None
        self.rejected, self.rejected_at = "", 0.0
        self.source, self.probe_due = "", 0.0
        self.report: dict[str, Any] = {"digest": None, "issuers": []}
        self.problems: list[str] = []

    def metrics(self) -> tuple[str, float]:
        """The SHA-256 of the file that the API server has loaded, and how many reloads have failed."""
        status, body = self.local.link.send("GET", "/metrics")
        if status != 200:
            raise ApiError(status, "cannot read the API server's metrics")
        start = r"^apiserver_authentication_config_controller_"
        text = body.decode(errors="replace")
        loaded = re.search(start + r'last_config_info\{.*\bhash="sha256:(\w+)"', text, re.M)
        failures = re.search(start + r'automatic_reloads_total\{.*status="failure".*\} (\S+)', text, re.M)
        return loaded[1] if loaded else "", float(failures[1]) if failures else 0

    def accept(self, text: str) -> None:
        self.loaded = text
        if os.path.ismount(MOUNT) and contents(ACCEPTED) != text:
            write(ACCEPTED, text, 0o600)

    def reconcile_file(self) -> None:
        """After a start of the agent or an edit by hand: finds out what is loaded, and takes back any other file."""
        text, accepted = contents(FILE), self.loaded or contents(ACCEPTED)
        if text == self.loaded:
            return
        known = accepted if issuers_in(accepted) is not None else render([])
        try:
            digest, _ = self.metrics()
        except UNREACHABLE:
            # the file may be why it is down. One without issuers never is: the boot stage falls back to that
            if text != known and issuers_in(text) != []:
                write(FILE, known, 0o600)
            raise
        if digest != digest_of(text) or issuers_in(text) is None:
            text = known if digest == digest_of(known) else render([])
            write(FILE, text, 0o600)
        self.accept(text)
        self.probe_due = 0.0

    def load(self, text: str) -> bool:
        """Whether the API server has loaded the text. If not, the previous file is back."""
        _, before = self.metrics()
        write(FILE, text, 0o600)
        try:
            for _ in range(LOAD_SECONDS):
                self.sleep(1)
                digest, failures = self.metrics()
                if digest == digest_of(text):
                    self.accept(text)
                    return True
                if failures > before:
                    break
            return False
        finally:
            if self.loaded != text:
                write(FILE, self.loaded or render([]), 0o600)

    def step(self, now: float) -> None:
        """May take minutes."""
        self.reconcile_file()
        data = (self.api.get(PATH) or {}).get("data") or {}
        digest, source = data.get("digest", ""), data.get("issuers", "{}")
        try:
            wanted: dict[str, Issuer] = dict(json.loads(source))
        except (ValueError, TypeError):
            self.problems = ["the ConfigMap kube-system/honest-paas-oidc is damaged, so the issuers stay as they are"]
            return
        if source == self.source and 0 < self.probe_due - now <= PROBE_SECONDS:
            return
        present = issuers_in(self.loaded or "") or []
        stale = any(issuer not in wanted.values() for issuer in present)
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            faults = dict(zip(wanted, pool.map(probe, wanted.values())))
        reachable = [issuer for name, issuer in wanted.items() if faults[name] is None]
        problems = ["OIDC issuer %s is unreachable: %s" % (name, fault) for name, fault in faults.items() if fault]
        # an issuer that is loaded keeps working from cached keys, so its outage alone changes nothing
        if (stale or any(issuer not in present for issuer in reachable)) and not self.change(render(reachable), now):
            problems.append("the API server rejected the OIDC issuers and keeps the previous ones; its log has the reason")
        present = issuers_in(self.loaded or "") or []
        names = [name for name, issuer in wanted.items() if issuer in present]
        self.probe_due = now + (PROBE_SECONDS if len(names) == len(wanted) else PROBE_MISSING_SECONDS)
        self.source, self.problems, self.report = source, problems, {"digest": digest, "issuers": sorted(names)}

    def change(self, text: str, now: float) -> bool:
        if text == self.rejected and 0 <= now - self.rejected_at < RETRY_SECONDS:
            return False
        if self.load(text):
            return True
        self.rejected, self.rejected_at = text, now
        return False
