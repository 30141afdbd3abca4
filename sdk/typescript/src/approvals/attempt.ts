// approvals.md, Attempts and Votes.
import { requireText, requireType } from "../arguments.js";
import { equal, toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import * as proto from "../gen/quorate/approvals_pb.js";
import { idOf, nextVersionOf } from "./opening.js";
import { readSignature, type VoterKey } from "./signature.js";
import { nameKey, type ProvenTables } from "./tables.js";
import { holdersOf, holds, readVersion, type KeyHolder, type PolicyVersion } from "./version.js";

/** The last statement of one key on an attempt. */
export interface CastVote {
  readonly key: VoterKey;
  readonly vote: proto.Vote;
  readonly signed: proto.Signed;
  /** How many approvals the key has given. */
  readonly approvals: number;
  /** How many rejections and withdrawals the key has given. */
  readonly oppositions: number;
}

/** An attempt as one state has it. */
export interface Attempt {
  readonly opening: proto.Opening;
  /** The signature of the opening. */
  readonly signed: proto.Signed;
  readonly state: proto.AttemptState;
  readonly isUnderCurrentVersion: boolean;
  /** The versions whose thresholds must be met: its own and, for an amendment, the next. */
  readonly versions: readonly [PolicyVersion, ...PolicyVersion[]];
  /** In the order in which the keys first voted. */
  readonly votes: readonly CastVote[];
}

/** The revocations of a key, as the member of this holder has made them. */
export type KeyStates = (holder: KeyHolder, key: VoterKey) => proto.KeyState;

/** Returns nothing if the attempt was never opened, or was pruned. It checks no signature. */
export function findAttempt(tables: ProvenTables, id: ReturnType<typeof idOf>): Attempt | undefined {
  const stored = tables.find("openings", attemptKey(id), proto.StoredOpeningSchema);
  if (!stored) return undefined;
  const { opening, signed } = stored;
  wellFormed(opening && signed, "an opening is incomplete");
  const key = attemptKey(idOf(opening));
  const state = tables.get("attempts", key, proto.AttemptStateSchema);
  const { current } = tables.get("policies", idOf(opening).name.policy, proto.PolicySchema);
  const own = readVersion(tables.version(toHex(opening.version)).version);
  const next = nextVersionOf(opening);
  return {
    opening,
    signed,
    state,
    isUnderCurrentVersion: equal(current, opening.version),
    versions: next ? [own, readVersion(next)] : [own],
    votes: readVotes(tables, key, state.votes),
  };
}

function attemptKey({ name, number }: ReturnType<typeof idOf>): string {
  return `${nameKey(name)}/${number}`;
}

function readVotes(tables: ProvenTables, attempt: string, count: number): CastVote[] {
  const votes = new Map<string, CastVote>();
  for (let index = 0; index < count; index++) {
    const { vote, signed, approvals, oppositions } = tables.get("votes", `${attempt}/${index}`, proto.StoredVoteSchema);
    wellFormed(vote && signed, "a vote is incomplete");
    const { key } = readSignature(signed.signature);
    wellFormed(!votes.has(key.text), "a key has two entries among the votes");
    votes.set(key.text, { key, vote, signed, approvals, oppositions });
  }
  return [...votes.values()];
}

/** Reads the state of every key in an attempt's versions, whether or not its verdict will depend on it. */
export function readKeyStates(tables: ProvenTables, { opening, versions }: Attempt): KeyStates {
  const entry = ({ member }: KeyHolder, { material }: VoterKey) => `${idOf(opening).name.policy}/${member}/${material}`;
  const entries = versions.flatMap(holdersOf).flatMap((holder) => holder.keys.map((key) => entry(holder, key)));
  const states = new Map(entries.map((key) => [key, tables.get("keys", key, proto.KeyStateSchema)]));
  return (holder, key) => states.get(entry(holder, key))!;
}

export function isAmendment({ opening }: Attempt): boolean {
  return opening.kind.case === "nextVersion";
}

/** Who opened the attempt, and with which key. */
export function openerOf(attempt: Attempt): { holder: KeyHolder; key: VoterKey } {
  const { opening, signed, versions } = attempt;
  const { key } = readSignature(signed.signature);
  const allowed = isAmendment(attempt) ? holdersOf(versions[0]) : versions[0].requesters;
  const holder = allowed.find((candidate) => candidate.name === opening.signer && holds(candidate, key));
  wellFormed(holder, "the version does not list the key that opened the attempt");
  return { holder, key };
}

/** The people who hold a key: at most one in each version. The key signs with the name of the first. */
export function peopleWith({ versions }: Attempt, key: VoterKey): KeyHolder[] {
  return versions.flatMap(({ groups }) => groups.flat()).filter((person) => holds(person, key));
}

export function voteOf({ votes }: Attempt, key: VoterKey): CastVote | undefined {
  return votes.find((vote) => vote.key.text === key.text);
}

/** The last statement by any of these keys. A rejection or withdrawal comes after the approval with its number. */
export function lastVote(attempt: Attempt, keys: readonly VoterKey[]): CastVote | undefined {
  const rank = ({ vote }: CastVote) => 2 * vote.number + (vote.choice === proto.Choice.APPROVE ? 0 : 1);
  return keys.flatMap((key) => voteOf(attempt, key) ?? []).sort((a, b) => rank(b) - rank(a))[0];
}

/** The number that the next vote or withdrawal of the person with this name must have. */
export function nextVoteNumber(attempt: Attempt, signer: string): number {
  requireType(Array.isArray(attempt?.versions), "the attempt", attempt, "that of the result of verifyRequest");
  requireText("the name of the signer", signer);
  const keys = attempt.versions
    .flatMap(({ groups }) => groups.flat())
    .filter(({ name }) => name === signer)
    .flatMap(({ keys }) => keys);
  return (lastVote(attempt, keys)?.vote.number ?? 0) + 1;
}
