// The canonical form of a module's settings (encodings.md, Genesis).
import {
  create,
  createFileRegistry,
  fromBinary,
  fromJsonString,
  ScalarType,
  toBinary,
  type DescField,
  type DescMessage,
} from "@bufbuild/protobuf";
import { isReflectMessage, reflect, type ReflectMessage } from "@bufbuild/protobuf/reflect";
import { base64Encode } from "@bufbuild/protobuf/wire";
import { BytesValueSchema, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { fromHex } from "./bytes.js";
import { wellFormed } from "./errors.js";
import { SettingsSchema as ApprovalsSettings } from "./gen/quorate/approvals_pb.js";
import { SchemaSchema } from "./gen/quorate/chain_pb.js";
import { SettingsSchema as KvSettings } from "./gen/quorate/kv_pb.js";
import { SettingsSchema as LogSettings } from "./gen/quorate/log_pb.js";
import { SettingsSchema as LogSettingsV2 } from "./gen/quorate/log_v2_pb.js";
import { SettingsSchema as LogSettingsV3 } from "./gen/quorate/log_v3_pb.js";
import { SettingsSchema as QuorumSettings } from "./gen/quorate/quorum_pb.js";
import type { Json } from "./json.js";
import { anyCaseHex } from "./shape.js";

const GIB = 1n << 30n;
const WEEK_MILLIS = 604_800_000n;
const LOG_DEFAULTS = { maxBytes: GIB, maxLogs: 10_000n };
const LOG_V3_DEFAULTS = { ...LOG_DEFAULTS, maxBytes: 256n * GIB, maxProducers: 1_000_000n };

export function canonicalSettings(module: string, version: bigint, given?: Json, schemaHex?: string): Uint8Array {
  const settings = schemaHex === undefined ? builtInDefaults(module, version) : defaultsOf(schemaHex);
  if (given !== undefined) {
    const chosen = fromExactJson(settings.desc, given);
    for (const field of chosen.fields) {
      if (chosen.isSet(field)) settings.set(field, chosen.get(field));
    }
  }
  sortMaps(settings);
  return toBinary(settings.desc, settings.message);
}

/** These values are part of chain ids, so they never change. Other defaults need another version of the module. */
function builtInDefaults(module: string, version: bigint): ReflectMessage {
  if (module === "log" && version === 2n) return reflect(LogSettingsV2, create(LogSettingsV2, LOG_DEFAULTS));
  if (module === "log" && version === 3n) return reflect(LogSettingsV3, create(LogSettingsV3, LOG_V3_DEFAULTS));
  wellFormed(version === 1n, `this release has no version ${version} of the module ${module}: install a newer one`);
  if (module === "kv") return reflect(KvSettings, create(KvSettings, { maxKeys: 1_000_000n, maxBytes: GIB }));
  if (module === "log") return reflect(LogSettings, create(LogSettings, LOG_DEFAULTS));
  if (module === "approvals") {
    const defaults = { maxBytes: GIB, maxWaiting: 32, retentionSeconds: 30n * 86_400n };
    return reflect(ApprovalsSettings, create(ApprovalsSettings, defaults));
  }
  wellFormed(module === "quorum", `the module ${module} is not built in, so it needs a jar`);
  const defaults = { maxOpenDecisions: 100_000n, maxBytes: GIB, retentionMillis: WEEK_MILLIS };
  return reflect(QuorumSettings, create(QuorumSettings, defaults));
}

function defaultsOf(schemaHex: string): ReflectMessage {
  const { name, files, settingsType, defaultSettings } = fromBinary(SchemaSchema, fromHex(schemaHex));
  const type = createFileRegistry(create(FileDescriptorSetSchema, { file: files })).getMessage(settingsType);
  wellFormed(type, `the schema of the module ${name} lacks ${settingsType}`);
  return reflect(type, fromBinary(type, defaultSettings));
}

/** Protobuf's JSON mapping takes large integers as strings. */
function fromExactJson(type: DescMessage, json: Json): ReflectMessage {
  const text = JSON.stringify(withBase64(type, json), (_, value: Json) => {
    if (typeof value !== "bigint") return value;
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  });
  return reflect(type, fromJsonString(type, text));
}

/** Bytes are given in hex (encodings.md, JSON), but Protobuf's library reads only Base64. */
function withBase64(type: DescMessage, json: Json): Json {
  if (type.typeName === BytesValueSchema.typeName) return itemWithBase64(BytesValueSchema.field.value, json);
  return mapMembers(json, (name, value) => {
    const field = type.fields.filter((field) => field.jsonName === name || field.name === name).at(-1);
    if (!field) return value;
    if (field.fieldKind === "map") return mapMembers(value, (_, item) => itemWithBase64(field, item));
    return Array.isArray(value) ? value.map((item) => itemWithBase64(field, item)) : itemWithBase64(field, value);
  });
}

function itemWithBase64(field: DescField, json: Json): Json {
  if (json === null) return json;
  if (field.message) return withBase64(field.message, json);
  return field.scalar === ScalarType.BYTES ? base64Encode(fromHex(anyCaseHex(json, field.jsonName))) : json;
}

function mapMembers(json: Json, change: (name: string, value: Json) => Json): Json {
  if (json === null || typeof json !== "object" || Array.isArray(json)) return json;
  return Object.fromEntries(Object.entries(json).map(([name, value]) => [name, change(name, value!)]));
}

function sortMaps(value: unknown): void {
  if (!isReflectMessage(value)) return;
  for (const field of value.fields.filter((field) => value.isSet(field))) {
    if (field.fieldKind === "message") sortMaps(value.get(field));
    if (field.fieldKind === "list") [...value.get(field)].forEach(sortMaps);
    if (field.fieldKind === "map") {
      value.get(field).forEach(sortMaps);
      const entries: object = Reflect.get(value.message, field.localName);
      const keys = Object.keys(entries).sort((a, b) => (rank(field.mapKey, a) < rank(field.mapKey, b) ? -1 : 1));
      // A plain object lists keys that look like indexes first, whatever the order of insertion.
      Reflect.set(value.message, field.localName, new Proxy(entries, { ownKeys: () => keys }));
    }
  }
}

function rank(type: ScalarType, key: string): string | bigint {
  if (type === ScalarType.STRING || type === ScalarType.BOOL) return key;
  return BigInt.asIntN(type === ScalarType.UINT32 || type === ScalarType.FIXED32 ? 32 : 64, BigInt(key));
}
