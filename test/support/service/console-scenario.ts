// A change of a real cluster in the console: its blocks from the real state, Terraform's real plan, and the apply's progress.
import type { Page } from "playwright-core";
import { expect } from "vitest";

/** `page` is signed in and shows the clusters. The cluster has a node group "workers", which gets the label by=console. */
export async function labelInConsole(page: Page, cluster: string): Promise<void> {
  await page.getByRole("link", { name: cluster, exact: true }).click();
  await page.getByRole("option", { name: /^Control plane a, .*: (Ready|Exists)/ }).click();
  expect(await page.getByRole("row", { name: "cp/a/machine" }).textContent()).toMatch(/honest_local_machine\S{12}/);

  await page.getByRole("link", { name: "Change" }).click();
  await page.getByText("More settings of workers").click();
  const labels = page.getByLabel("Labels");
  await labels.fill(`${await labels.inputValue()}\nby=console`);
  await page.getByRole("button", { name: "Review plan" }).click();
  await page.getByText(/^The plan (is ready|failed)/).waitFor({ timeout: 400_000 });
  expect(await page.getByRole("main").textContent()).toMatch(/Update 1 machine\.[\s\S]*labels, taints or addresses changed in place/);

  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("log").getByText("Run started for node group workers").waitFor({ timeout: 400_000 });
  const end = page.getByRole("log").locator("p:last-child", { hasText: /Run (succeeded|failed)/ });
  expect(await end.textContent({ timeout: 400_000 })).toContain("Run succeeded");
  expect(await page.getByRole("log").textContent()).toContain("updated honest_node_group.workers-");
}
