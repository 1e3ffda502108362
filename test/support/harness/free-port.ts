import { type AddressInfo, createServer } from "node:net";

/** A port that nobody listened on a moment ago: for what has to be told its port before it listens. */
export const freePort = (address = "127.0.0.1"): Promise<number> =>
  new Promise((done, fail) => {
    const probe = createServer();
    probe.on("error", fail);
    probe.listen(0, address, () => {
      const { port } = probe.address() as AddressInfo;
      probe.close(() => done(port));
    });
  });
