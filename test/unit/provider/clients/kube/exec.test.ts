// Against a TLS server on loopback that speaks Kubernetes' channel protocol over a WebSocket.
import { createHash } from "node:crypto";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { expect, it, onTestFinished, vi } from "vitest";
import { createExec } from "../../../../../provider/clients/kube/exec.js";
import { createCa, createServer, issueTestClient } from "../../../../support/fakes/kube/certificates.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { loopbackProxy } from "../../../../support/programs/loopback-proxy.js";

openWorld("sockets");

const request = { namespace: "test", pod: "probe", command: ["echo", "a b&c"] };

/** An unmasked binary frame (RFC 6455, 5.2) whose first byte names the stream. */
function frame(stream: number, text: string): Buffer {
  const payload = Buffer.concat([Buffer.of(stream), Buffer.from(text)]);
  const length = payload.length < 126 ? [payload.length] : [126, payload.length >> 8, payload.length & 255];
  return Buffer.concat([Buffer.of(0x82, ...length), payload]);
}

/** Without `session`, the server rejects the handshake. */
async function serve(session?: (socket: Duplex) => void) {
  const ca = await createCa("test");
  const server = createHttpsServer({ ...(await createServer(ca)), ca: ca.cert, requestCert: true, rejectUnauthorized: true });
  const urls: string[] = [];
  server.on("upgrade", ({ url = "", headers }, socket: Duplex) => {
    urls.push(url);
    socket.on("error", () => socket.destroy()).on("data", () => socket.destroy());
    if (!session) return void socket.end("HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n");
    const accept = createHash("sha1").update(`${headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest("base64");
    const fields = [
      "upgrade: websocket",
      "connection: Upgrade",
      `sec-websocket-accept: ${accept}`,
      "sec-websocket-protocol: v5.channel.k8s.io",
    ];
    socket.write(`HTTP/1.1 101 Switching Protocols\r\n${fields.join("\r\n")}\r\n\r\n`);
    session(socket);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const access = { endpoint, ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
  return { urls, access, exec: createExec(access, { issue: issueTestClient }) };
}

const ending = (status: object) => (socket: Duplex) =>
  socket.write(Buffer.concat([frame(3, ""), frame(1, "he"), frame(2, "oh"), frame(1, "llo"), frame(3, JSON.stringify(status))]));

it("passes each argument and separates the streams", async () => {
  const { exec, urls } = await serve(ending({ status: "Success" }));
  expect(await exec(request)).toEqual({ ok: true, value: { code: 0, stdout: "hello", stderr: "oh" } });
  expect(urls).toEqual(["/api/v1/namespaces/test/pods/probe/exec?stdout=true&stderr=true&command=echo&command=a+b%26c"]);
});

it("returns the exit code of a command that failed", async () => {
  const { exec } = await serve(ending({ status: "Failure", details: { causes: [{ reason: "ExitCode", message: "2" }] } }));
  expect(await exec(request)).toMatchObject({ ok: true, value: { code: 2 } });
});

it("fails with the server's message when the command could not run", async () => {
  const { exec } = await serve(ending({ status: "Failure", code: 500, message: "error dialing backend" }));
  expect(await exec(request)).toMatchObject({ ok: false, failure: { kind: "status", message: "error dialing backend" } });
});

it("does not take a broken connection for a result", async () => {
  const { exec } = await serve((socket) => socket.end(frame(1, "half")));
  expect(await exec(request)).toMatchObject({ ok: false, failure: { message: expect.stringContaining("closed before") } });
});

it("reports a rejected handshake", async () => {
  const { exec } = await serve();
  expect(await exec(request)).toMatchObject({ ok: false, failure: { message: "the WebSocket handshake failed" } });
});

it("ends at its time limit and when it is aborted", async () => {
  const { exec } = await serve(() => undefined);
  expect(await exec(request, { timeoutMs: 50 })).toMatchObject({ ok: false, failure: { kind: "timeout" } });
  expect(await exec(request, { signal: AbortSignal.abort() })).toMatchObject({ ok: false, failure: { kind: "stopped" } });
});

it("goes through HTTPS_PROXY", async () => {
  const [{ access }, proxy] = await Promise.all([serve(ending({ status: "Success" })), loopbackProxy()]);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await proxy.close();
  });
  vi.stubEnv("HTTPS_PROXY", `http://${proxy.address}`).stubEnv("NO_PROXY", "other.invalid");
  const { port } = new URL(access.endpoint);
  const exec = createExec({ ...access, endpoint: `https://api.invalid:${port}`, server_name: "localhost" }, { issue: issueTestClient });
  expect(await exec(request)).toMatchObject({ ok: true });
  expect(proxy.requests).toEqual([`CONNECT api.invalid:${port}`]);
});
