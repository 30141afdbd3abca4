import {
  create,
  fromBinary,
  ScalarType,
  toBinary,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
} from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { equal } from "./bytes.js";
import { wellFormed } from "./errors.js";

/** receipts.md, The binary form. */
const MAX_ITEMS = 400_000;

/** Canonical for messages without maps, because protobuf-es writes fields in the order of their numbers. */
export function encode<D extends DescMessage>(schema: D, message: MessageInitShape<D>): Uint8Array {
  return toBinary(schema, create(schema, message));
}

/** Decodes a message of the module `protocol`, in its canonical encoding only (encodings.md, Protobuf). */
export function decodeCanonical<D extends DescMessage>(schema: D, bytes: Uint8Array): MessageShape<D> {
  wellFormed(countItems(schema, bytes) <= MAX_ITEMS, `the ${schema.name} has too many items`);
  const message = fromBinary(schema, bytes, { readUnknownFields: false });
  wellFormed(equal(toBinary(schema, message), bytes), `the ${schema.name} is not encoded canonically`);
  return message;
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
    const hasLength = field.message || field.scalar === ScalarType.BYTES || field.scalar === ScalarType.STRING;
    wellFormed(wireType === (hasLength ? WireType.LengthDelimited : WireType.Varint), "a field has the wrong type");
    if (field.fieldKind === "list") items++;
    if (field.message) items += countItems(field.message, reader.bytes());
    else reader.skip(wireType);
  }
  return items;
}

export function tryDecode<D extends DescMessage>(schema: D, bytes?: Uint8Array): MessageShape<D> | undefined {
  try {
    return bytes && fromBinary(schema, bytes);
  } catch {
    return undefined;
  }
}
