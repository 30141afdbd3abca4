import type { DescField, DescMessage, MessageShape } from "@bufbuild/protobuf";
import { isReflectList, isReflectMessage, reflect } from "@bufbuild/protobuf/reflect";
import { toHex } from "../bytes.js";
import type { Json, JsonObject } from "../json.js";

/** A message without maps as encodings.md, JSON, writes it. Protobuf's library would write bytes in Base64. */
export function messageJson<D extends DescMessage>(schema: D, message: MessageShape<D>): JsonObject {
  const fields = reflect(schema, message);
  const present = schema.fields.filter((field) => fields.isSet(field));
  return Object.fromEntries(present.map((field) => [field.jsonName, valueJson(field, fields.get(field))]));
}

function valueJson(field: DescField, value: unknown): Json {
  if (isReflectList(value)) return [...value].map((item) => valueJson(field, item));
  if (isReflectMessage(value)) return messageJson(value.desc, value.message);
  if (value instanceof Uint8Array) return toHex(value);
  if (field.enum) return field.enum.value[value as number]!.name;
  return typeof value === "bigint" ? String(value) : (value as Json);
}
