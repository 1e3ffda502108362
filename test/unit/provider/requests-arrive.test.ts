// A command's argument and a request's body arrive as typed, or are refused by name. values-arrive.test.ts has the files.

import { Type } from "@sinclair/typebox";
import fc from "fast-check";
import { expect, it } from "vitest";
import { wholeNumber } from "../../../provider/cli/command.js";
import { readFlags } from "../../../provider/cli/parse.js";
import { bodyOf } from "../../../provider/service/api/input.js";
import { inputOf } from "../../../provider/service/aws/input.js";
import type { RawRequest } from "../../../provider/service/aws/signature.js";
import { forAll } from "../../support/checks/for-all.js";
import { textLikeScalars, wholeNumbers } from "../../support/fixtures/scalars.js";

const awkward = fc.constantFrom("\0", "\ud800", "\ufffd", "\ufeff", '"', "\\", "\n", " ", "=", "--a", "9007199254740993", "e\u0301");
const texts = fc
  .array(fc.oneof(textLikeScalars, awkward, fc.string({ unit: "binary" })), { minLength: 1, maxLength: 4 })
  .map((parts) => parts.join(""));
const numbers = fc.oneof(wholeNumbers.map(String), fc.constantFrom("1.0000000000000000001", "1e400", "-1e400", "1e-400", "0.5", "2"));
const isExact = (text: string): boolean => String(Number(text)) === text && Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER;

it("keeps the text of a flag, in both spellings", () =>
  forAll(texts.filter(Boolean), (text) => {
    for (const words of [["--name", text], [`--name=${text}`]]) {
      const read = () => readFlags([{ name: "name", value: "NAME", help: "" }], words);
      if (text.includes("\ufffd")) expect(read).toThrow(/^--name is not valid UTF-8/);
      else expect(read()).toEqual({ name: [text] });
    }
  }));

it("keeps the number of a flag", () =>
  forAll(fc.oneof(numbers, fc.nat(20).map(String), fc.constantFrom("0x2", "1e1", "2.0", "1_0")), (text) => {
    const read = () => wholeNumber({ workers: [text] }, "workers", { min: 0, max: 20, otherwise: 1 });
    if (/^(1?\d|20)$/.test(text)) expect(String(read())).toBe(text);
    else expect(read).toThrow(`--workers is "${text}"`);
  }));

const anyBody = Type.Object({});
const viaApi = (json: string) => bodyOf(anyBody, "application/json", Buffer.from(json));
const viaEks = (json: string) =>
  inputOf("TagResource", { query: new URLSearchParams(), body: Buffer.from(json) } as unknown as RawRequest, { resourceArn: "a" });

it("keeps the text in a body of either API", () =>
  forAll(
    texts.filter((text) => text.length < 100),
    (text) => {
      for (const via of [viaApi, viaEks]) {
        const read = () => via(JSON.stringify({ tags: { a: text } }));
        if (/[\0\p{Cs}]/u.test(text)) expect(read).toThrow(/^tags\.a: must be valid Unicode/);
        else expect(read()).toMatchObject({ tags: { a: text } });
      }
    },
  ));

it("keeps the numbers in a body", () =>
  forAll(numbers, (text) => {
    const read = () => JSON.stringify(viaApi(`{"a":{"b":[${text}]}}`));
    if (isExact(text)) expect(read()).toBe(`{"a":{"b":[${text}]}}`);
    else expect(read).toThrow(/^a\.b\.0: has more digits/);
  }));
