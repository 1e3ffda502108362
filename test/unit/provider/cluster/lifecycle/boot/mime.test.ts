import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { mimeBoundary } from "../../../../../../constructs/spec/content/user-data.js";
import { composeMime } from "../../../../../../provider/cluster/lifecycle/boot/mime.js";
import { awkwardTexts } from "../../../../../support/fixtures/awkward-text.js";
import { openWorld } from "../../../../../support/harness/open-world.js";

// Python's email package, which cloud-init uses, reads the message
openWorld("processes");

const reader = `import email, json, sys
parts = email.message_from_string(sys.stdin.buffer.read().decode()).get_payload()
print(json.dumps({part.get_filename(): part.get_payload(decode=True).decode() for part in parts}))`;

it("carries any text as a part and in the boot document", () => {
  const texts = [...awkwardTexts(300), `a\n--${mimeBoundary}\nb`, `\n--${mimeBoundary}--\n`];
  const parts = Object.fromEntries(texts.map((content, n) => [`p${n}`, { content_type: "text/x-shellscript", content }]));
  const read = JSON.parse(execFileSync("python3", ["-c", reader], { input: composeMime({}, { texts }, parts), encoding: "utf8" }));
  expect(Object.keys(parts).map((name) => read[name])).toEqual(texts);
  expect(JSON.parse(read["boot.json"])).toEqual({ texts });
});
