// encodings.md, Genesis. The shapes list their members in canonical order, and yield canonical values.
// Every default is part of chain ids, so none may ever change.
import { requireBigInt, requireBytes, requireId, requireType } from "./arguments.js";
import { bytesOf, fromHex, hash, MIB, toHex, type Content } from "./bytes.js";
import type { Validator } from "./consensus.js";
import { FormatError, messageOf, wellFormed } from "./errors.js";
import { parseJson, stringifyJson } from "./json.js";
import { canonicalSettings } from "./settings.js";
import {
  anyCaseHex as hex,
  boolean,
  list,
  map,
  matching,
  object,
  oneOf,
  optional,
  text,
  uint63,
  withDefault,
} from "./shape.js";

/** What a client needs of a genesis file. */
export interface Genesis {
  readonly name: string;
  /** In hex. */
  readonly chainId: string;
  /** Whether it is a development chain, whose validators may use keys that everybody knows. */
  readonly development: boolean;
  /** The signature schemes of votes. Transactions may also use Ed25519. */
  readonly schemes: readonly string[];
  /** The first validator set. */
  readonly validators: readonly Validator[];
}

const UNIT_MILLIS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

const duration = map(
  matching(/^\d+(ms|s|m|h)$/, "a duration such as 250ms"),
  (given) => `${parseInt(given, 10) * UNIT_MILLIS[given.replace(/\d+/, "")]!}ms`,
);
const time = map(matching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/i, "an RFC 3339 time"), (given) =>
  new Date(given.toUpperCase()).toISOString().replace(".000Z", "Z"),
);
const memberFile = object({
  format: oneOf("quorate-member-1"),
  name: text,
  keys: list(object({ role: text, key: hex, proof: hex })),
  addresses: list(text),
});
const staking = object({
  equivocationPenalty: withDefault(uint63, 500n),
  invalidProposalPenalty: withDefault(uint63, 100n),
  reputation: withDefault(boolean, true),
  age: withDefault(boolean, true),
});
const moduleEntry = map(
  object({
    name: text,
    version: uint63,
    settings: (json) => json,
    jar: optional(object({ sha256: hex, schema: hex })),
  }),
  (given) => ({
    ...given,
    settings: toHex(canonicalSettings(given.name, given.version, given.settings, given.jar?.schema)),
  }),
);
const genesisFile = object({
  format: oneOf("quorate-genesis-1"),
  name: text,
  development: boolean,
  time,
  scheme: map(text, (names) => names.replace(/falcon-1024(?=,|$)/g, "falcon-1024-round3")),
  delta: duration,
  blockInterval: duration,
  epochDuration: duration,
  maxBlockBytes: uint63,
  maxBlockTransactions: uint63,
  maxBlockOperations: withDefault(uint63, 10_000n),
  storageBudget: optional(object({ bytes: uint63, period: duration })),
  validators: list(
    object({ name: text, consensusKey: hex, account: hex, stake: uint63, file: optional(memberFile) }),
    1,
  ),
  staking: withDefault(staking, {}),
  modules: withDefault(list(moduleEntry), [
    { name: "quorum", version: 1n },
    { name: "kv", version: 1n },
    { name: "approvals", version: 1n },
  ]),
  restart: optional(object({ chain: hex, height: uint63, block: hex, stateRoot: hex })),
});

/** A genesis that was not parsed, or was copied through JSON, would make every receipt look forged. */
export function requireGenesis(genesis: Genesis): void {
  requireType(Array.isArray(genesis?.schemes), "the genesis", genesis, "the result of parseGenesis");
  requireId("the chain id of the genesis", genesis.chainId);
  for (const { key, power, leaderWeight } of genesis.validators) {
    requireBytes("a validator's key in the genesis", key);
    requireBigInt("a validator's power in the genesis", power);
    requireBigInt("a validator's leader weight in the genesis", leaderWeight);
  }
}

/** A development chain has no limit by default, and its canonical form omits that default. */
function canonicalBudget(development: boolean, given: { bytes: bigint; period: string } | undefined) {
  const period = "86400000ms";
  if (!development) return given ?? { bytes: 2n ** 30n, period };
  return given?.bytes === 10n ** 15n && given.period === period ? undefined : given;
}

/** The Encoding Standard lets a byte order mark choose the encoding, but `TextDecoder` leaves that step to its caller. */
function decoded(content: Content): string {
  if (typeof content === "string") {
    wellFormed(!content.includes("\0"), "it is encoded in UTF-16, and was read as UTF-8: pass its bytes");
    return content.trim();
  }
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[toHex(bytesOf(content).subarray(0, 2))];
  return new TextDecoder(encoding, { fatal: true }).decode(content);
}

/**
 * Reads the content of a genesis file. All verification rests on it, so never take it from the node that you check.
 * @throws {@link FormatError}
 */
export function parseGenesis(content: Content): Genesis {
  const isPath = typeof content === "string" && /^[^{]*\.json$/.test(content);
  wellFormed(!isPath, "this is the name of a file: pass its content, such as readFileSync gives");
  try {
    const file = genesisFile(parseJson(decoded(content), 8 * MIB), "genesis");
    const canonical = { ...file, storageBudget: canonicalBudget(file.development, file.storageBudget) };
    return {
      name: file.name,
      chainId: toHex(hash("quorate.genesis.v1", stringifyJson(canonical))),
      development: file.development,
      schemes: file.scheme.split(","),
      validators: file.validators.map(({ consensusKey, stake }) => ({
        key: fromHex(consensusKey),
        power: stake,
        leaderWeight: stake,
      })),
    };
  } catch (cause) {
    throw new FormatError(`invalid genesis file: ${messageOf(cause)}`, { cause });
  }
}
