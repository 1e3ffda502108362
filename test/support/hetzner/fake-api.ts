// The part of Hetzner Cloud's API that the real provider calls for a cluster, on loopback. Fields follow hcloud-go's
// hcloud/schema; refusals follow the API reference. Every action has finished when it is returned.
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { ApiError, type Fields, HetznerProject } from "./fake-project.js";

export interface FakeHetzner {
  /** For HCLOUD_ENDPOINT. */
  readonly endpoint: string;
  readonly project: HetznerProject;
  /** Called first for each request. It may throw an ApiError, which becomes the response. */
  intercept: (request: IncomingMessage) => void;
  close(): Promise<void>;
}

const action = { id: 1, status: "success", progress: 100 };

/** A list with a label selector of the form KEY=VALUE,KEY=VALUE, in pages of at most 50. */
function selected(project: HetznerProject, collection: string, query: URLSearchParams): Fields {
  const terms = (query.get("label_selector") ?? "").split(",").map((term) => term.split("="));
  const all = project
    .all(collection)
    .filter(
      (one) => terms.every(([key = "", value]) => (one.labels as Fields)[key] === value) && one.name === (query.get("name") ?? one.name),
    );
  const page = Number(query.get("page") ?? 1);
  const per_page = Math.min(50, Number(query.get("per_page") ?? 25));
  const pagination = { page, per_page, next_page: page * per_page < all.length ? page + 1 : null, total_entries: all.length };
  return { [collection]: all.slice((page - 1) * per_page, page * per_page), meta: { pagination } };
}

function answer(project: HetznerProject, method: string, url: URL, body: Fields): Fields {
  const [collection = "", id, , command] = url.pathname.split("/").slice(2);
  const singular = collection.slice(0, -1);
  if (url.searchParams.has("label_selector")) return selected(project, collection, url.searchParams);
  if (id === undefined && method === "GET") return { [collection]: project.find(collection, url.searchParams.get("name") ?? "") };
  if (id === undefined) return { [singular]: project.create(collection, body), action, actions: [], next_actions: [] };
  const object = project.get(collection, Number(id));
  if (url.searchParams.get("status") === "error") return { actions: project.failedActionsOf(object) };
  if (command !== undefined) project.act(object, command, body);
  else if (method === "PUT") Object.assign(object, body);
  else if (method === "DELETE") project.delete(collection, object);
  return { [singular]: object, action, actions: [action] };
}

export async function fakeHetzner(): Promise<FakeHetzner> {
  const project = new HetznerProject();
  const server = createServer(async (request, response) => {
    const send = (status: number, data: Fields): void => {
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(data));
    };
    try {
      fake.intercept(request);
      const body = Number(request.headers["content-length"] ?? 0) > 0 ? ((await json(request)) as Fields) : {};
      send(200, answer(project, request.method ?? "GET", new URL(request.url ?? "/", "http://127.0.0.1"), body));
    } catch (cause) {
      const { status, code } = cause instanceof ApiError ? cause : { status: 500, code: "server_error" };
      send(status, { error: { code, message: String(cause) } });
    }
  });
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
  const fake: FakeHetzner = {
    intercept: () => undefined,
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    project,
    close: () =>
      new Promise((closed) => {
        server.closeAllConnections();
        server.close(() => closed());
      }),
  };
  return fake;
}
