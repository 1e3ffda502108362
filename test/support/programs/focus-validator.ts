// The FinOps Foundation's validator (focus-validator on PyPI, MIT), with the rules of FOCUS 1.2 that come in its package.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../clusters/demo-project.js";

/** The optional parts of FOCUS that the export has. */
const features = [
  "ACCOUNT_NAMING",
  "MULTIPLE_PRICING_CATEGORIES",
  "NEGOTIATED_PRICING",
  "PUBLIC_PRICE_LIST",
  "USAGE_MEASUREMENT",
  "UNIT_PRICING",
  "SUB_ACCOUNT",
  "BILLING_BASED_ON_PROVISIONED_RESOURCES",
  "RESOURCE_TYPE_ASSIGNMENT",
  "REGION",
  "TAGGING",
].map((name) => `${name}_SUPPORTED`);

/** "Null without an invoice" and "not null with one". The validator reports one of them as failed for any file, and judges their OR. */
const invoiceAlternatives = ["InvoiceId-C-004-C", "InvoiceId-C-005-C"];

/** The ids of the rules that the file breaks, and the number that it passes. */
export async function validateFocus(csv: string): Promise<{ readonly failed: readonly string[]; readonly passed: number }> {
  const folder = mkdtempSync(join(tmpdir(), "hp-focus-"));
  try {
    writeFileSync(join(folder, "focus.csv"), csv);
    const args = ["--data-file", join(folder, "focus.csv"), "--validate-version", "1.2", "--block-download"];
    const ran = await run(process.execPath, [
      "test/tools/python.mjs",
      "focus_validator.main",
      ...args,
      "--applicability-criteria",
      features.join(","),
    ]);
    const rules = (verdict: string) => [...ran.stdout.matchAll(new RegExp(`^\\S+ (\\S+): ${verdict}\\b`, "gm"))].map(([, id = ""]) => id);
    // its exit code is 0 whatever it finds
    if (ran.code !== 0 || rules("PASS").length === 0) throw new Error(`the validator did not run:\n${ran.stdout}${ran.stderr}`);
    return { failed: rules("FAIL").filter((id) => !invoiceAlternatives.includes(id)), passed: rules("PASS").length };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
