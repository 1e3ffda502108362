// Requests with a bearer token and no client certificate.
import { Agent, fetch } from "undici";

export interface Server {
  readonly endpoint: string;
  readonly ca_bundle: string;
}

async function send(
  { endpoint, ca_bundle }: Server,
  token: string,
  path: string,
  body?: object,
): Promise<{ status: number; text: string }> {
  const dispatcher = new Agent({ connect: { ca: ca_bundle } });
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  try {
    const response = await fetch(endpoint + path, { dispatcher, headers, ...(body ? { method: "POST", body: JSON.stringify(body) } : {}) });
    return { status: response.status, text: await response.text() };
  } finally {
    await dispatcher.close();
  }
}

/** The HTTP status of a GET, or of a POST of `body`. */
export const statusAs = async (server: Server, token: string, path: string, body?: object): Promise<number> =>
  (await send(server, token, path, body)).status;

/** The user name and groups that the API server sees, or its HTTP status. */
export async function whoIs(server: Server, token: string): Promise<readonly string[] | number> {
  const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" };
  const { status, text } = await send(server, token, "/apis/authentication.k8s.io/v1/selfsubjectreviews", review);
  if (status !== 201) return status;
  const { username, groups } = JSON.parse(text).status.userInfo as { username: string; groups: readonly string[] };
  return [username, ...groups.filter((group) => group !== "system:authenticated")];
}
