// Findings from probing the API endpoint: DNS, connection, TLS handshake, clock and response. Pure.

import { timeOf } from "../status/format.js";
import type { Evidence, Finding, Reach } from "./evidence.js";
import { consoleAdvice, lackOfQuorum, retryAdvice } from "./machines.js";

type Tls = Extract<Reach, { kind: "tls" }>;

/** Synchronized clocks agree within a second. Bootstrap deadlines and tokens tolerate five minutes. */
const skewMs = 60_000;
const untrustedIssuer = /UNABLE_TO_VERIFY|SELF_SIGNED|UNABLE_TO_GET_ISSUER|CERT_SIGNATURE|CERT_UNTRUSTED|INVALID_CA/;
export function ofReach(evidence: Evidence): readonly Finding[] {
  const { reach } = evidence;
  switch (reach.kind) {
    case "unresolved":
      return [
        {
          cause: "dns",
          sureness: "certain",
          text: `The endpoint name ${reach.name} does not resolve on this host.`,
          evidence: [reach.words],
          fix: [
            `Fix the DNS record of ${reach.name} or this host's resolver, or set access.endpoint to a name or address that this host can reach.`,
          ],
        },
      ];
    case "silent":
      return ofUnreachable(evidence, reach);
    case "cut":
      return ofClosed(evidence, reach.words);
    case "tls":
      return ofHandshake(evidence, reach);
    default:
      return reach satisfies never;
  }
}

function ofUnreachable(evidence: Evidence, { code, words }: Extract<Reach, { kind: "silent" }>): readonly Finding[] {
  const { endpoint, balancer, machines } = evidence;
  const gone = balancer === "stopped" || balancer === "gone";
  const why = gone
    ? `the load balancer ${balancer === "gone" ? "does not exist" : "is not running"}`
    : code === "ETIMEDOUT"
      ? "the connection timed out"
      : "the connection failed";
  const running = (machines ?? []).filter((m) => m.role === "control-plane" && m.running).map((m) => m.name);
  return [
    {
      cause: "endpoint",
      sureness: gone ? "certain" : "likely",
      text: `The API endpoint ${endpoint} is unreachable: ${why}.`,
      evidence: [words, ...(running.length > 0 ? [`running control plane nodes: ${running.join(", ")}`] : [])],
      fix: gone
        ? ["Run terraform apply to start or recreate the load balancer. No machine is changed."]
        : [
            "Check in your cloud that the load balancer (or the only control plane node) is running and has the endpoint's address.",
            "Check whether a firewall, a VPN or vpc_config.public_access_cidrs blocks this host. access.endpoint and HTTPS_PROXY set how this host reaches the API.",
          ],
    },
  ];
}

function ofClosed(evidence: Evidence, words: string): readonly Finding[] {
  // The pods of a hosted control plane say more (hosted.ts).
  if (evidence.hosted) return [];
  const { endpoint, controlPlanes, machines } = evidence;
  const seen = `${endpoint} accepts the connection and closes it before the TLS handshake: ${words}`;
  const known = lackOfQuorum(evidence);
  if (known) return [{ ...known, evidence: [...known.evidence, seen] }];
  return [
    {
      cause: "no-quorum",
      sureness: "possible",
      text: "No API server is available behind the endpoint. The usual cause is that etcd has no quorum.",
      evidence: [seen],
      fix: [
        machines === null ? consoleAdvice(controlPlanes) : retryAdvice,
        "Run terraform apply to start stopped machines and recreate missing ones.",
      ],
    },
  ];
}

function ofHandshake(evidence: Evidence, reach: Tls): readonly Finding[] {
  const clock = ofClock(evidence, reach);
  const certificate = ofCertificate(evidence, reach, clock.length > 0);
  return [...clock, ...certificate, ...ofResponse(evidence, reach, clock.length > 0 || certificate.length > 0)];
}

/** Compares the two clocks. The certificate's validity period suggests which one is wrong. */
function ofClock({ now, controlPlanes }: Evidence, { clock, certificate }: Tls): readonly Finding[] {
  if (clock === null || Math.abs(clock - now) < skewMs) return [];
  const offsetSeconds = Math.round(Math.abs(clock - now) / 1000);
  const inside = (at: number): boolean => at >= certificate.notBefore && at <= certificate.notAfter;
  const localClockIsWrong = !inside(now) && inside(clock);
  return [
    {
      cause: "clock",
      sureness: "certain",
      text: localClockIsWrong
        ? `This host's clock is ${offsetSeconds} s ${now > clock ? "ahead" : "behind"}. By the API server's clock, its certificate is valid.`
        : `The clocks of this host and the API server are ${offsetSeconds} s apart.`,
      evidence: [
        `time on this host: ${timeOf(now)}; on the API server: ${timeOf(clock)}`,
        `the certificate is valid from ${timeOf(certificate.notBefore)} to ${timeOf(certificate.notAfter)}`,
      ],
      fix: [
        localClockIsWrong
          ? "Synchronize this host's clock (timedatectl set-ntp true)."
          : `Find the wrong clock with chronyc tracking or timedatectl, and synchronize it with NTP. The control plane nodes are ${controlPlanes.join(", ")}.`,
      ],
    },
  ];
}

function ofCertificate({ endpoint, now }: Evidence, { problem, certificate, clock }: Tls, clocksDiffer: boolean): readonly Finding[] {
  if (problem === null) return [];
  const { notBefore, notAfter, names, issuer } = certificate;
  const what = (text: string, evidence: readonly string[], fix: readonly string[]): readonly Finding[] => [
    { cause: "certificate", sureness: "certain", text, evidence: [problem, ...evidence], fix },
  ];
  if (problem === "CERT_HAS_EXPIRED" || problem === "CERT_NOT_YET_VALID") {
    const there = clock ?? now;
    // The certificate is valid by the server's clock, so the clock finding covers this.
    if (clocksDiffer && there >= notBefore && there <= notAfter) return [];
    if (now < notBefore)
      return [
        {
          cause: "clock",
          sureness: "likely",
          text: `The certificate at ${endpoint} is not valid before ${timeOf(notBefore)}. The clock of this host or of the issuing node is wrong.`,
          evidence: [problem, `time on this host: ${timeOf(now)}`],
          fix: ["Compare the clocks of this host and of the control plane nodes with an NTP server."],
        },
      ];
    return what(
      `The certificate at ${endpoint} expired at ${timeOf(notAfter)} and was not renewed.`,
      [`time on this host: ${timeOf(now)}${clock === null ? "" : `; on the API server: ${timeOf(clock)}`}`],
      [
        "The agent normally renews it within minutes after the machine starts. Check journalctl -u honest-agent on a control plane node.",
        "If the machines were stopped for a long time, start them, wait two minutes, then run terraform apply to rejoin the workers.",
      ],
    );
  }
  if (problem === "ERR_TLS_CERT_ALTNAME_INVALID")
    return what(
      `The certificate at ${endpoint} is not valid for that name.`,
      [`subject alternative names: ${names || "none"}`],
      [
        "Use one of those names in access.endpoint, or add the name to access.cert_names and apply, which starts a rolling update of the control plane.",
      ],
    );
  if (untrustedIssuer.test(problem))
    return what(
      `The certificate at ${endpoint} is not signed by this cluster's CA.`,
      [`issuer: ${issuer || "none"}`],
      [
        "Either another cluster or a TLS-intercepting proxy serves that address, or this state predates the last CA rotation. Compare with terraform output honest_access, and pull the latest state.",
      ],
    );
  return what(
    `The certificate at ${endpoint} failed verification.`,
    [],
    ["Inspect it with openssl s_client -showcerts -connect HOST:PORT."],
  );
}

/** For a successful TLS handshake followed by a failed request. */
function ofResponse(evidence: Evidence, { status, body, problem }: Tls, explained: boolean): readonly Finding[] {
  const { refused, endpoint, controlPlanes, machines } = evidence;
  if (refused === null) return [];
  if (refused.kind === "status" && refused.status === 401)
    return explained
      ? []
      : [
          {
            cause: "certificate",
            sureness: "likely",
            text: "The API server does not trust the client CA in this state.",
            evidence: [`${refused.status} ${refused.reason}`],
            fix: ["Pull the latest state. If it is current, a control plane node has an outdated configuration: run honest-paas converge."],
          },
        ];
  const failing = [...body.matchAll(/^\[-\](\S+)/gm)].map((match) => match[1] ?? "");
  if (!evidence.hosted && failing.some((check) => check.startsWith("etcd"))) {
    const known = lackOfQuorum(evidence);
    const seen = `the API server's /readyz: ${failing.join(", ")} failed`;
    if (known) return [{ ...known, evidence: [...known.evidence, seen] }];
    return [
      {
        cause: "no-quorum",
        sureness: "likely",
        text: "The API server is running, but etcd is not responding.",
        evidence: [seen],
        fix: [
          machines === null ? consoleAdvice(controlPlanes) : "Check journalctl -u honest-etcd on a control plane node.",
          "Run terraform apply to start stopped machines and recreate missing ones.",
        ],
      },
    ];
  }
  if (status !== null && problem === null && body !== "" && !/^\[[+-]\]|^ok|"kind"/m.test(body))
    return [
      {
        cause: "endpoint",
        sureness: "likely",
        text: `The server at ${endpoint} is not a Kubernetes API server.`,
        evidence: [`${status}: ${body.replace(/\s+/g, " ").slice(0, 120)}`],
        fix: ["Check the address and port of access.endpoint. They may belong to another service."],
      },
    ];
  return [];
}
