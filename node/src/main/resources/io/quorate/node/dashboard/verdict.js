// What the dashboard says in words: the node's judgements, how far a view has come, and what is about to change.

import { memberLinks } from "./dom.js";
import { ago, clip, coarse, label, millis, misbehaviour, percent, short, time, whole } from "./format.js";

const COLOURS = { critical: "bad", warning: "warn" };
const DAY_MILLIS = 86_400_000;

/** The banner for an answer of consensus.health. The node has judged and ordered the findings. */
export function summarizeHealth({ summary, findings }) {
  return {
    level: COLOURS[findings[0]?.level] ?? "good",
    verdict: summary,
    why: findings.length === 0 ? "The node has found no problem." : "",
  };
}

/** The banner's warning, if by an answer of consensus.health the chain tolerates no further crash. */
export function summarizeMargin({ toleratedCrashes, notConnected, notVoting }) {
  if (toleratedCrashes !== 0) return "";
  return notConnected.length + notVoting.length > 0
    ? "One more failure can halt the chain."
    : "The failure of one validator can halt the chain.";
}

/** How many further faults the chain tolerates, by an answer of consensus.health. */
export function summarizeTolerance({ toleratedCrashes, toleratedByzantine, quorumConnected }) {
  if (toleratedByzantine === undefined) return "this node cannot tell";
  if (toleratedCrashes === undefined) return quorumConnected ? "no block becomes final" : "no quorum is connected";
  if (toleratedCrashes === 0) return "one more can halt the chain";
  return "whichever validators fail";
}

/** How the node reaches a validator, by its answers to consensus.health and net.peers. */
export function connectionOf({ index, publicKey }, self, health, peers) {
  const within = (list) => list.find((other) => other.index === index);
  const silent = within(health.notVoting);
  if (silent) return { text: `silent for ${coarse(silent.silentMillis)}`, level: "bad" };
  if (within(health.wrongKey)) return { text: "has another key", level: "bad" };
  if (self?.index === index) return { text: "this node", level: "good" };
  if (within(health.banned)) return { text: "banned here", level: "warn" };
  if (within(health.notConnected)) return { text: "not connected", level: "bad" };
  return { text: peers.some((peer) => peer.consensusKey === publicKey) ? "connected" : "relayed", level: "good" };
}

/** How full the link to the peers is. Only the operator knows its capacity, so without --uplink there is no `share`. */
export function summarizeUplink(uplink) {
  if (uplink === undefined) return { text: "", level: "good" };
  const { bitsPerSecond, statedBitsPerSecond: stated, full } = uplink;
  const rate = `Sending ${short(bitsPerSecond / 1e6)} Mbit/s`;
  const of = stated === undefined ? "" : `, ${percent(bitsPerSecond, stated)} of ${whole(stated / 1e6)} Mbit/s`;
  const remark = full ? " · the link is full" : stated === undefined ? " · capacity not stated (--uplink)" : "";
  return {
    text: rate + of + remark,
    share: stated === undefined ? undefined : Math.min(1, bitsPerSecond / stated),
    level: full ? "warn" : "good",
  };
}

/** The phase and outcome of a round of consensus.recent, and a note on it. `state` is an answer of consensus.state. */
export function summarizeRound(round, state) {
  const after = (kind) => round.certificates.find((certificate) => certificate.kind === kind)?.afterMicros;
  // The node counts few late votes, so a round does not tell who has not voted.
  const note = "Votes that come after their quorum may be left out here.";
  if (after("finalize") !== undefined) {
    const took = Math.max(0, after("finalize") - (round.proposedMicros ?? 0));
    return { phase: "FINALIZED", outcome: `final after ${millis(took / 1000)}`, note };
  }
  if (after("nullify") !== undefined) return { phase: undefined, outcome: "skipped", note };
  if (after("notarize") !== undefined) return { phase: "COMMITTING", outcome: "notarized", note };
  // The state comes from another call and may be older than the round, so it is used only if the round has no certificate.
  return {
    phase: round.proposedMicros === undefined ? "PROPOSING" : "VOTING",
    outcome: "voting",
    note: round.epoch === state.epoch && round.view === state.view ? `Waiting for ${state.waitingFor}.` : "",
  };
}

/** The faults that are proven but not punished yet, and the penalties of the last day, by an answer of consensus.evidence. */
export function recentFaults({ pending, penalties }, now) {
  const where = ({ epoch, view }) => `in epoch ${whole(epoch)}, view ${whole(view)}`;
  return [
    ...pending.map((fault) => [
      `Evidence of ${misbehaviour(fault.reason)} by `,
      ...memberLinks(fault.validators.map(label)),
      ` ${where(fault)} is not on the chain yet.`,
    ]),
    ...penalties
      .filter(({ timeMillis }) => now - timeMillis < DAY_MILLIS)
      .map((one) => [
        ...memberLinks([accused(one)]),
        ` was slashed ${ago(now - one.timeMillis)} for ${misbehaviour(one.reason)} ${where(one)}, and lost ${whole(one.penalty)} of its stake of ${whole(one.penalty + one.stakeLeft)}.`,
      ]),
  ];
}

/** Whom pending evidence or a penalty names. */
export function accused({ validators, name, publicKey }) {
  return validators?.map(label).join(", ") ?? name ?? clip(publicKey, 12);
}

/** When a pending change of an epoch takes effect, by an answer of consensus.validators. */
export function takesEffect(from, { epoch, endMillis }, now) {
  if (from === undefined) return "From a later epoch";
  if (from !== epoch + 1) return `From epoch ${whole(from)}`;
  return `From epoch ${whole(from)}, at ${time(endMillis)} (${endMillis > now ? `in ${coarse(endMillis - now)}` : "due now"})`;
}
