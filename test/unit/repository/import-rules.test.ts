// Who may import whom. The rules keep the pure parts pure and the parts exchangeable; a new folder needs a row here.
import { describe, expect, it } from "vitest";
import { importsOf, sources } from "./sources.js";

interface Rule {
  readonly folder: string;
  /** A subfolder to which only its own rule applies. */
  readonly except?: string;
  /** Ours, as prefixes; the folder itself and `shared` are always allowed. */
  readonly ours: readonly string[];
  /** Packages. node:… is allowed unless `pure`. */
  readonly packages: readonly string[];
  readonly pure?: boolean;
  readonly why: string;
}

const contractTypes = ["constructs/spec/", "constructs/blueprint/"];

const clients = ["provider/clients/", "provider/clouds/"];
const shared = ["provider/base/", "provider/fleet/"];
const framework = "provider/terraform/framework/";
const duration = "constructs/spec/duration.ts";

const rules: readonly Rule[] = [
  {
    folder: "constructs/spec",
    ours: [],
    packages: ["ajv", "yaml"],
    pure: true,
    why: "the spec is checked in browsers and providers alike",
  },
  { folder: "constructs/blueprint", ours: ["constructs/spec/"], packages: [], pure: true, why: "the blueprint knows no cloud and no tool" },
  { folder: "constructs/iaas", ours: contractTypes, packages: [], pure: true, why: "a mapping is data; only cdktf/ makes elements" },
  {
    folder: "constructs/cdktf",
    ours: ["constructs/spec/", "constructs/blueprint/", "constructs/iaas/", "package.json"],
    packages: ["cdktf", "constructs"],
    why: "the only part that loads cdktf, and never the provider",
  },
  {
    folder: "provider/base",
    ours: [],
    packages: ["undici", "yaml", "lossless-json"],
    why: "utilities that know neither clusters nor Terraform",
  },
  { folder: "provider/fleet", ours: [], packages: [], pure: true, why: "the CLI and the service share one wave planner and one bill" },
  { folder: "provider/terraform", ours: [], packages: ["semver", "lossless-json"], why: "Terraform's protocol and CLI; knows no cluster" },
  { folder: "provider/terraform/framework", ours: [], packages: [], why: "resource authors do not see the wire format" },
  { folder: "provider/terraform/configuration", ours: [framework], packages: ["yaml"], why: "reads .tf files; knows no cluster" },
  { folder: "provider/clients/kube", ours: [duration], packages: ["undici", "tar-stream"], why: "a Kubernetes client" },
  {
    folder: "provider/clients/pki",
    ours: ["constructs/blueprint/api-server.ts", "constructs/spec/content/pem.ts"],
    packages: ["@peculiar/x509", "reflect-metadata"],
    why: "certificates and keys",
  },
  {
    folder: "provider/clients/s3",
    ours: [],
    packages: ["aws4fetch", "fast-xml-parser"],
    why: "an S3 client and the snapshot format",
  },
  {
    folder: "provider/clients/mirror",
    ours: ["constructs/spec/versions.json", "constructs/spec/component-images.ts", "provider/terraform/runner/find.ts"],
    packages: ["undici", "tar-stream"],
    why: "downloads and builds what nodes install",
  },
  {
    folder: "provider/clients/helm",
    ours: ["constructs/spec/limits.ts", "provider/clients/kube/", "provider/clients/mirror/", "provider/terraform/runner/find.ts"],
    packages: ["tar-stream"],
    why: "pulls and renders charts; knows no cluster",
  },
  {
    folder: "provider/clouds",
    ours: [framework, "provider/terraform/shim/"],
    packages: ["undici", "tar-stream", "aws4fetch", "fast-xml-parser"],
    why: "knows no cluster",
  },
  {
    folder: "provider/cluster/lifecycle/rollout",
    ours: contractTypes,
    packages: [],
    pure: true,
    why: "rollout order and preflight checks are pure",
  },
  {
    folder: "provider/cluster",
    ours: [...contractTypes, ...clients, "provider/terraform/runner/"],
    packages: ["ajv", "yaml", "tar-stream"],
    why: "cluster operations return typed results, never Terraform diagnostics",
  },
  {
    folder: "provider/manager",
    ours: [...contractTypes, ...clients, "provider/cluster/", "provider/terraform/protocol/", "provider/version.ts"],
    packages: [],
    why: "runs inside the cluster; knows no Terraform resource",
  },
  {
    folder: "provider/composite",
    ours: [...contractTypes, ...clients, "constructs/iaas/", "provider/terraform/", "provider/cluster/"],
    packages: [],
    why: "plans and applies a graph of resources that it is given",
  },
  {
    folder: "provider/resources",
    ours: [...contractTypes, "constructs/iaas/", "provider/"],
    packages: ["undici", "yaml"],
    why: "schemas and diagnostics around the libraries",
  },
  {
    folder: "provider/service/core",
    ours: ["constructs/spec/", "constructs/iaas/"],
    packages: ["ajv"],
    pure: true,
    why: "the service's model and decisions are pure",
  },
  {
    folder: "provider/service",
    except: "provider/service/capi/",
    ours: [
      ...contractTypes,
      "constructs/iaas/",
      "provider/terraform/",
      "provider/composite/",
      "provider/clients/pki/",
      "provider/clients/helm/values.ts",
      "provider/resources/composite/immutable.ts",
      "provider/resources/shared/overrides.ts",
      "provider/clients/kube/",
      "provider/cluster/",
    ],
    packages: [
      "@dbos-inc/dbos-sdk",
      "pg",
      "kysely",
      "hono",
      "@hono/node-server",
      "@smithy/signature-v4",
      "prom-client",
      "rate-limiter-flexible",
      "@sinclair/typebox",
      "preact",
      "semver",
      "openid-client",
      "jose",
      "undici",
      "ajv",
      "yaml",
      "fast-xml-parser",
    ],
    why: "the service has no cloud client: it only runs Terraform",
  },
  {
    folder: "provider/service/capi",
    ours: ["provider/clients/kube/", "provider/manager/account.ts", "provider/manager/feature.ts"],
    packages: ["aws4fetch", "undici", "yaml"],
    why: "the Cluster API provider is an ordinary client of the service",
  },
  {
    folder: "provider/cli",
    ours: [
      "provider/manager/account.ts",
      "provider/manager/loop.ts",
      "provider/service/",
      ...clients,
      "constructs/spec/",
      "provider/version.ts",
      "provider/cluster/",
      "provider/composite/",
      "provider/terraform/",
    ],
    packages: ["openid-client", "undici", "yaml"],
    why: "flags and rendering around the libraries",
  },
];

const never: readonly (readonly [string, RegExp, string])[] = [
  ["provider", /^(cdktf|cdktn|constructs)$|^constructs\/(cdktf|index)/, "the provider never loads cdktf, nor what does"],
  ["provider/resources", /^provider\/(cli|terraform\/protocol)\//, "resources know neither the CLI nor the wire format"],
  ["provider/resources", /^provider\/service\//, "the provider never loads the service"],
  ["constructs", /^provider\//, "constructs never load the provider"],
];

/** The subfolders of a folder, lowest layer first. Each imports only from lower layers; those of one layer are separated by spaces. */
const layers: Readonly<Record<string, readonly string[]>> = {
  "provider/clients": ["kube pki s3 mirror", "helm"],
  "provider/clouds": ["shared", "aws hcloud kubevirt openstack local"],
  "provider/cluster": ["access lifecycle", "components backup", "addons autoscaling hosted", "health"],
  "provider/resources": [
    "shared",
    "pki boot node local shard move adoption kubeconfig spec state versions addon-versions",
    "barrier pool slot composite",
    "hosted-control-plane cluster addon",
    "node-group",
  ],
  "provider/service": [
    "core capi",
    "store run",
    "network",
    "billing",
    "clusters",
    "tenancy fleet",
    "auth engine",
    "aws",
    "api",
    "console",
    "server",
  ],
};

/** Packages without code. */
const typesOnly = ["kubernetes-types"];

/** Enough for pure code: no files, no network, no processes. */
const pureBuiltins = ["node:crypto", "node:net"];

const packageOf = (specifier: string): string =>
  specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");
const isOurs = (specifier: string): boolean => /^(constructs|provider|examples|test|cloud-init)\/|^package\.json$/.test(specifier);

describe.each(rules)("$folder: $why", ({ folder, except, ours, packages, pure }) => {
  it("imports only what it may", () => {
    const wrong: string[] = [];
    for (const source of sources([folder], /\.ts$/)) {
      if (except && source.path.startsWith(except)) continue;
      for (const specifier of importsOf(source)) {
        const builtin = specifier.startsWith("node:");
        const allowed = builtin
          ? pure !== true || pureBuiltins.includes(specifier)
          : isOurs(specifier)
            ? specifier.startsWith(`${folder}/`) ||
              [...ours, ...(folder.startsWith("provider/") ? shared : [])].some((prefix) => specifier.startsWith(prefix))
            : [...packages, ...typesOnly].includes(packageOf(specifier));
        if (!allowed) wrong.push(`${source.path} imports ${specifier}`);
      }
    }
    expect(wrong).toEqual([]);
  });
});

describe.each(Object.entries(layers))("the subfolders of %s", (folder, order) => {
  const subfolderOf = (path: string) => new RegExp(`^${folder}/([^/]+)/`).exec(path)?.[1];
  const layerOf = (name: string) => order.findIndex((layer) => layer.split(" ").includes(name));
  const files = sources([folder], /\.tsx?$/);

  it("each have a layer", () => {
    const found = new Set(files.flatMap(({ path }) => subfolderOf(path) ?? []));
    expect([...found].sort()).toEqual(order.join(" ").split(" ").sort());
  });

  it("import only from lower layers", () => {
    const upward = files.flatMap((source) =>
      importsOf(source).flatMap((specifier) => {
        const from = subfolderOf(source.path);
        const to = subfolderOf(specifier);
        return from && to && from !== to && layerOf(to) >= layerOf(from) ? [`${source.path} imports ${specifier}`] : [];
      }),
    );
    expect(upward).toEqual([]);
  });
});

it.each(never)("%s does not import %s: %s", (folder, forbidden) => {
  const wrong = sources([folder], /\.ts$/).flatMap((source) =>
    importsOf(source)
      .filter((specifier) => forbidden.test(specifier))
      .map((specifier) => `${source.path} imports ${specifier}`),
  );
  expect(wrong).toEqual([]);
});

it("has a rule for every folder", () => {
  const folders = new Set(
    sources(["constructs", "provider"], /\.ts$/).map(({ path }) => path.split("/").slice(0, -1).slice(0, 2).join("/")),
  );
  const known = new Set([...rules.map((rule) => rule.folder), ...Object.keys(layers)]);
  expect([...folders].filter((folder) => !known.has(folder) && folder.includes("/")).sort()).toEqual([]);
});

it("has no import cycle, not even of types", () => {
  const graph = new Map(sources(["constructs", "provider"], /\.ts$/).map((source) => [source.path, importsOf(source)]));
  const finished = new Set<string>();
  const cycles: string[] = [];
  const visit = (path: string, trail: readonly string[]): void => {
    if (trail.includes(path)) cycles.push([...trail.slice(trail.indexOf(path)), path].join(" -> "));
    if (trail.includes(path) || finished.has(path)) return;
    for (const next of graph.get(path) ?? []) visit(next, [...trail, path]);
    finished.add(path);
  };
  for (const path of graph.keys()) visit(path, []);
  expect(cycles).toEqual([]);
});
