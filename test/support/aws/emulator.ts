// The APIs of EC2, ELB, IAM, S3 and STS on loopback, by moto (Apache-2.0): objects in memory, no machine, no delay, and fewer refusals
// than AWS has. In front of it stands a door at which a test loses requests and answers.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, type IncomingMessage, request } from "node:http";
import { resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { eventually } from "../clusters/demo-project.js";
import { freePort } from "../harness/free-port.js";

const versions = { ec2: "2016-11-15", elasticloadbalancing: "2015-12-01", iam: "2010-05-08" } as const;
export type Service = keyof typeof versions;
export type Fate = "answered" | "request lost" | "answer lost";

export interface Emulator {
  /** moto itself, past the door. */
  readonly origin: string;
  /** Sends a provider to the door, and nowhere else. */
  readonly environment: Readonly<Record<string, string>>;
  /** Asked at the door for each request. */
  fate: (request: URLSearchParams, incoming: IncomingMessage) => Fate;
  /** Past the door: the texts of all elements of that name in the answer. */
  ask(service: Service, request: Readonly<Record<string, string>>, element: string): Promise<readonly string[]>;
  /** Past the door: the body of S3's answer. `path` is "BUCKET" or "BUCKET/KEY". */
  s3(method: string, path: string, body?: string): Promise<string>;
  close(): Promise<void>;
}

export async function startEmulator(region: string): Promise<Emulator> {
  const port = await freePort();
  const python = resolve(import.meta.dirname, "../../tools/python.mjs");
  const moto = spawn(process.execPath, [python, "completed_moto", "-H", "127.0.0.1", "-p", `${port}`], {
    env: { ...process.env, PYTHONPATH: import.meta.dirname, PYTHONDONTWRITEBYTECODE: "1" },
    stdio: ["ignore", "ignore", "pipe"],
    detached: true,
  });
  let said = "";
  moto.stderr.on("data", (chunk: Buffer) => {
    said = (said + chunk).slice(-4000);
  });
  // moto tells service and region by the signature's scope, and checks nothing else of it
  const send = (service: string, method: string, path: string, body: URLSearchParams | string | null) => {
    const authorization = `AWS4-HMAC-SHA256 Credential=test/20260101/${region}/${service}/aws4_request, SignedHeaders=host, Signature=0`;
    return fetch(`http://127.0.0.1:${port}/${path}`, { method, headers: { authorization }, body });
  };
  const door = createServer(async (incoming, outgoing) => {
    const sent = await buffer(incoming);
    const fate = emulator.fate(new URLSearchParams(sent.toString()), incoming);
    // 501 says nothing of what was done, and the SDK does not try it again by itself
    const lose = () => outgoing.writeHead(501).end();
    if (fate === "request lost") return lose();
    const { method, url: path, headers } = incoming;
    const passed = request({ host: "127.0.0.1", port, method, path, headers, agent: false }, (answer) => {
      if (fate === "answered") answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers));
      else answer.resume().once("end", lose);
    });
    return passed.once("error", () => outgoing.destroy()).end(sent);
  });
  const doorPort = await freePort();
  await once(door.listen(doorPort, "127.0.0.1"), "listening");
  const emulator: Emulator = {
    origin: `http://127.0.0.1:${port}`,
    environment: {
      AWS_ENDPOINT_URL: `http://127.0.0.1:${doorPort}`,
      AWS_EC2_METADATA_DISABLED: "true",
      AWS_ACCESS_KEY_ID: "test",
      AWS_SECRET_ACCESS_KEY: "test",
    },
    fate: () => "answered",
    async ask(service, request, element) {
      const answer = await send(service, "POST", "", new URLSearchParams({ Version: versions[service], ...request }));
      const body = await answer.text();
      if (!answer.ok) throw new Error(`${request.Action}: ${answer.status} ${body}`);
      return [...body.matchAll(new RegExp(`<${element}>([^<]+)<`, "g"))].flatMap(([, found]) => found ?? []);
    },
    s3: async (method, path, body) => (await send("s3", method, path, body ?? null)).text(),
    async close() {
      door.close().closeAllConnections();
      if (moto.pid === undefined || moto.exitCode !== null) return;
      process.kill(-moto.pid, "SIGKILL");
      await once(moto, "exit");
    },
  };
  try {
    // the first start installs it
    await eventually("moto answers", 300, () => emulator.ask("ec2", { Action: "DescribeVpcs" }, "vpcId"));
  } catch (cause) {
    await emulator.close();
    throw new Error(`moto does not answer: ${said}`, { cause });
  }
  return emulator;
}
