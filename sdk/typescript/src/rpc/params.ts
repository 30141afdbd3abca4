// Bytes in the parameters of a call (rpc.md, Lean answers).
import { base64Encode } from "@bufbuild/protobuf/wire";
import { BASE64_PREFIX, toHex } from "../bytes.js";
import type { Json, JsonObject } from "../json.js";
import { RpcCode, RpcError } from "./errors.js";

type Value = Json | Uint8Array | Value[] | Params;

/** JSON that may have bytes. Their form depends on the node that gets them. */
export type Params = { [name: string]: Value | undefined };

const MAX_HEX_BYTES = 32;

export function writeParams(params: Params, isHexOnly: boolean): { json: JsonObject; hasBase64: boolean } {
  let hasBase64 = false;

  function write(value: Value): Json {
    if (value === null || typeof value !== "object") return value;
    if (Array.isArray(value)) return value.map(write);
    if (!ArrayBuffer.isView(value)) return writeMembers(value);
    if (isHexOnly || value.length <= MAX_HEX_BYTES) return toHex(value);
    hasBase64 = true;
    return BASE64_PREFIX + base64Encode(value);
  }

  function writeMembers(members: Params): JsonObject {
    const json: JsonObject = {};
    for (const [name, value] of Object.entries(members)) if (value !== undefined) json[name] = write(value);
    return json;
  }

  return { json: writeMembers(params), hasBase64 };
}

/** How many characters so many bytes take. */
export function lengthInJson(bytes: number, isHexOnly: boolean): number {
  return isHexOnly || bytes <= MAX_HEX_BYTES ? 2 * bytes : BASE64_PREFIX.length + 4 * Math.ceil(bytes / 3);
}

/** A node of release 0.7.0 reads only hex, and has then done nothing. */
export function refusesBase64(error: unknown): boolean {
  const isInvalid = error instanceof RpcError && error.code === RpcCode.INVALID_PARAMS;
  return isInvalid && error.message.includes("hexadecimal digits, two per byte");
}
