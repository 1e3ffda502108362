"""The agent: says what this machine is and how it is, and on control planes decides about certificate requests."""

import http.client
import json
import os
import subprocess
import sys
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import asked  # noqa: E402
import csr  # noqa: E402
import etcd  # noqa: E402
import imds  # noqa: E402
import kubelet  # noqa: E402
import retire  # noqa: E402
from api import Api, ApiError  # noqa: E402
from api_server_duty import ApiServer  # noqa: E402
from availability import Availability, Endpoint  # noqa: E402
from backup import Backup  # noqa: E402
from disk_size import DiskSize  # noqa: E402
from distress import Distress  # noqa: E402
from heal import Healer  # noqa: E402
from interruption import Interruption, is_aws_instance  # noqa: E402
from keeper import Keeper, boot_stage_is_done  # noqa: E402
from konnectivity import Konnectivity  # noqa: E402
from move_machine import MachineMove  # noqa: E402
from observe import KUBELET  # noqa: E402
from policy import Policy  # noqa: E402
from trust import Trust  # noqa: E402
from unstarted import Unstarted  # noqa: E402
from upkeep import Upkeep  # noqa: E402

STATE = "/var/lib/honest-paas"
REPORT_SECONDS = 15
ROUND_SECONDS = 1
REQUEST_SECONDS = 3
# a new agent reports in each round, for at most this long, until its Node exists and the boot is over: the provider waits for that
FIRST_REPORT_SECONDS = 60


def now():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def read_json(path):
    with open(path, encoding="utf-8") as f:
        return json.load(f)


def booted_at():
    """When this machine began: PID 1's start, which in a container is the container's and not the host's."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(os.stat("/proc/1").st_ctime))


def status_of(doc, stage=None):
    """The text of the status annotation; `stage` instead of what the boot stage's marker says."""
    marker = read_json(STATE + "/marker.json")
    status = {
        "machine_id": marker["machine_id"],
        "release": doc["node"]["release"],
        "boot_generation": doc.get("generation", 1),
        "booted_at": booted_at(),
        "stage": stage or (marker["stage"] if marker["ok"] else "%s: %s" % (marker["stage"], marker["reason"][:200])),
        "agent": os.environ.get("HONEST_AGENT", ""),
        "at": now(),
    }
    return json.dumps(status, sort_keys=True)


def metadata(doc, etcd_members, looked=None, more=None):
    """What this machine writes on its Node. etcd_members is None where nothing is known of etcd; `looked`: when it was asked.

    more: annotations of the duties.
    """
    notes = dict(more or {}, **{"honest-paas.dev/status": status_of(doc)})
    if etcd_members is not None:
        entry = {"members": etcd_members, "number": doc["etcd"]["number"], "at": looked or now()}
        notes["honest-paas.dev/etcd"] = json.dumps(entry, sort_keys=True)
    # a kubelet may not say this of itself, and a Node that registered again has lost it
    labels = {"node-role.kubernetes.io/control-plane": ""} if control_plane(doc) else {}
    return {"annotations": notes, "labels": labels}


def control_plane(doc):
    return doc["node"]["role"] == "control-plane"


def report(api, doc, node, registration, more=None):
    """The Node's annotations as they are then, or None when there is no Node of that name."""
    # of when it began to look: a silent member takes seconds to ask, and may be back by then
    looked = now()
    found = api.note(node, metadata(doc, etcd.members() if control_plane(doc) else None, looked, more))
    if found is None:
        registration.missed(api)
        return None
    annotations = found["metadata"].get("annotations", {})
    registration.seen(annotations)
    return annotations


def answer(api, doc, node, spent):
    """Does what the provider asks. True when etcd's members are others now, which is reported at once."""
    found = asked.read(api)
    machine = read_json(STATE + "/marker.json")["machine_id"]
    mine = asked.mine(found, node, machine)
    if mine and mine["at"] not in spent:
        spent.add(retire.run(mine, node, machine, doc["endpoint"]["port"], lambda stage: status_of(doc, stage)))
        return True
    if not any(request["do"] == "leave" for request in found.values()):
        return False
    return any([etcd.remove(member) for member in asked.to_remove(found, node, etcd.members() or [])])


def finish(doc, node):
    """What an agent before this one had begun on this machine."""
    state = retire.recorded()
    if state is None:
        return set()
    machine = read_json(STATE + "/marker.json")["machine_id"]
    return {retire.run(None, node, machine, doc["endpoint"]["port"], lambda stage: status_of(doc, stage))}


# what comes from outside: a round is lost, the agent goes on. Anything else is a fault of the agent, and ends it
OUTSIDE = (OSError, ApiError, ValueError, KeyError, http.client.HTTPException, subprocess.SubprocessError)


def duties_of(api, doc, node, policy, healer):
    """Each has round(now), which does at most one step and is cheap when there is nothing to do, and notes(): annotations.

    A round that takes longer than a few seconds would silence this machine's report: such work runs beside the agent.
    """
    measured = Availability(Endpoint(doc["endpoint"]["name"], doc["endpoint"]["port"]), Distress(control_plane(doc)).told)
    # a control plane's agent has a name of its own; for a kubelet's certificate it asks as the kubelet
    kubelets = Api(doc["endpoint"]["name"], doc["endpoint"]["port"], KUBELET + "/kubelet-client-current.pem")
    trust = Trust(api, doc, node, boot_stage_is_done, kubelets)
    duties = [trust, Keeper(api, doc, node, policy, trust), measured, healer, Upkeep(doc, boot_stage_is_done)]
    if control_plane(doc):
        duties += [Backup(api, doc, node, policy), DiskSize(api, node), Unstarted(api, node), ApiServer(api, doc, node)]
    elif is_aws_instance(read_json(STATE + "/marker.json")["machine_id"]):
        duties.append(Interruption(api, node, imds.ADDRESS))
    return duties


def attempt(what, work):
    """False when it failed by what comes from outside; the others' rounds go on."""
    try:
        work()
    except OUTSIDE as cause:
        print("%s failed: %s: %s" % (what, type(cause).__name__, cause), flush=True)
        return False
    return True


class Rounds:
    """What the agent does, one after another, for as long as it runs."""

    def __init__(self, api, doc, node):
        self.api, self.doc, self.node = api, doc, node
        self.told, self.place, self.reported, self.elsewhere, self.looked = {}, "", 0.0, 0.0, 0.0
        self.eager_until = time.monotonic() + FIRST_REPORT_SECONDS
        self.spent, self.registration = finish(doc, node), kubelet.Registration(node)
        self.policy = Policy(api)
        self.healer = Healer(api, doc, node, self.policy)
        self.move = MachineMove(doc, self.policy) if control_plane(doc) else None
        # the provider waits for what these note, so a change is reported at once
        self.prompt, self.noted = [Konnectivity(api, doc, self.policy)] + ([self.move] if self.move else []), None
        self.duties = duties_of(api, doc, node, self.policy, self.healer) + self.prompt

    def active(self):
        """A machine that a migration has taken out of service must not repair, renew or back up what it has stopped."""
        paused = ()
        if self.move and self.move.out:
            paused = (Trust, Keeper, Healer, Backup, Unstarted, ApiServer)
        elif self.move and self.move.joins:
            paused = (Backup, Unstarted)
        elif self.move and self.move.moving:
            paused = (Unstarted,)
        return [duty for duty in self.duties if not isinstance(duty, paused)]

    def certificate_requests(self):
        # where it fails, the next round begins at the start
        place, self.place = self.place, ""
        self.place = csr.round_of(self.api, now(), self.told, place)

    def requests(self):
        if time.time() - self.looked < REQUEST_SECONDS:
            return
        self.looked = time.time()
        if answer(self.api, self.doc, self.node, self.spent):
            self.reported = 0.0

    def report(self):
        noted = [duty.notes() for duty in self.duties if duty in self.prompt or (isinstance(duty, Backup) and asked.snapshot())]
        if self.noted not in (None, noted):
            self.reported = 0.0
        self.noted = noted
        if time.time() - self.reported < REPORT_SECONDS:
            return
        more = {}
        for duty in self.duties:
            more.update(duty.notes())
        try:
            booted = read_json(STATE + "/marker.json")["stage"] == "ready"
            annotations = report(self.api, self.doc, self.node, self.registration, more)
        except OUTSIDE as cause:
            self.say_elsewhere(cause)
            raise
        if (annotations is not None and booted) or time.monotonic() >= self.eager_until:
            self.reported, self.eager_until = time.time(), 0.0
        if annotations is not None:
            self.healer.told_of_maintenance(annotations)

    def say_elsewhere(self, cause):
        """As often as a report: what failed is tried again at once, and each server that is away too holds up the round."""
        if 0 <= time.time() - self.elsewhere < REPORT_SECONDS:
            return
        self.elsewhere = time.time()
        self.healer.say_elsewhere(cause)

    def once(self):
        steps = [(type(duty).__name__, lambda duty=duty: duty.round(time.time())) for duty in self.active()]
        steps.insert(0, ("policy", lambda: self.policy.read(time.time())))
        if control_plane(self.doc):
            steps.append(("requests", self.requests))
        steps.append(("report", self.report))
        if control_plane(self.doc):
            steps.append(("certificate requests", self.certificate_requests))
        return all([attempt(what, work) for what, work in steps])


def main():
    doc = read_json(STATE + "/boot.json")
    rounds = Rounds(Api(doc["endpoint"]["name"], doc["endpoint"]["port"]), doc, os.environ["HONEST_NODE"])
    while True:
        if not rounds.once():
            time.sleep(2)
        time.sleep(ROUND_SECONDS)


if __name__ == "__main__":
    main()
