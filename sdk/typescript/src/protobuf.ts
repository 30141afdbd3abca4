import {
  create,
  fromBinary,
  ScalarType,
  toBinary,
  type DescField,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
} from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { requireBytes, requireText, requireType } from "./arguments.js";
import { equal } from "./bytes.js";
import { wellFormed } from "./errors.js";

/** receipts.md, Encoding. */
const MAX_ITEMS = 400_000;
/** receipts.md, Entries. */
const MAX_DEPTH = 100;

/** All other scalars, and enums, are varints. */
const WIRE_TYPES = new Map<ScalarType | undefined, WireType>([
  [ScalarType.BYTES, WireType.LengthDelimited],
  [ScalarType.STRING, WireType.LengthDelimited],
  [ScalarType.DOUBLE, WireType.Bit64],
  [ScalarType.FIXED64, WireType.Bit64],
  [ScalarType.SFIXED64, WireType.Bit64],
  [ScalarType.FLOAT, WireType.Bit32],
  [ScalarType.FIXED32, WireType.Bit32],
  [ScalarType.SFIXED32, WireType.Bit32],
]);

/** Canonical for messages without maps, because protobuf-es writes fields in the order of their numbers. */
export function encode<D extends DescMessage>(schema: D, message: MessageInitShape<D>): Uint8Array {
  return toBinary(schema, create(schema, message));
}

export function requireSchema(schema: DescMessage): void {
  requireType(
    schema?.kind === "message",
    "the schema",
    schema,
    "one that protobuf-es has generated, such as EntrySchema",
  );
}

/** For a caller's message. protobuf-es would write an `ArrayBuffer` as other bytes, and bytes in a string as digits. */
export function requireFieldTypes(schema: DescMessage, message: unknown): void {
  const isObject = typeof message === "object" && message !== null && !ArrayBuffer.isView(message);
  requireType(isObject, `the ${schema.name}`, message, "an object with the fields of its .proto file");
  for (const field of schema.fields) {
    const what = `the field ${field.localName} of ${schema.name}`;
    for (const value of valuesOf(field, message)) {
      if (field.scalar === ScalarType.BYTES) requireBytes(what, value);
      if (field.scalar === ScalarType.STRING) requireText(what, value);
      // protobuf-es represents some well-known types as plain values.
      if (field.message && !field.message.typeName.startsWith("google.protobuf.")) {
        requireFieldTypes(field.message, value);
      }
    }
  }
}

function valuesOf(field: DescField, message: object): unknown[] {
  const member = Reflect.get(message, (field.oneof ?? field).localName);
  if (member === undefined) return [];
  if (field.oneof) return member?.case === field.localName ? [member.value] : [];
  if (field.fieldKind === "map") return Object.values(member);
  if (field.fieldKind !== "list") return [member];
  requireType(Array.isArray(member), `the field ${field.localName} of ${field.parent.name}`, member, "an array");
  return member;
}

/** Decodes a message in its canonical encoding only (encodings.md, Protobuf). */
export function decodeCanonical<D extends DescMessage>(schema: D, bytes: Uint8Array): MessageShape<D> {
  wellFormed(countItems(schema, bytes) <= MAX_ITEMS, `the ${schema.name} has too many items`);
  const message = fromBinary(schema, bytes, { readUnknownFields: false });
  wellFormed(equal(toBinary(schema, message), bytes), `the ${schema.name} is not encoded canonically`);
  return message;
}

export function tryDecodeCanonical<D extends DescMessage>(schema: D, bytes?: Uint8Array): MessageShape<D> | undefined {
  try {
    return bytes && decodeCanonical(schema, bytes);
  } catch {
    return undefined;
  }
}

/** protobuf-es has no limits, and would take a gigabyte for a receipt that is full of empty messages. */
function countItems(schema: DescMessage, bytes: Uint8Array): number {
  const reader = new BinaryReader(bytes);
  let items = 0;
  while (reader.pos < reader.len && items <= MAX_ITEMS) {
    const [number, wireType] = reader.tag();
    const field = schema.fields.find((candidate) => candidate.number === number);
    wellFormed(field, "a field is unknown");
    // protobuf-es ignores wire types, so a false one could hide items from this count.
    wellFormed(wireType === wireTypesOf(field)[0], "a field has the wrong type");
    if (field.fieldKind === "list") items++;
    if (field.message) items += countItems(field.message, reader.bytes());
    else reader.skip(wireType);
  }
  return items;
}

/** Decodes the value of an entry, which need not be canonical (receipts.md, Entries). */
export function tryDecode<D extends DescMessage>(schema: D, bytes?: Uint8Array): MessageShape<D> | undefined {
  try {
    return bytes && fromBinary(schema, knownFields(schema, bytes));
  } catch {
    return undefined;
  }
}

/** Protobuf takes a field with another wire type for an unknown one, but protobuf-es would read it as declared. */
function knownFields(schema: DescMessage, bytes: Uint8Array, depth = 0): Uint8Array {
  const reader = new BinaryReader(bytes);
  const writer = new BinaryWriter();
  while (reader.pos < reader.len) {
    const [number, wireType] = readTag(reader);
    const field = schema.fields.find((candidate) => candidate.number === number);
    if (!field || !wireTypesOf(field).includes(wireType)) {
      skipField(reader, number, wireType, depth);
    } else if (field.message && field.fieldKind !== "map") {
      writer.tag(number, wireType).bytes(knownFields(field.message, reader.bytes(), depth + 1));
    } else {
      writer.tag(number, wireType).raw(reader.skip(wireType));
    }
  }
  return writer.finish();
}

/** `BinaryReader.tag` would refuse a tag of more than 32 bits, where the specification ignores the rest. */
function readTag(reader: BinaryReader): [number, WireType] {
  const tag = reader.uint32();
  wellFormed(tag >= 8, "a field has the number 0");
  return [tag >>> 3, tag & 7];
}

/** `BinaryReader.skip` would accept a varint of any length. */
function skipField(reader: BinaryReader, number: number, wireType: WireType, depth: number): void {
  if (wireType === WireType.Varint) {
    reader.uint64();
  } else if (wireType === WireType.StartGroup) {
    wellFormed(depth < MAX_DEPTH, "it is nested too deeply");
    for (let tag = readTag(reader); tag[0] !== number || tag[1] !== WireType.EndGroup; tag = readTag(reader)) {
      skipField(reader, ...tag, depth + 1);
    }
  } else {
    reader.skip(wireType);
  }
}

function wireTypesOf(field: DescField): WireType[] {
  if (field.fieldKind === "map") return [WireType.LengthDelimited];
  const single = field.message ? WireType.LengthDelimited : (WIRE_TYPES.get(field.scalar) ?? WireType.Varint);
  return field.fieldKind === "list" ? [single, WireType.LengthDelimited] : [single];
}
