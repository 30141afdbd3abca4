// The lists: validators, evidence, peers.

import { blockLink } from "./blocks.js";
import { byId, each, html, mark, pair, quote, row, setText } from "./dom.js";
import { ago, bytes, clip, count, label, millis, percent, whole } from "./format.js";

const PHASE_AFTER_VOTE = { notarize: "notarized", nullify: "nullified", finalize: "finalized" };
const ORDER = ["notarize", "nullify", "finalize"];
const BAN_THRESHOLD = 100;

function table(section, items) {
  const element = section.querySelector("table");
  element.hidden = items.length === 0;
  const empty = section.querySelector(".empty");
  if (empty !== null) empty.hidden = items.length > 0;
  return element.tBodies[0];
}

export function showValidators(
  { validators, totalPower, quorumPower, toleratedPower, others },
  { self, round, peers, missing },
) {
  const section = byId("validators");
  const outside = others.length === 0 ? "" : ` · ${others.length} with stake outside the set`;
  setText(
    byId("validators-note"),
    `quorum ${whole(quorumPower)} of ${whole(totalPower)} · ${faultTolerance(validators, toleratedPower)}${outside}`,
  );
  setText(byId("validators-title"), round === undefined ? "Validators" : `Validators in view ${whole(round.view)}`);
  each(
    table(section, validators),
    validators,
    (each) => each.publicKey,
    () => row(["name", "number", "", "", "", "number wide", "number wide"]),
    (line, validator) => {
      const [name, power, phase, vote, score, stake, reputation] = line.cells;
      const isSelf = self !== undefined && self.index === validator.index;
      quote(name, clip(label(validator), 20), `${label(validator)}, key ${validator.publicKey}`);
      const status = validator.status ?? "active";
      mark(name, "tag", status !== "active" ? status : isSelf ? "this node" : "");
      mark(line, "status", status);
      pair(power, whole(validator.power), ` (${percent(validator.power, totalPower)})`);
      const now = phaseOf(validator, round);
      setText(phase, now);
      mark(phase, "phase", now);
      pair(vote, ...lastVoteOf(validator, round));
      const peer = peers.get(validator.publicKey);
      const relayed = !peer && !missing.some((other) => other.index === validator.index);
      setText(
        score,
        isSelf ? "this node" : peer ? penaltyScore(peer.penaltyScore) : relayed ? "relayed" : "not connected",
      );
      mark(score, "level", isSelf || relayed || (peer && peer.penaltyScore === 0) ? "good" : peer ? "warn" : "bad");
      setText(stake, validator.stake === undefined ? "–" : whole(validator.stake));
      setText(reputation, validator.reputation === undefined ? "–" : percent(validator.reputation, 10_000));
    },
  );
}

/** How many validators may be Byzantine in the worst case: those with the most power count first. */
function faultTolerance(validators, toleratedPower) {
  const powers = validators.map((validator) => validator.power).sort((one, other) => other - one);
  let left = toleratedPower;
  let tolerated = 0;
  while (tolerated < powers.length && powers[tolerated] <= left) left -= powers[tolerated++];
  return `Byzantine faults tolerated: ${tolerated} of ${count(validators.length, "validator", "validators")}`;
}

/** A validator's progress in the round that is shown. */
function phaseOf(validator, round) {
  if (round === undefined) return "–";
  const kinds = round.votes.filter((vote) => vote.index === validator.index).map((vote) => vote.kind);
  if (kinds.length === 0) return validator.index === round.leader ? "leader" : "no vote counted";
  return PHASE_AFTER_VOTE[ORDER[Math.max(...kinds.map((kind) => ORDER.indexOf(kind)))]];
}

/** A validator's last vote in the round that is shown, timed as in the plot; else how long it has been silent. */
function lastVoteOf(validator, round) {
  const last = round?.votes
    .filter((vote) => vote.index === validator.index)
    .sort((one, other) => one.afterMicros - other.afterMicros)
    .pop();
  if (last !== undefined)
    return [last.kind, ` after ${millis(Math.max(0, last.afterMicros - (round.proposedMicros ?? 0)) / 1000)}`];
  return [
    validator.lastVote === undefined ? "none in this epoch" : `last seen ${ago(validator.lastVote.agoMillis)}`,
    "",
  ];
}

function penaltyScore(score) {
  return score === 0 ? "no faults" : `${score} (ban at ${BAN_THRESHOLD})`;
}

export function showEvidence({ pending, penalties, penaltyCount }, now) {
  const section = byId("evidence");
  const items = [
    ...pending.map((each) => ({ key: `pending ${each.bytes}`, who: each.validators.map(label).join(", "), ...each })),
    ...penalties.map((each) => ({
      key: each.account + each.evidence,
      who: each.name ?? clip(each.publicKey, 12),
      ...each,
    })),
  ];
  setText(
    byId("evidence-note"),
    items.length === 0
      ? ""
      : `${count(penaltyCount, "penalty", "penalties")}${pending.length === 0 ? "" : `, ${pending.length} not on chain yet`}`,
  );
  each(
    table(section, items),
    items,
    (item) => item.key,
    () => row(["name", "", "wide", "number", ""]),
    (line, item) => {
      const [name, fault, round, penalty, recorded] = line.cells;
      quote(name, clip(item.who, 20), item.publicKey ? `${item.who}, key ${item.publicKey}` : item.who);
      quote(fault, item.reason, item.proof ?? item.reason);
      setText(round, `${whole(item.epoch)}/${whole(item.view)}`);
      setText(
        penalty,
        item.penalty === undefined ? "–" : `${whole(item.penalty)} (stake left: ${whole(item.stakeLeft)})`,
      );
      if (item.height === undefined) {
        setText(recorded, "proven, not on chain yet");
        return;
      }
      if (!recorded.hasChildNodes())
        recorded.append(blockLink(item.height, `block ${whole(item.height)}`), html("span"));
      setText(recorded.lastChild, `, ${ago(Math.max(0, now - item.timeMillis))}`);
    },
  );
}

export function showPeers(peers) {
  const section = byId("peers");
  setText(byId("peers-note"), peers.length === 0 ? "" : `${peers.length} connected`);
  each(
    table(section, peers),
    peers,
    (peer) => peer.id,
    () => row(["name", "wide", "wide", ...Array(4).fill("number")]),
    (line, peer) => {
      const [name, address, direction, height, received, sent, score] = line.cells;
      quote(name, peer.validator === undefined ? `…${peer.id.slice(-8)}` : clip(peer.validator, 20), peer.id);
      quote(address, clip(peer.address || "needs a token", 48), peer.address);
      setText(direction, peer.direction);
      setText(height, whole(peer.finalizedHeight));
      setText(received, bytes(peer.bytesIn));
      setText(sent, bytes(peer.bytesOut));
      setText(score, peer.penaltyScore);
      mark(score, "level", peer.penaltyScore === 0 ? "good" : "warn");
    },
  );
}
