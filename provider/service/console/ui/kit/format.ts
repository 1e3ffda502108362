// Numbers, money and times in the reader's locale.

export const number = (value: number): string => value.toLocaleString(undefined, { maximumFractionDigits: 2 });

export const count = (n: number, noun: string): string => `${number(n)} ${noun}${n === 1 ? "" : "s"}`;

/** An operator's currency need not be an ISO code. */
export function money(amount: number | string, currency: string, signed = false): string {
  const options = { signDisplay: signed ? "exceptZero" : "auto", minimumFractionDigits: 2, maximumFractionDigits: 2 } as const;
  if (/^[A-Z]{3}$/.test(currency)) return Number(amount).toLocaleString(undefined, { ...options, style: "currency", currency });
  return `${Number(amount).toLocaleString(undefined, options)} ${currency}`;
}

/** Rounds down, so that only a perfect record shows as 100%. */
export const percent = (share: number): string => `${number(Math.floor(share * 10_000) / 100)}%`;

export const dateTime = (time: string): string => new Date(time).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });

export const timeOfDay = (time: string): string => new Date(time).toLocaleTimeString(undefined, { hour12: false });

/** "CREATE_FAILED" and "InProgress" become "Create failed" and "In progress". */
export function words(code: string): string {
  const text = code
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[_-]/g, " ")
    .toLowerCase();
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The name at the end of an ARN. */
export const actorName = (actor: string): string => actor.replace(/^(arn:aws:iam::\d+:)?(role|user)\//, "");
