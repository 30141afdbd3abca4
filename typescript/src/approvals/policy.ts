// approvals.md, Policies.
import { MIB, type Content } from "../bytes.js";
import { InvalidPolicyError, messageOf, wellFormed } from "../errors.js";
import { requireGenesis, type Genesis } from "../genesis.js";
import { parseJson } from "../json.js";
import { parsePin, type Pin } from "../receipt/verify.js";
import { anyCaseHex, list, map, matching, object, optional, text, uint31 } from "../shape.js";
import { parseVoterKey, type VoterKey } from "./signature.js";
import { FULL_NAME } from "./statement.js";

/** Whose signatures a verifier demands, on which chain. Make one with {@link parsePolicy}. */
export interface Policy {
  readonly genesis: Genesis;
  readonly groups: readonly (readonly Approver[])[];
  /** How many groups must approve. */
  readonly minGroups: number;
  /** How many approvers of a group must sign for it to approve. */
  readonly perGroup: number;
  /** Pass it as `pin` when you fetch the receipt. */
  readonly trusted?: Pin;
}

/** A person or program whose signature a policy counts. */
export interface Approver {
  /** The full name of the approver's instance. */
  readonly name: string;
  /** A key's period is compared with the block time of a vote, in milliseconds. */
  readonly keys: readonly { key: VoterKey; validFrom?: bigint; validUntil?: bigint }[];
}

const MAX_APPROVERS = 1000;

const time = map(matching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/, "a time such as 2027-03-01T00:00:00Z"), (given) => {
  const date = new Date(given);
  // Date takes February 30 for a day in March.
  wellFormed(date.toJSON() === given.replace("Z", ".000Z"), `the time ${given} does not exist`);
  return BigInt(date.getTime());
});
const approver = object({
  name: matching(FULL_NAME, "an instance's full name, such as acme/ann"),
  keys: list(object({ key: map(text, parseVoterKey), validFrom: optional(time), validUntil: optional(time) }), 1, 32),
});
const policyFile = object({
  chain: anyCaseHex,
  groups: list(list(approver, 1), 1),
  minGroups: optional(uint31),
  perGroup: optional(uint31),
  trusted: optional(map(text, parsePin)),
});

/**
 * Reads the content of a policy file.
 * @throws {@link InvalidPolicyError}
 */
export function parsePolicy(genesis: Genesis, content: Content): Policy {
  requireGenesis(genesis);
  try {
    const file = policyFile(parseJson(content, MIB), "policy");
    const { chain, groups, minGroups = groups.length, perGroup = 1, trusted } = file;
    wellFormed(chain === genesis.chainId, `its chain must be that of the genesis file, ${genesis.chainId}`);
    checkApprovers(groups.flat());
    wellFormed(minGroups >= 1 && minGroups <= groups.length, `minGroups must be from 1 to ${groups.length}`);
    const smallest = Math.min(...groups.map((group) => group.length));
    wellFormed(perGroup >= 1 && perGroup <= smallest, `perGroup must be from 1 to ${smallest}`);
    return { genesis, groups, minGroups, perGroup, trusted };
  } catch (cause) {
    throw new InvalidPolicyError(`invalid policy: ${messageOf(cause)}`, { cause });
  }
}

/** No person may count twice. */
function checkApprovers(approvers: Approver[]): void {
  wellFormed(approvers.length <= MAX_APPROVERS, `it must have at most ${MAX_APPROVERS} approvers`);
  const names = new Set<string>();
  const holders = new Map<string, string>();
  for (const { name, keys } of approvers) {
    wellFormed(!names.has(name), `approver ${name} is named twice`);
    names.add(name);
    for (const { key, validFrom, validUntil } of keys) {
      const holder = holders.get(key.material) ?? name;
      wellFormed(holder === name, `approvers ${holder} and ${name} have the same key, ${key.fingerprint}`);
      holders.set(key.material, name);
      const isEmpty = validFrom !== undefined && validUntil !== undefined && validUntil <= validFrom;
      wellFormed(!isEmpty, `the validUntil of a key of ${name} must be after its validFrom`);
    }
  }
}

/** Whether a vote at this time or later could still count. */
export function canSignFrom({ keys }: Approver, timeMillis: bigint): boolean {
  return keys.some(({ validUntil }) => validUntil === undefined || timeMillis < validUntil);
}
