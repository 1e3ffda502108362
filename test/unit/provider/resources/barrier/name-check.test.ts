import { expect, it } from "vitest";
import { sameNameProblems } from "../../../../../provider/resources/barrier/name-check.js";
import { type Unknown, unknown } from "../../../../../provider/terraform/framework/value.js";

const barrier = (own: readonly (string | Unknown)[], found: readonly string[] | Unknown = [], tagged: readonly string[] = []) => ({
  cluster: "demo",
  name_check: { own, found: [found], tagged: [tagged], state: "s" },
});
const earlierRelease = { cluster: "demo", name_check: null };

it.each([
  ["a new cluster alone", null, barrier([unknown]), []],
  ["a new cluster beside another", null, barrier([unknown], ["x"]), ["error"]],
  ["the leftover of this state's killed apply", null, barrier([unknown], ["x"], ["x"]), []],
  ["a lookup that is deferred", null, barrier([unknown], unknown), []],
  ["an untagged cluster", earlierRelease, barrier(["a"], ["a"]), []],
  ["the replacement of an untagged object", barrier(["a"]), barrier([unknown], ["a"]), []],
  ["that replacement during an upgrade", earlierRelease, barrier([unknown], ["a"]), ["warning"]],
  ["two clusters that both run", barrier(["a"]), barrier(["a"], ["a", "x"]), ["warning"]],
  ["a cluster whose objects have given way to another's", barrier(["a"]), barrier([unknown], ["x"]), ["error"]],
])("judges %s", (_, prior, proposed, severities) => {
  expect(sameNameProblems(prior, proposed).map(({ severity }) => severity)).toEqual(severities);
});
