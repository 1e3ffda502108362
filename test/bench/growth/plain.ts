// Terraform alone: as many resources as a configuration has, of its built-in type, in chains of three below one shared resource.
import { stateWith } from "./states.js";

const parentOf = (n: number): number | null => (n === 0 ? null : n % 3 === 1 ? 0 : n - 1);
const ancestorsOf = (n: number): readonly number[] => {
  const parent = parentOf(n);
  return parent === null ? [] : [...ancestorsOf(parent), parent];
};
const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n);

export const plainConfiguration = (count: number): object => ({
  resource: {
    terraform_data: Object.fromEntries(
      upTo(count).map((n) => [`r${n}`, n === 0 ? {} : { triggers_replace: `\${terraform_data.r${parentOf(n)}.id}` }]),
    ),
  },
});

export const plainState = (count: number): object =>
  stateWith(
    upTo(count).map((n) => ({
      mode: "managed",
      type: "terraform_data",
      name: `r${n}`,
      provider: 'provider["terraform.io/builtin/terraform"]',
      instances: [
        {
          schema_version: 0,
          attributes: { id: `id-${n}`, triggers_replace: n === 0 ? null : { value: `id-${parentOf(n)}`, type: "string" } },
          dependencies: ancestorsOf(n).map((other) => `terraform_data.r${other}`),
        },
      ],
    })),
  );
