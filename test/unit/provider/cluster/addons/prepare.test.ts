import { expect, it } from "vitest";
import type { KubeObject } from "../../../../../provider/clients/kube/object.js";
import { imagesOf, prepare } from "../../../../../provider/cluster/addons/prepare.js";
import { deploymentOf } from "../../../../support/addons/cluster.js";

const object = (apiVersion: string, kind: string, more: object = {}): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name: "a" },
  ...more,
});
const prepared = (objects: readonly KubeObject[], role: string | null = null) => prepare({ objects, hooks: [] }, "app", role);

it("puts the role on ServiceAccounts and pod templates, and needs a ServiceAccount for it", () => {
  const metadata = { annotations: { "eks.amazonaws.com/role-arn": "arn" } };
  const { objects } = prepared([object("v1", "ServiceAccount"), deploymentOf("web")], "arn");
  expect(objects).toMatchObject([{ metadata }, { spec: { template: { metadata: { ...metadata, labels: { app: "web" } } } } }]);
  expect(() => prepared([deploymentOf("web")], "arn")).toThrow("has no ServiceAccount");
});

it("leaves out placeholders that controllers fill in", () => {
  const role = object("rbac.authorization.k8s.io/v1", "ClusterRole", { aggregationRule: {}, rules: [] });
  const webhooks = [{ clientConfig: { caBundle: "" } }, { clientConfig: { caBundle: "YQ==" } }];
  const [first, second] = prepared([role, object("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", { webhooks })]).objects;
  expect(first).not.toHaveProperty("rules");
  expect(second?.webhooks).toEqual([{ clientConfig: {} }, webhooks[1]]);
});

it("refuses a number in a Secret without showing it", () => {
  expect(() => prepared([object("v1", "Secret", { stringData: { pin: 1234 } })])).toThrow(/^Secret a: pin must have a string value\D*$/);
});

it("lists each image once", () => {
  const custom = object("example.org/v1", "Gadget", { spec: { pods: [{ initContainers: [{ image: "init:1" }] }] } });
  expect(imagesOf(prepared([deploymentOf("a"), deploymentOf("b"), custom]))).toEqual(["example.org/app:1", "init:1"]);
});
