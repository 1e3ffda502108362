// Schemas that many routes share. Field names are in snake case, as in the spec.
import { type ObjectOptions, type SchemaOptions, type TProperties, type TSchema, Type } from "@sinclair/typebox";

/** An object without other fields. With a `title`, it is a named component of the OpenAPI document. */
export const object = <Fields extends TProperties>(fields: Fields, options: ObjectOptions = {}) =>
  Type.Object(fields, { additionalProperties: false, ...options });

export const oneOf = <const Values extends readonly string[]>(values: Values, options: SchemaOptions = {}) =>
  Type.Unsafe<Values[number]>({ type: "string", enum: values, ...options });

export const nullable = <Schema extends TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);

export const mapOf = <Schema extends TSchema>(value: Schema, options: SchemaOptions = {}) =>
  Type.Unsafe<Record<string, Schema["static"]>>({ type: "object", additionalProperties: value, ...options });

export const Time = Type.String({ format: "date-time" });

export const Done = object({}, { title: "Done" });

export const ErrorBody = object(
  {
    code: Type.String({ description: "Stable: programs may branch on it." }),
    message: Type.String(),
    request_id: Type.String(),
    problems: Type.Optional(
      Type.Array(object({ code: Type.String(), path: Type.Array(Type.String()), message: Type.String() }), {
        description: "What is wrong with which field of a spec.",
      }),
    ),
  },
  { title: "Error" },
);
