// What the dashboard says in words: the headline of the node's findings, and how far a view has come.

import { label, millis } from "./format.js";

const COLOURS = { critical: "bad", warning: "warn" };

/** The banner for an answer of consensus.health. The node has judged and ordered the findings. */
export function summarizeHealth({ summary, findings }) {
  return {
    level: COLOURS[findings[0]?.level] ?? "good",
    verdict: summary,
    why: findings.length === 0 ? "The node has found no problem." : "",
  };
}

/** The phase and outcome of a round of consensus.recent, and a note on its votes. `state` is an answer of consensus.state. */
export function summarizeRound(round, state, validators) {
  const after = (kind) => round.certificates.find((certificate) => certificate.kind === kind)?.afterMicros;
  const silent = validators
    .filter(({ index }) => !round.votes.some((vote) => vote.index === index))
    .map(label)
    .join(", ");
  // The node does not verify or record votes that come after their quorum.
  const votes = (absent) => (silent === "" ? "Every validator has voted." : `${absent} ${silent}.`);
  if (after("finalize") !== undefined) {
    const took = Math.max(0, after("finalize") - (round.proposedMicros ?? 0));
    return {
      phase: "FINALIZED",
      outcome: `final after ${millis(took / 1000)}`,
      note: votes("Final without waiting for"),
    };
  }
  const note = votes("No vote counted from");
  if (after("nullify") !== undefined) return { phase: undefined, outcome: "skipped", note };
  if (after("notarize") !== undefined) return { phase: "COMMITTING", outcome: "notarized", note };
  // The state comes from another call and may be older than the round, so it is used only if the round has no certificate.
  const waiting = round.epoch === state.epoch && round.view === state.view ? `Waiting for ${state.waitingFor}. ` : "";
  return {
    phase: round.proposedMicros === undefined ? "PROPOSING" : "VOTING",
    outcome: "voting",
    note: waiting + note,
  };
}
