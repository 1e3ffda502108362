"""What the cluster's owner wants of the agents: the ConfigMap honest-paas-policy. Every node may read it."""

import http.client
import json

from api import ApiError

PATH = "/api/v1/namespaces/kube-system/configmaps/honest-paas-policy"
SECONDS = 30


class Policy:
    def __init__(self, api):
        self.api, self.data, self.at = api, {}, 0.0
        self.seconds = SECONDS

    def read(self, now):
        """Asks again when the last answer is old. What cannot be read leaves the one before in force."""
        # a clock that was set back must not hold it up
        if self.at <= now < self.at + self.seconds:
            return
        self.at = now
        try:
            self.data = (self.api.get(PATH) or {}).get("data") or {}
        except (OSError, ApiError, ValueError, http.client.HTTPException) as cause:
            print("cannot read the policy; keeping the previous one: %s" % cause, flush=True)

    def part(self, name):
        """{} when nothing is said. A text that is no JSON is nobody's wish and raises ValueError."""
        return json.loads(self.data.get(name, "{}"))
