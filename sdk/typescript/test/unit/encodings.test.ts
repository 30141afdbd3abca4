import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { FieldDescriptorProto_Label as Label, FieldDescriptorProto_Type as Type } from "@bufbuild/protobuf/wkt";
import {
  createSigner,
  FormatError,
  kv,
  parseGenesis,
  proveInstanceKey,
  toHex,
  verifyAnyReceipt,
} from "@quorate/client";
import { SchemaSchema } from "@quorate/client/proto/chain";
import { parseJson } from "#internal/json";
import { encode } from "#internal/protobuf";
import { canonicalSettings } from "#internal/settings";
import { genesisNamed } from "../support.js";

test("JSON is strict", () => {
  const invalid = ["", "{}{}", "[1,]", "[01]", "[1]//", '"\t"', "\u00a0{}", "\f{}", '{"a":1,"a":1}', "[".repeat(9999)];
  for (const text of invalid) assert.throws(() => parseJson(text, Infinity), FormatError, text);
});

test("mistakes that plain JavaScript allows are explained", () => {
  assert.throws(() => kv.put({ key: "a", value: "text" as never }), /bytes as a Uint8Array/);
  assert.throws(() => verifyAnyReceipt(genesisNamed("basic"), {} as never), /bytes as a Uint8Array/);
  assert.throws(() => parseJson({} as never, Infinity), /unparsed text/);
  assert.throws(() => createSigner("Ed25519" as never, new Uint8Array(32)), /use ed25519/);
});

test("__proto__ is an ordinary member", () => {
  assert.deepEqual(Object.keys(parseJson('{"__proto__":{}}', Infinity)!), ["__proto__"]);
});

test("a receipt full of empty steps is refused before it fills the memory", () => {
  const receipt = Buffer.alloc(10 << 20, "1200", "hex");
  assert.throws(() => verifyAnyReceipt(genesisNamed("basic"), receipt), { check: "form", message: /too many/ });
});

test("JSON full of empty objects is refused before it fills the memory", () => {
  assert.throws(() => parseJson(`[${"{},".repeat(5e6)}{}]`, Infinity), /too many/);
});

test("a proof of possession covers the member, its owner and the role", async () => {
  const echo = { scheme: "ed25519", publicKey: new Uint8Array(32), sign: (message: Uint8Array) => message } as const;
  const signed = await proveInstanceKey(echo, "acme", Buffer.alloc(32, "o"));
  assert.equal(Buffer.from(signed).toString(), `quorate.possession.v1\x04acme\x20${"o".repeat(32)}\x03`);
});

test("the built-in chains have the ids that the node lists", () => {
  const listed = readFileSync("../../dist/src/apps/resources/META-INF/quorate/chain-ids.properties", "utf8");
  const computed = readdirSync("../../config/chains")
    .filter((file) => file.endsWith(".json"))
    .map((file) => `${file.replace(".json", "")}=${parseGenesis(readFileSync(`../../config/chains/${file}`)).chainId}`);
  assert.deepEqual(computed.sort(), listed.match(/^[\w-]+=.*/gm)?.sort());
});

test("version 2 of the log has the defaults of version 1, and a setting of its own", () => {
  const given = { expiring: ["@a"] };
  assert.equal(toHex(canonicalSettings("log", 2n, given)), `${toHex(canonicalSettings("log", 1n))}22024061`);
  assert.throws(() => canonicalSettings("log", 1n, given), /expiring/);
  assert.throws(() => canonicalSettings("log", 4n), /no version 4/);
  assert.throws(() => canonicalSettings("kv", 2n), /no version 2/);
});

function schemaWithMap(keyType: Type): string {
  const entry = {
    name: "FlagsEntry",
    options: { mapEntry: true },
    field: [
      { name: "key", number: 1, type: keyType },
      { name: "value", number: 2, type: Type.BOOL },
    ],
  };
  const flags = { name: "flags", number: 1, label: Label.REPEATED, type: Type.MESSAGE, typeName: ".S.FlagsEntry" };
  const file = { name: "s.proto", syntax: "proto3", messageType: [{ name: "S", field: [flags], nestedType: [entry] }] };
  return toHex(encode(SchemaSchema, { files: [file], settingsType: "S" }));
}

test("maps in settings are sorted, although JavaScript orders their keys otherwise", () => {
  const byText = canonicalSettings("m", 1n, { flags: { "9": true, "10": true } }, schemaWithMap(Type.STRING));
  assert.equal(toHex(byText), "0a060a0231301001" + "0a050a01391001");
  const byNumber = canonicalSettings("m", 1n, { flags: { "1": true, "-1": true } }, schemaWithMap(Type.SINT32));
  assert.equal(toHex(byNumber), "0a0408011001" + "0a0408021001");
});

test("a later version of a built-in module does not get the defaults of version 1", () => {
  assert.throws(() => canonicalSettings("kv", 2n), /no version 2 of the module kv/);
});
