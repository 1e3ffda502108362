// honest_cluster and honest_node_group keep users' text as JSON inside string attributes, which Terraform normalizes.
import { afterEach, expect, it } from "vitest";
import { literal } from "../../../constructs/iaas/terraform-text.js";
import { awkwardTexts } from "../../support/fixtures/awkward-text.js";
import { type Managed, managed } from "./fixture.js";

let m: Managed;
afterEach(() => m.close());

it("stores generated flags unchanged, and plans nothing afterwards", async () => {
  const texts = ["a\n\u0303", ...awkwardTexts(20).filter((one) => !/[\u007f\u0085]/.test(one))];
  const flags = (write: (text: string) => string) => Object.fromEntries(texts.map((one, n) => [`kubelet.f${n}`, write(one)]));
  m = await managed();
  await m.w.init();
  m.want({
    cluster: { control_plane: { component_flags: flags(literal) } },
    groups: { constructor: { component_flags: flags(literal), labels: { constructor: "x" } } },
  });
  await m.w.apply();
  await m.w.expectEmptyPlan();
  const { objects } = JSON.parse(String((await m.state("honest_node_group.constructor")).inventory));
  expect(objects["group/constructor/a/0/boot"].current.attributes.spec.component_flags).toEqual(flags(String));
});
