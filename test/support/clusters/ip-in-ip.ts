// A network between machines that carries no packet with a pod's address, as Neutron's and Hetzner's do not; and tunnels of IP
// in IP for machines whose kernel has none.
import { readFileSync } from "node:fs";
import { run } from "./demo-project.js";
import { must } from "./user-project.js";

const program = readFileSync(new URL("ip-in-ip.py", import.meta.url), "utf8");

export interface Machine {
  readonly name: string;
  readonly address: string;
}

/** The machines of a cluster that run. */
export async function machinesOf(cluster: string): Promise<readonly Machine[]> {
  const labels = [`honest-paas.dev/cluster=${cluster}`, "honest-paas.dev/kind=machine"].flatMap((label) => ["--filter", `label=${label}`]);
  const names = (await must(run("docker", ["ps", "--format", "{{.Names}}", ...labels]))).stdout.split("\n").filter(Boolean);
  const form = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
  return Promise.all(
    names.map(async (name) => ({ name, address: (await must(run("docker", ["inspect", "--format", form, name]))).stdout.trim() })),
  );
}

const on = ({ name }: Machine, script: string, input?: string) =>
  run("docker", ["exec", ...(input === undefined ? [] : ["-i"]), name, "sh", "-ec", script], input === undefined ? {} : { input });

/** Whether the kernel of the machines makes such tunnels itself. */
export const kernelHasTunnels = async (machine: Machine): Promise<boolean> =>
  (await on(machine, "ip tunnel add probe mode ipip local 127.0.0.1 remote 192.0.2.1 && ip tunnel del probe")).code === 0;

/** From each machine to each other; a program on the machine is the kernel's part. */
export async function startTunnels(machines: readonly Machine[]): Promise<void> {
  for (const machine of machines) {
    const others = machines.filter((one) => one !== machine).map(({ address }) => address);
    await must(on(machine, "mkdir -p /dev/net; [ -e /dev/net/tun ] || mknod /dev/net/tun c 10 200; cat > /run/ip-in-ip.py", program));
    const started = `nohup python3 /run/ip-in-ip.py ${machine.address} ${others.join(" ")} > /run/ip-in-ip.log 2>&1 &
      until grep -q ready /run/ip-in-ip.log; do sleep 0.1; done`;
    await must(on(machine, started));
  }
}

/** How many routes to pods lead into a tunnel, on all machines. */
export async function tunnelRoutes(machines: readonly Machine[], pods: string): Promise<number> {
  const tables = await Promise.all(machines.map(async (machine) => (await must(on(machine, `ip route show root ${pods}`))).stdout));
  return tables.join("").split(" dev tun-").length - 1;
}

/** From now on what bears a pod's address is dropped where it arrives, and wrapped packets are counted. */
export async function dropPods(machines: readonly Machine[], pods: string): Promise<void> {
  for (const machine of machines)
    await must(
      on(machine, `for what in "-s ${pods} -j DROP" "-d ${pods} -j DROP" "-p 4"; do iptables -t raw -A PREROUTING -i eth0 $what; done`),
    );
}

/** Packets since then, of all machines: those that were dropped, and those that came wrapped. */
export async function arrived(machines: readonly Machine[]): Promise<{ readonly dropped: number; readonly wrapped: number }> {
  let dropped = 0;
  let wrapped = 0;
  for (const machine of machines)
    for (const line of (await must(on(machine, "iptables -t raw -nvxL PREROUTING"))).stdout.split("\n").slice(2)) {
      const packets = Number(line.trim().split(/\s+/)[0]);
      if (line.includes("DROP")) dropped += packets;
      else if (line.includes("eth0")) wrapped += packets;
    }
  return { dropped, wrapped };
}
