import { describe, expect, it } from "vitest";
import { parse } from "../../../../constructs/spec/parse.js";
import { wordProblem } from "../../../../constructs/spec/problem.js";
import { warnings } from "../../../../constructs/spec/warnings.js";
import { createAuthorities } from "../../../../provider/clients/pki/create.js";

const { cert, key } = createAuthorities("demo", 24, 0).ca;
const parsed = (over: object) => parse({ name: "demo", version: "1.36.3", iaas: { local: {} }, ...over });
const errors = (over: object) => (parsed(over).problems ?? []).map(wordProblem).join("\n");
function risks(over: object): readonly string[] {
  const { spec } = parsed(over);
  if (!spec) throw new Error(errors(over));
  return warnings(spec).map(wordProblem);
}
const part = (content: string, type = "x-shellscript") => ({
  node_groups: { web: { scaling_config: { desired_size: 1 }, user_data_parts: { a: { content_type: `text/${type}`, content } } } },
});
const contentOf = (over: object) => parsed(over).spec?.node_groups.web?.user_data_parts.a?.content;

describe("user-data parts", () => {
  it.each([
    ["x-shellscript", "#!/bin/sh\necho a\n"],
    ["cloud-boothook", "#cloud-boothook\n#!/bin/sh\necho a\n"],
    ["cloud-config", "#cloud-config\nruncmd:\n  - |\n    echo a\n"],
  ])("of type %s have one spelling", (type, text) => {
    const crlf = text.replaceAll("\n", "\r\n");
    for (const spelling of [text, crlf, `\ufeff${text}`, `\ufeff\r\n${crlf}`, `\n \n${text}`, text.replaceAll("\n", "\r")])
      expect(contentOf(part(spelling, type))).toBe(text);
    expect(risks(part(crlf, type))).toEqual([]);
  });

  it("keep the carriage returns and binary data that a script may need", () => {
    const request = "#!/bin/sh\nnc host 80 <<E\nGET /\r\n\r\nE\n";
    expect(contentOf(part(request))).toBe(request);
    expect(risks(part(request))).toEqual([expect.stringMatching(/mixes line endings, and the carriage returns from line 3 on/)]);
    expect(contentOf(part("#!/bin/sh\r\necho 'a\rb'\r\n"))).toBe("#!/bin/sh\necho 'a\rb'\n");
    const archive = '#!/bin/sh\ntail -n +4 "$0" | tar x\nexit\na\0\0';
    expect(contentOf(part(archive))).toBe(archive);
  });

  it.each([
    [part("echo a\n"), /has no shebang line/],
    [part("#!bash\n"), /no path of an interpreter/],
    [part("\n    #!/bin/sh\n    echo a\n"), /is indented/],
    [part("./setup.sh"), /is a file path/],
    [part("#!/bin/sh\r\r\necho a\r\r\n"), /carriage return in its shebang line/],
    [part("#!/bin/sh\necho \0\n"), /NUL byte in line 2/],
    [part(Buffer.from("\ufeff#!/bin/sh\n", "utf16le").toString()), /is UTF-16/],
    [part(Buffer.from("#cloud-config\n", "utf16le").swap16().toString(), "cloud-config"), /is UTF-16/],
    [part("## template: jinja\n#cloud-config\na: {{ b }}\n", "cloud-config"), /is a jinja template/],
    [part("#cloud-config\npackages: [jq\n", "cloud-config"), /is not YAML that cloud-init can read: line 3/],
    [part('#cloud-config\n{"cloud_final_modules": []}', "cloud-config"), /overrides cloud-init's module list/],
    [part("#cloud-config\na: 1\n"), /is not a script/],
  ])("are refused with their cause: %#", (over, cause) => {
    expect(errors(over)).toMatch(/^node_groups.web.user_data_parts.a.content: /);
    expect(errors(over)).toMatch(cause);
  });

  it("warn of text that was lost in decoding, and of a boothook without a shebang", () => {
    expect(risks(part(Buffer.from("#!/bin/sh\n# Zürich", "latin1").toString())).join()).toMatch(/undecodable character in line 2/);
    expect(risks(part("#cloud-boothook\necho a\n", "cloud-boothook")).join()).toMatch(/has no shebang line/);
  });
});

describe("certificates and keys", () => {
  const s3 = { endpoint: "https://s3.example.com", bucket: "etcd", access_key_id: "a", secret_access_key: "b" };
  const everywhere = (ca: string) => ({ mirror: { ca }, backup: { target: { s3: { ...s3, ca }, passphrase: "x".repeat(16) } } });

  it("are canonical in every field", () => {
    const { spec } = parsed(everywhere(`\ufeff# Zürich\r\n${cert.replaceAll("\n", "\r\n  ")}`));
    expect([spec?.mirror.ca, spec?.backup.target?.s3.ca]).toEqual([cert, cert]);
  });

  it("are refused in every field", () => {
    expect(parsed(everywhere(cert + key)).problems?.map(({ code, path, got }) => [code, path.join("."), got])).toEqual([
      ["pem.private_key", "mirror.ca", undefined],
      ["pem.private_key", "backup.target.s3.ca", undefined],
    ]);
  });

  it("are refused where the name of an SSH key belongs", () => {
    const on = (iaas: object) => errors({ iaas, control_plane: { instance_type: "a", image: "b", zones: ["c"] } });
    expect(on({ aws: { region: "a", key_name: "ssh-ed25519 AAAAC3Nz me@host" } })).toMatch(
      /iaas.aws.key_name: is an SSH key, not the name/,
    );
    expect(on({ hcloud: { ssh_keys: ["me@host", key] } })).toMatch(/^iaas.hcloud.ssh_keys.1: is an SSH key/m);
  });

  it("are never quoted from another field", () => expect(errors({ version: key })).toContain('got "(a private key)"'));

  it("need a server name that a certificate can have", () =>
    expect(errors({ access: { server_name: "https://api.example.com:6443" } })).toMatch(/^access.server_name: is not a host name/));
});

describe("time zones", () => {
  const window = (timezone: string) => ({ upgrade_policy: { maintenance_window: { hour: 1, duration_hours: 2, timezone } } });

  it.each(["Europe/Berlin", "asia/kolkata", "US/Pacific", "CET", "GMT", "JST"])("accept %s", (zone) =>
    expect(risks(window(zone))).toEqual([]),
  );

  it.each([
    ["BST", /several time zones share/],
    ["ist", /several time zones share/],
    ["CEST", /is an abbreviation, not the name/],
    ["UTC+2", /is an offset/],
    ["-03:00", /is an offset/],
    ["New York", /write "America\/New_York"/],
    ["W. Europe Standard Time", /is not a known time zone/],
  ])("refuse %s", (zone, cause) => expect(errors(window(zone))).toMatch(cause));

  it.each([
    ["Etc/GMT+2", /is 2 h behind UTC/],
    ["EST", /has no daylight saving time/],
  ])("warn of %s", (zone, cause) => expect(risks(window(zone)).join()).toMatch(cause));
});
