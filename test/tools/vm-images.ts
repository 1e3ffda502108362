// Builds the disk images and the mirror of the virtual machine test into the cache: docs/internals/testing-vm.md.
import { stockImage } from "../support/vm/image.js";
import { controlPlane, worker } from "../support/vm/layout.js";
import { fillMirror } from "../support/vm/mirror.js";

await Promise.all([stockImage(controlPlane.arch, console.log), stockImage(worker.arch, console.log), fillMirror(console.log)]);
