"""Runs the agent's authentication duty against an API server on loopback: a step for each line of input, and its report as the answer.

Usage: authentication-agent.py FOLDER PORT, with ca.crt, agent.pem and authentication.json in FOLDER.
"""

import json
import sys
import time
from pathlib import Path

source = Path(__file__).resolve().parents[3] / "cloud-init"
sys.path[:0] = [str(source), str(source / "honest_agent")]
import api  # noqa: E402
import authentication  # noqa: E402

folder, port = sys.argv[1:]
api.CA = folder + "/ca.crt"
authentication.FILE, authentication.ACCEPTED = folder + "/authentication.json", folder + "/accepted.json"
server = api.Api("127.0.0.1", int(port), folder + "/agent.pem")
duty = authentication.Authentication(server, server, lambda _seconds: time.sleep(0.1))
for number, _ in enumerate(sys.stdin):
    # an hour apart, so that no step is skipped as too early
    duty.step(3600.0 * number)
    print(json.dumps({"issuers": duty.report["issuers"], "problems": duty.problems}), flush=True)
