// Puts the components' images that the tests of CI run into the cache's mirror. Finished ones are found again.
// Arguments name more images, which a long test would otherwise build within its time limit.
import { type ComponentName, componentImages } from "../../constructs/spec/component-images.js";
import { mirrorExtraImages } from "../../provider/clients/mirror/extra-images.js";

const used: readonly ComponentName[] = [
  "node",
  "debian",
  "csi-provisioner",
  "metrics-server",
  "local-path-provisioner",
  "etcd",
  "python",
  "konnectivity-server",
  "konnectivity-agent",
];

await mirrorExtraImages(
  [...used, ...(process.argv.slice(2) as ComponentName[])].map((name) => componentImages[name]),
  { source: "auto", log: ({ item, note }) => console.log(note ?? item), signal: new AbortController().signal },
);
