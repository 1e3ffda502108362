// The OpenStack with a data plane (test/openstack/cloud.py), as tests in its network namespace see it.
import { resolve } from "node:path";
import { type Finished, run } from "../../clusters/demo-project.js";
import { must } from "../../clusters/user-project.js";
import { administrator, type Item, type OpenStack, signIn } from "../api.js";

export const cloudScript = resolve(import.meta.dirname, "../../../openstack/cloud.py");

/** As test/openstack/dataplane/hosts.py has them. The gateway is also the resolver, and the address that the tests come from. */
export const gateway = "203.0.113.1";
/** A second address of the tests, which no cluster admits. */
export const stranger = "203.0.113.2";
export const mirrorName = "mirror.cloud.test";
export const mirrorPort = 8080;
export const mirrorUrl = `http://${mirrorName}:${mirrorPort}`;
/** The mirror has it beside the default version, for the upgrade. */
export const nextVersion = "1.37.2";
export const zones = ["a", "b", "c"] as const;

/** An ordinary member of one project. */
export const account = {
  OS_AUTH_URL: "http://192.0.2.9:5000/v3",
  OS_USERNAME: "k8s",
  OS_PASSWORD: "secret",
  OS_PROJECT_NAME: "k8s",
  OS_USER_DOMAIN_NAME: "Default",
  OS_PROJECT_DOMAIN_NAME: "Default",
} as const;

export interface Server extends Item {
  readonly name: string;
  readonly status: string;
  readonly addresses: Readonly<Record<string, readonly { readonly addr: string }[]>>;
  readonly "os-extended-volumes:volumes_attached": readonly { readonly id: string }[];
}

export const addressOf = ({ addresses }: Server): string => Object.values(addresses)[0]?.[0]?.addr ?? "";

export interface Cloud {
  readonly member: OpenStack;
  readonly admin: OpenStack;
  /** Id of the stock Debian image. */
  readonly image: string;
  /** Sorted by name. */
  servers(): Promise<readonly Server[]>;
  server(name: string): Promise<Server>;
  /** The start of a command that runs as root in the server, through the hypervisor. */
  enter(name: string): Promise<readonly string[]>;
  sh(name: string, script: string): Promise<Finished>;
  /** The last lines of every server's console that the boot stage wrote. */
  consoles(): Promise<string>;
  /** A command of cloud.py, such as "stop", "nova-metadata". */
  control(...args: readonly string[]): Promise<void>;
}

/** Set by --resume: the cloud's servers and the projects' folders are those of the last run. */
export const resumed = process.env.HONEST_OPENSTACK_RESUME === "1";

/** Signs in. What an interrupted run left in the project is deleted. */
export async function openCloud(): Promise<Cloud> {
  const control = async (...args: readonly string[]): Promise<void> => void (await must(run(cloudScript, args)));
  if (!resumed) await control("clean");
  const [member, admin] = await Promise.all([signIn(account), signIn(administrator(account))]);
  const [image] = await member.list("image", "/images?name=debian", "images");
  if (!image) throw new Error("Glance has no image named debian");
  const servers = async (): Promise<readonly Server[]> =>
    [...((await member.list("compute", "/servers/detail", "servers")) as readonly Server[])].sort((a, b) => a.name.localeCompare(b.name));
  const server = async (name: string): Promise<Server> => {
    const found = (await servers()).filter((one) => one.name === name);
    if (found.length !== 1 || !found[0]) throw new Error(`${found.length} servers are named ${name}`);
    return found[0];
  };
  const enter = async (name: string): Promise<readonly string[]> => [cloudScript, "guest", (await server(name)).id];
  const consoleOf = async ({ id, name }: Server): Promise<string> => {
    const request = member.send<{ output: string }>("POST", "compute", `/servers/${id}/action`, { "os-getConsoleOutput": {} });
    const lines = (await request.then(({ output }) => output, String)).split("\n").filter((line) => line.includes("honest:"));
    return [`${name}:`, ...lines.slice(-4)].join("\n");
  };
  return {
    member,
    admin,
    image: image.id,
    servers,
    server,
    enter,
    async sh(name, script) {
      const [program = "", ...args] = await enter(name);
      return run(program, [...args, "sh", "-ec", script]);
    },
    consoles: async () => (await Promise.all((await servers()).map(consoleOf))).join("\n"),
    control,
  };
}
