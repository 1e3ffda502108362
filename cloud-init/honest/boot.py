"""The boot stage: the list of stages, run at each boot until all are done."""

import os
import time
import traceback

from honest import document as documents
from honest import images, kernel, network, preflight, prepare, programs, runtime
from honest.host import PKI, SAID, Backoff, StageError, Waiting, console, lasts, mark, run, write

COMMON = (
    ("preflight", preflight.check),
    ("address", network.address),
    ("clock", prepare.clock),
    ("endpoint", prepare.endpoint),
    ("resolver", prepare.resolver),
    ("metadata guard", prepare.guard_metadata),
    ("kernel", kernel.configure),
    ("container host", prepare.container_host),
    ("artefacts", programs.ensure),
    ("containerd", runtime.containerd),
    ("images", images.pull),
)
RETRY_SECONDS = 1
LONGEST_PAUSE_SECONDS = 60
# exists once the boot stage of this boot has begun
BEGUN = "/run/honest-begun"
PEER = PKI + "/etcd/peer.crt"


def stages(doc):
    # a machine is sent the files of its own role only
    if documents.control_plane(doc):
        from honest import control_plane, disk, etcd

        own = (
            ("certificates", control_plane.issue_once),
            ("etcd disk", disk.prepare),
            ("etcd bootstrap", etcd.settle),
            ("etcd", etcd.start),
            ("components", control_plane.components),
            ("api server", control_plane.api),
            ("role", control_plane.role),
        )
    else:
        from honest import worker

        own = (("trust", worker.trust), ("join", worker.granted), ("kubelet", worker.start), ("certificate", worker.joined))
        if "gpu" in doc:
            from honest import gpu

            own = (("gpu", gpu.configure),) + own
    return COMMON + own + (("scrub", prepare.scrub),)


def worded(fault):
    if isinstance(fault, StageError):
        return str(fault)
    traceback.print_exc()
    return "%s: %s" % (type(fault).__name__, fault)


def go(doc, sleep=time.sleep):
    """Each stage until it is done. Waiting is said and tried again; a fault ends the run, and systemd begins a new one."""
    for name, work in stages(doc):
        began, pause = time.time(), RETRY_SECONDS
        while True:
            try:
                work(doc)
                break
            except Waiting as waits:
                mark(name, False, str(waits))
                # whoever waits for longer than its certificates live never gets an answer with them: the next run makes new ones
                if os.path.exists(PEER) and not lasts(PEER, 0):
                    return False
                pause = min(2 * pause, LONGEST_PAUSE_SECONDS) if isinstance(waits, Backoff) else RETRY_SECONDS
                # most waits are short, and each lies on the way to a Ready node
                sleep(pause / 4 if pause == RETRY_SECONDS and time.time() - began < 10 else pause)
            except Exception as fault:
                # also what nobody thought of, such as a full disk: the console is all that a person sees of this machine
                mark(name, False, worded(fault))
                return False
        mark(name, True)
        print("%s took %.1f s" % (name, time.time() - began), flush=True)
    mark("ready", True)
    return True


def main():
    # kubelet never runs before this stage of this boot, also where the image had it enabled: endpoint, guard and mounts
    # come first. A later try of the same boot leaves it running
    first = not os.path.exists(SAID)
    if not os.path.exists(BEGUN):
        run(["systemctl", "disable", "--now", "--quiet", "kubelet"], check=False)
        write(BEGUN, "")
    try:
        doc = documents.load()
    except Exception as fault:
        mark("document", False, worded(fault))
        return 1
    if first:
        console("boot stage of %s" % documents.node_name(doc))
    return 0 if go(doc) else 1
