import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { decodeText } from "../../../../../provider/base/encoding.js";
import { forms, type MergeOptions, mergeInto, plain } from "../../../../support/fixtures/kubeconfig-forms.js";

vi.mock("node:fs", async (original) => {
  const real = await original<typeof fs>();
  return { ...real, ftruncateSync: vi.fn(real.ftruncateSync) };
});

let dir: string;
let file: string;
beforeEach(() => {
  dir = fs.mkdtempSync(join(tmpdir(), "honest-merge-"));
  file = join(dir, "config");
});
afterEach(() => fs.rmSync(dir, { recursive: true, force: true }));

const read = (path = file): string => decodeText(fs.readFileSync(path)).text;
const edit = (from: string, to: string): void => fs.writeFileSync(file, read().replace(from, to));

function expectRefusal(cause: RegExp, options: MergeOptions = {}, kubeconfig = file): void {
  const before = fs.readFileSync(file);
  const names = fs.readdirSync(dir);
  expect(() => mergeInto(kubeconfig, options)).toThrow(cause);
  expect(() => mergeInto(kubeconfig, options)).toThrow(`Cannot merge into ${file}: `);
  expect(fs.readFileSync(file)).toEqual(before);
  expect(fs.readdirSync(dir)).toEqual(names);
}

describe("the text", () => {
  it.each(Object.entries(forms))("keeps its encoding and comments, and a second merge changes nothing: %s", (name, content) => {
    fs.writeFileSync(file, content);
    const before = decodeText(Buffer.from(content));
    mergeInto(file);
    const after = read();
    expect(after).toContain("https://demo.invalid:6443");
    expect(fs.readFileSync(file)).toEqual(before.encode(after));
    expect(after.match(/#.*/g)).toEqual(before.text.match(/#.*/g));
    expect(after).not.toMatch(before.text.includes("\r\n") ? /(?<!\r)\n/ : /\r/);
    expect(mergeInto(file)).toEqual({ path: file, madePrivate: false, updated: [] });
    expect(read()).toBe(after);
    mergeInto(file, { embed: true, serverName: "api.invalid" });
    mergeInto(file);
    expect(read()).not.toMatch(/client-key-data|tls-server-name/);
    if (name.startsWith("JSON")) expect(JSON.parse(read())).toMatchObject({ "current-context": "demo" });
  });

  it.each<[string, string | Buffer, RegExp]>([
    ["Latin-1", Buffer.from(`# Grüße\n${plain}`, "latin1"), /neither UTF-8 nor UTF-16/],
    ["UTF-16 without BOM", Buffer.from(plain, "utf16le"), /neither UTF-8 nor UTF-16/],
    ["CR line breaks", plain.replaceAll("\n", "\r"), /line breaks/],
    ["two byte order marks", `\ufeff\ufeff${plain}`, /second byte order mark/],
    ["a block scalar without a final line break", `${plain}      installHint: |\n        text`, /ends in a block scalar/],
    ["a duplicate key", `${plain}users: []\n`, /line 22 is not valid YAML \(duplicate key\)/],
    ["an undefined alias", "users: *none\n", /line 1 has an alias that cannot be resolved/],
    ["a list that an alias shares", "clusters: &all\n- name: a\nusers: *all\n", /clusters.1 cannot be edited/],
    ["an anchor on current-context", "current-context: &c a\ncontexts:\n- name: *c\n", /current-context cannot be edited/],
    ["a merge key at the top", "current-context: a\n<<: {current-context: b}\n", /merge key/],
    ["another kind", "apiVersion: v1\nkind: Pod\n", /not a kubeconfig/],
    ["prose", "some notes\n", /not a kubeconfig/],
    ["a mapping for a list", "clusters: {a: b}\n", /"clusters" is not a list/],
  ])("is refused for %s", (_, content, cause) => {
    fs.writeFileSync(file, content);
    expectRefusal(cause);
  });
});

describe("existing entries", () => {
  it.each<[string, MergeOptions, MergeOptions]>([
    ["a new address", { embed: true }, { endpoint: "https://new.invalid" }],
    ["a rotating CA", { caBundle: "A-----END CERTIFICATE-----\n" }, { caBundle: "A-----END CERTIFICATE-----\nB", stack: "/moved" }],
    ["a cluster that its stack recreated", {}, { caBundle: "new", endpoint: "https://new.invalid" }],
    ["a cluster recreated at its address", { embed: true }, { caBundle: "new", embed: true }],
  ])("are updated, with a message, for %s", (_, first, second) => {
    mergeInto(file, first);
    expect(mergeInto(file, second).updated).toContain('cluster "demo"');
    mergeInto(join(dir, "fresh"), second);
    expect(parse(read())).toEqual(parse(read(join(dir, "fresh"))));
  });

  it("keep the user's settings", () => {
    mergeInto(file);
    edit("user: admin@demo", "user: admin@demo\n      namespace: web # mine");
    edit("command: node", "command: node\n        env: [{name: AWS_PROFILE, value: 'no'}]");
    edit("server:", "proxy-url: http://proxy.invalid\n      server:");
    const before = read();
    mergeInto(file, { endpoint: "https://new.invalid" });
    expect(read()).toBe(before.replace("demo.invalid:6443", "new.invalid"));
  });

  it("get the plugin's variables, unless the user has set them", () => {
    mergeInto(file);
    edit("command: node", "command: node\n        env:\n          - name: A # mine\n            value: user");
    const env = ["A", "B"].map((name) => ({ name, value: "" }));
    mergeInto(file, { env });
    const once = read();
    expect(once).toMatch(/name: A # mine\s+value: user\s+- name: B\s+value: ""/);
    mergeInto(file, { env });
    expect(read()).toBe(once);
  });

  it.each([
    [plain.replaceAll(": old", ": demo"), /cluster "demo" in .*delete-cluster demo/],
    [plain.replace("- name: old", "- name: admin@demo"), /user "admin@demo" in/],
    [plain.replace("user: old\n  name: old", "user: old\n  name: demo"), /context "demo" in/],
  ])("of another cluster are neither overwritten nor hidden (%#)", (content, cause) => {
    fs.writeFileSync(file, content);
    expectRefusal(cause);
    fs.renameSync(file, join(dir, "later"));
    fs.writeFileSync(file, "");
    expectRefusal(cause, {}, ["", file, join(dir, "missing"), join(dir, "later")].join(delimiter));
  });

  it("of another stack's cluster at the same address are not overwritten", () => {
    mergeInto(file);
    expectRefusal(/another cluster/, { stack: "/other", caBundle: "other" });
  });
});

describe("the file", () => {
  it("keeps its links and mode", () => {
    fs.writeFileSync(file, plain);
    fs.chmodSync(file, 0o640);
    fs.linkSync(file, join(dir, "hard"));
    fs.symlinkSync("config", join(dir, "soft"));
    mergeInto(join(dir, "soft"));
    expect(read(join(dir, "hard"))).toContain("demo.invalid");
    expect(fs.readlinkSync(join(dir, "soft"))).toBe("config");
    expect(fs.statSync(file).mode & 0o777).toBe(0o640);
    expect(fs.readdirSync(dir).sort()).toEqual(["config", "hard", "soft"]);
  });

  it("is private when it is new, behind a dangling link too, and when it gets a key", () => {
    fs.symlinkSync("config", join(dir, "soft"));
    mergeInto(join(dir, "soft"));
    expect(fs.statSync(file).mode & 0o777).toBe(0o600);
    fs.chmodSync(file, 0o644);
    expect(mergeInto(file, { embed: true }).madePrivate).toBe(true);
    expect(fs.statSync(file).mode & 0o777).toBe(0o600);
  });

  it("is restored after a failed write", () => {
    fs.writeFileSync(file, plain);
    vi.mocked(fs.ftruncateSync).mockImplementationOnce(() => {
      throw Object.assign(new Error("EIO: i/o error"), { syscall: "ftruncate" });
    });
    expect(() => mergeInto(file)).toThrow(/EIO.*The file is unchanged/);
    expect(read()).toBe(plain);
    expect(fs.readdirSync(dir)).toEqual(["config"]);
  });

  it("is refused while kubectl holds its lock", () => {
    fs.writeFileSync(file, plain);
    fs.writeFileSync(`${file}.lock`, "");
    expectRefusal(/locked by/);
  });

  it("is refused when it is a folder", () => {
    fs.mkdirSync(file);
    expect(() => mergeInto(file)).toThrow(/not a regular file/);
  });
});
