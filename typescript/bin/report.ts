// The lines and JSON members of quorate verify. Texts of requests and votes are quoted, because other members wrote them.
import {
  toHex,
  type Approval,
  type Claim,
  type Findings,
  type Header,
  type JsonObject,
  type JudgedVote,
  type Policy,
  type Request,
  type Subject,
} from "@quorate/client";
import { Ballot_Withdrawal_Cause as Cause } from "@quorate/client/proto/quorum";
import { formatTime } from "#internal/approvals/statement";
import { equal } from "#internal/bytes";
import { quoted } from "#internal/quoted";

const WITHDRAWALS = {
  [Cause.VOTER]: "withdrawn by the voter",
  [Cause.OPERATOR]: "withdrawn by the member's operator",
  [Cause.STOLEN_KEY]: "its key was revoked as stolen",
};

const time = (millis: bigint) => formatTime(millis - (millis % 1000n));
export const row = (name: string, text: string) => `${name.padEnd(10)} ${text}`;
export const asOf = (block: Header) => `as of block ${block.height} (${formatTime(block.timeMillis)})`;

export function approvedBecause(
  { groups, minGroups, perGroup }: Policy,
  { topic, value, approvers }: Approval,
): string {
  const signed = groups.filter((group) => group.filter(({ name }) => approvers.includes(name)).length >= perGroup);
  return `${quoted(topic)} has valid signatures for ${quoted(value)} from ${signed.length} of ${groups.length} groups; the policy requires ${minGroups}`;
}

/** A row for each vote, followed by the request. */
export function details(policy: Policy, given: readonly Subject[], { request, votes }: Findings): string[] {
  if (!request) return [];
  const names = policy.groups.flat().map(({ name }) => name);
  const missing = names.filter((name) => !votes.some(({ voter }) => voter === name));
  return [
    ...voteRows(votes),
    ...(missing.length > 0 ? [row("no vote", missing.join(", "))] : []),
    ...requestRows(request, given),
  ];
}

function voteRows(votes: readonly JudgedVote[]): string[] {
  const names = Math.max(...votes.map(({ voter }) => voter.length));
  const values = Math.max(...votes.map(({ value }) => quoted(value).length));
  return votes.map((vote) => {
    const verdict = vote.verdict === "counts" ? "counts" : `does not count: ${objection(vote)}`;
    const columns = [vote.voter.padEnd(names), quoted(vote.value).padEnd(values), time(vote.timeMillis), verdict];
    return row("vote", columns.join("  ") + (vote.comment && `; comment ${quoted(vote.comment)}`));
  });
}

function objection({ verdict, key, withdrawal }: JudgedVote): string | undefined {
  const reason = withdrawal?.comment ? `, because ${quoted(withdrawal.comment)}` : "";
  return {
    other_chain: "it was signed for another chain",
    bad_signature: "FORGED, its signature is invalid",
    withdrawn: withdrawal && `${WITHDRAWALS[withdrawal.cause]} at ${time(withdrawal.timeMillis)}${reason}`,
    other_value: "it is for another value",
    not_in_policy: "the policy does not name this voter",
    unknown_key: `the policy does not have the key ${key.fingerprint} for this voter`,
    key_not_valid: `the key ${key.fingerprint} was not valid at that time by the policy`,
    counts: undefined,
  }[verdict];
}

function requestRows({ subjects = [], description, link, validUntil }: Request, given: readonly Subject[]): string[] {
  return [
    ...subjects.map((subject) =>
      row("subject", `${quoted(subject.name)} sha256:${toHex(subject.sha256)} (${comparison(subject, given)})`),
    ),
    ...(description ? [row("about", quoted(description))] : []),
    ...(link ? [row("link", link)] : []),
    row("valid", validUntil === undefined ? "without an end" : `until ${time(validUntil)}`),
  ];
}

function comparison({ name, sha256 }: Subject, given: readonly Subject[]): string {
  const named = given.filter((subject) => subject.name === name);
  if (named.length === 0) return "not compared";
  return named.some((subject) => equal(subject.sha256, sha256)) ? "matches" : "DIFFERS";
}

export function claimText(claim: Claim): string {
  if (claim.kind === "executed") {
    const { transactionId, failure } = claim.result;
    return `transaction ${toHex(transactionId)} ${failure ? `failed with ${quoted(failure.code)}` : "was executed and succeeded"}`;
  }
  if (claim.kind === "unexecuted") {
    return `transaction ${toHex(claim.id)}, if its expiry is ${formatTime(claim.expiryMillis)}, was not executed and never will be`;
  }
  const { kind, name, value } = claim.entry;
  return value ? `${kind} ${quoted(name)} has the entry ${toHex(value)}` : `there is no ${kind} ${quoted(name)}`;
}

export function blockJson({ height, id, timeMillis }: Header, pinned: boolean): JsonObject {
  return { proven: true, height, blockId: id, timeMillis, pinned };
}

export function voteJson({
  voter,
  value,
  comment,
  key,
  timeMillis,
  late,
  withdrawal,
  verdict,
}: JudgedVote): JsonObject {
  return {
    instanceId: voter,
    value,
    comment: comment || undefined,
    fingerprint: key.fingerprint,
    timeMillis,
    late,
    withdrawal: withdrawal && {
      cause: Cause[withdrawal.cause],
      timeMillis: withdrawal.timeMillis,
      comment: withdrawal.comment || undefined,
    },
    counts: verdict === "counts",
    verdict,
  };
}
