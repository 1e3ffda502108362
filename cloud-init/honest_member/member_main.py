"""The agent of a hosted control plane member: the first container of its pod. The others start when its probes say so."""

from __future__ import annotations

import contextlib
import http.server
import os
import signal
import socketserver
import threading
import time
import traceback
from collections.abc import Callable

import asked
import audit
import authentication
import availability
import link
import member_egress
import member_keys
import member_migration
from api import Api
from api_server_duty import ApiServer
from backup import Backup
from heal import OUTSIDE
from member import AGENT_PORT, API_PORT, VOLUME, Duty, Member, load_document
from member_cluster import Approval, Endpoints, RestoredNodes
from member_health import Health
from member_management import Management
from member_membership import Membership, before_etcd_stops
from member_namespace import Namespace
from member_report import Report
from policy import Policy


class Server(socketserver.ThreadingTCPServer):
    """Not http.server's, which looks its own name up in DNS before it listens."""

    daemon_threads = allow_reuse_address = True


def serve(member: Member) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        timeout = 10

        def do_GET(self) -> None:
            if self.path == "/stopping":
                before_etcd_stops(member)
            waiting = member.waiting if self.path == "/admitted" else None
            body = (waiting or str(member.doc["etcd"]["number"])).encode()
            with contextlib.suppress(OSError):
                self.send_response(503 if waiting else 200)
                self.send_header("content-length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, format: str, *args: object) -> None:
            return

    threading.Thread(target=Server(("0.0.0.0", AGENT_PORT), Handler).serve_forever, daemon=True).start()


class Snapshots(Backup):
    def __init__(self, member: Member, api: Api, policy: Policy) -> None:
        super().__init__(api, member.doc, member.name, policy)
        self.member = member

    def round(self, now: float) -> None:
        self.doc["members"] = self.member.settings["members"]
        asked.read(self.api)
        super().round(now)


class Settings(Policy):
    """The settings are in memory, so there is no need to keep a copy."""

    def part(self, name: str) -> object:
        self.at = 0.0
        self.read(time.time())
        return super().part(name)


def attempt(duty: Duty, said: str) -> str:
    """One round. Returns why it failed, which is logged unless it is what was `said` last.

    No fault ends the agent: its restart would take the whole member out of the Service.
    """
    try:
        duty.round(time.time())
    except Exception as cause:
        why = "%s failed: %s: %s" % (type(duty).__name__, type(cause).__name__, cause)
        if why != said:
            print(why if isinstance(cause, OUTSIDE) else traceback.format_exc(), flush=True)
        return why
    return ""


def keep_running(duty: Duty, may_run: Callable[[], bool]) -> None:
    """Each duty has a thread, so that an API that hangs, in either cluster, holds up only the duties that need it."""

    def run() -> None:
        said = ""
        while True:
            said = attempt(duty, said) if may_run() else ""
            time.sleep(1)

    threading.Thread(target=run, name=type(duty).__name__, daemon=True).start()


def main() -> None:
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    link.connect, authentication.fetch = member_egress.https, member_egress.fetch
    availability.FILE = VOLUME + "/availability.json"
    os.environ["HONEST_CERT"] = member_keys.AGENT
    member = Member(load_document(), Management())
    member_keys.install(member)
    membership = Membership(member)
    serve(member)

    cluster = Api("127.0.0.1", API_PORT)
    namespace = Namespace(member, cluster)
    policy = Settings(namespace)
    measured = availability.Availability(availability.Endpoint("127.0.0.1", API_PORT))
    always: list[Duty] = [member.management, membership, member_keys.Renewal(member), Health(member, namespace, policy)]
    always += member_migration.duties(member)
    voting: list[Duty] = [Snapshots(member, namespace, policy)]
    serving: list[Duty] = [measured, Approval(cluster), Endpoints(member, cluster), ApiServer(namespace, member.doc, member.name)]
    serving.append(RestoredNodes(member, cluster))
    report = Report(member, cluster, always + voting + serving)
    for duty in [*always, report]:
        keep_running(duty, lambda: True)
    for duty in voting:
        keep_running(duty, lambda: membership.voting)
    for duty in serving:
        keep_running(duty, lambda: report.ready and not member.leaving)

    stop.wait()
    audit.upload_rest()
    measured.save(time.time())


if __name__ == "__main__":
    main()
