// Sample changes of an addon.
const digest = "a".repeat(64);
const catalogue = { "addons.*": { catalogue_name: "metrics-server" } };
const manifest = { "addons.*": { manifest: "a" } };
const source = { "addons.*": { source: { url: "https://example.com/a.yaml", sha256: digest } } };
const chart = { "addons.*": { chart: { repository: "https://charts.example.com", name: "a", version: "1.0.0" } } };

const of = (given: Readonly<Record<string, unknown>>, values: Readonly<Record<string, unknown>>) =>
  Object.fromEntries(Object.entries(values).map(([field, to]) => [`addons.*.${field}`, { given, to }]));

export const addonSamples = (ca: string) => ({
  ...of(catalogue, { addon_version: "0.8.0", catalogue_name: "local-path", namespace: "other", preserve: true, wait: false }),
  ...of(catalogue, { configuration_values: "a: 1", sensitive_values: "a: 1", service_account_role_arn: "arn:aws:iam::1:role/a" }),
  ...of(catalogue, { resolve_conflicts_on_create: "OVERWRITE", resolve_conflicts_on_update: "NONE" }),
  ...of(catalogue, { "timeouts.create": "1m", "timeouts.update": "1m", "timeouts.delete": "1m" }),
  "addons.*.depends_on": { given: catalogue, with: { "addons.local-path": {} }, to: ["local-path"] },
  ...of(manifest, { manifest: "b" }),
  ...of(source, { "source.url": "https://example.com/b.yaml", "source.sha256": "b".repeat(64) }),
  ...of(chart, { "chart.repository": "oci://registry.example.com", "chart.name": "b", "chart.version": "1.0.1", "chart.digest": digest }),
  ...of(chart, { "chart.username": "me", "chart.password": "secret", "chart.ca": ca, "chart.skip_crds": true }),
  ...of({ "addons.*": { chart: { path: "a" } } }, { "chart.path": "b" }),
});
