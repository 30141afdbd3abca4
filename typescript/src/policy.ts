// receipts.md, Policies.
import { create } from "@bufbuild/protobuf";
import { fromHex, MIB, type Content } from "./bytes.js";
import { InvalidPolicyError, messageOf, wellFormed } from "./errors.js";
import { Open_GroupsSchema, Open_InstancesSchema, QuorumKind, Weighting, type Open } from "./gen/quorate/quorum_pb.js";
import type { Genesis } from "./genesis.js";
import { parseJson } from "./json.js";
import { addressOf } from "./keys.js";
import { parsePin, type Pin } from "./receipt/verify.js";
import {
  anyCaseHex,
  anyObject,
  list,
  map,
  matching,
  object,
  oneOf,
  optional,
  text,
  uint31,
  withDefault,
} from "./shape.js";

/** Whose decision counts, on which chain. Make one with {@link parsePolicy}. */
export interface Policy {
  readonly genesis: Genesis;
  /** To open a matching decision: `quorum.open({ decision, ...policy.rules })`. */
  readonly rules: Pick<Open, "electorate" | "quorum" | "weighting">;
  /** The address that must have opened the decision. */
  readonly opener?: Uint8Array;
  /** The addresses with which electors must have voted. */
  readonly keys?: readonly { elector: string; key: Uint8Array }[];
  /** Pass it as `pin` when you fetch the receipt. */
  readonly trusted?: Pin;
}

const QUORUMS = { majority: QuorumKind.MAJORITY, supermajority: QuorumKind.SUPERMAJORITY, groups: QuorumKind.GROUPS };
const WEIGHTINGS = { equal: Weighting.EQUAL, stake: Weighting.STAKE, effective: Weighting.EFFECTIVE };

const name = matching(/^[\w.-]{1,64}\/[\w.-]{1,64}$/, "an instance's full name, such as acme/ann");
// Names are ASCII, so this sorts them by their bytes.
const sortedNames = map(list(name, 1, 1000), (names) => names.sort());
const address = map(matching(/^([0-9a-f]{2}){1,4096}$/i, "a key in hex"), (hex) => addressOf(fromHex(hex)));
const common = {
  chain: anyCaseHex,
  opener: optional(address),
  keys: optional(list(object({ elector: name, key: address }), 1, 4000)),
  trusted: optional(map(text, parsePin)),
};
const withElectors = object({
  ...common,
  electors: sortedNames,
  quorum: oneOf("majority", "supermajority"),
  weighting: withDefault(oneOf("equal", "stake", "effective"), "equal"),
});
const withGroups = object({
  ...common,
  groups: list(sortedNames, 1),
  quorum: oneOf("groups"),
  weighting: withDefault(oneOf("equal"), "equal"),
  minGroups: optional(uint31),
  perGroup: optional(uint31),
});

/**
 * Reads the content of a policy file.
 * @throws {@link InvalidPolicyError}
 */
export function parsePolicy(genesis: Genesis, content: Content): Policy {
  try {
    const json = anyObject(parseJson(content, MIB), "policy");
    const file = "groups" in json ? withGroups(json, "policy") : withElectors(json, "policy");
    const { chain, opener, keys, trusted } = file;
    const names = "groups" in file ? file.groups.flat() : file.electors;
    wellFormed(chain === genesis.chainId, `its chain must be that of the genesis file, ${genesis.chainId}`);
    wellFormed(new Set(names).size === names.length, "an elector is named twice");
    for (const { elector } of keys ?? []) wellFormed(names.includes(elector), `${elector} has a key but is no elector`);
    const electorate = "groups" in file ? grouped(file.groups, file.minGroups, file.perGroup) : listed(names);
    const rules = { electorate, quorum: QUORUMS[file.quorum], weighting: WEIGHTINGS[file.weighting] };
    return { genesis, rules, opener, keys, trusted };
  } catch (cause) {
    throw new InvalidPolicyError(`invalid policy: ${messageOf(cause)}`, { cause });
  }
}

function listed(ids: string[]): Open["electorate"] {
  return { case: "listed", value: create(Open_InstancesSchema, { ids }) };
}

function grouped(names: string[][], required = names.length, perGroup = 1): Open["electorate"] {
  wellFormed(names.flat().length <= 100, "the groups must have at most 100 names in all");
  wellFormed(required >= 1 && required <= names.length, `minGroups must be from 1 to ${names.length}`);
  const smallest = Math.min(...names.map((group) => group.length));
  wellFormed(perGroup >= 1 && perGroup <= smallest, `perGroup must be from 1 to ${smallest}`);
  const groups = names.map((ids) => ({ ids })).sort((a, b) => (a.ids[0]! < b.ids[0]! ? -1 : 1));
  return { case: "grouped", value: create(Open_GroupsSchema, { groups, required, perGroup }) };
}
