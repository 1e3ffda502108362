// The switch and the upstream server, in a process of their own so that kept guests keep their network. Runs in the cloud's folder.
import { once } from "node:events";
import { writeAtomic } from "../../../provider/clients/mirror/cache.js";
import { createUpstreamCertificate, serveUpstream, upstreamHosts } from "../fakes/clouds/upstream-server.js";
import type { ServedUpstream } from "./cloud.js";
import { metadataAddress } from "./layout.js";
import { mirrorFolder } from "./mirror.js";
import { createSwitch } from "./switch.js";

const ethernet = createSwitch((destination) => {
  if (destination === metadataAddress) console.log(`packet to ${metadataAddress}`);
});
await once(ethernet.listen("switch.sock"), "listening");

// the cheapest cipher under emulation: QEMU 10 runs AES instructions on the host's, and under 7.2 ChaCha20 is no faster
const tls = { ...(await createUpstreamCertificate()), ciphers: "TLS_AES_128_GCM_SHA256" };
const { port } = await serveUpstream({
  mirrorFolder: mirrorFolder(),
  tls,
  faults: [
    { match: /^dl\.k8s\.io\/.*\/kubelet$/, times: 2, status: 503 },
    { match: /^github\.com\/containerd\/.*\.tar\.gz$/, times: 1, status: 503 },
  ],
  log: console.log,
});
const served: ServedUpstream = { port, ca: tls.cert, hosts: upstreamHosts };
await writeAtomic("upstream.json", JSON.stringify(served));
