// The sender and calls of a transaction, as lines and JSON members.
import type { DescMessage } from "@bufbuild/protobuf";
import { stringifyJson, toHex, type Claim, type Json, type JsonObject, type Operation } from "@quorate/client";
import { CallSchema as approvals } from "@quorate/client/proto/approvals";
import { CallSchema as governance } from "@quorate/client/proto/governance";
import { CallSchema as kv } from "@quorate/client/proto/kv";
import { CallSchema as log } from "@quorate/client/proto/log_v3";
import { CallSchema as members } from "@quorate/client/proto/members";
import { CallSchema as quorum } from "@quorate/client/proto/quorum";
import { CallSchema as staking } from "@quorate/client/proto/staking";
import { decodeCanonical } from "#internal/protobuf";
import { quoted } from "#internal/quoted";
import { contentFacts } from "#internal/receipt/content";
import { messageJson } from "#internal/rpc/message-json";
import { caveatOf } from "./caveat.js";
import { row } from "./report.js";

const SCHEMAS = new Map<string, DescMessage>(
  Object.entries({ approvals, governance, kv, log, members, quorum, staking }),
);

export function contentReport(claim: Claim): { lines: string[]; json: JsonObject } {
  if (claim.kind !== "executed") return { lines: [], json: {} };
  const ok = !claim.result.failure;
  const caveat = caveatOf(claim.result.results);
  if (!claim.content) return { lines: [], json: { ok, caveat } };
  const { sender, operations } = contentFacts(claim.content);
  const calls = operations.map((operation) => ({ module: operation.module, call: callJson(operation) }));
  const lines = [
    row("sender", toHex(sender)),
    ...calls.map(({ module, call }, i) => row(`call ${i + 1}`, `${quoted(module)} ${stringifyJson(call)}`)),
    ...(ok ? [] : [row("failure", "no call took effect")]),
  ];
  return { lines, json: { ok, caveat, sender: toHex(sender), calls } };
}

/** A call stays in hex unless its JSON shows all of it. */
export function callJson({ module, call }: Operation): Json {
  const schema = SCHEMAS.get(module);
  try {
    return schema ? messageJson(schema, decodeCanonical(schema, call)) : toHex(call);
  } catch {
    return toHex(call);
  }
}
