// The lists of validators and peers, and what the node stores.

import { blockLink } from "./blocks.js";
import { byId, each, facts, html, mark, pair, row, setText, showMember } from "./dom.js";
import { bytes, clip, coarse, count, label, percent, short, time, whole } from "./format.js";
import { legend, Strip, tally } from "./participation.js";
import { connectionOf, summarizeUplink } from "./verdict.js";
import { keyed, patch } from "./patch.js";
import { quote } from "./text.js";

const strips = new WeakMap();
let viewsTitle = "";
let pointedAt = "";

byId("marks").append(...legend());

function table(section, items) {
  const element = section.querySelector("table");
  element.hidden = items.length === 0;
  const empty = section.querySelector(".empty");
  if (empty !== null) empty.hidden = items.length > 0;
  return element.tBodies[0];
}

function showViewsTitle(pointed = pointedAt) {
  pointedAt = pointed;
  setText(byId("views-title"), pointedAt || viewsTitle);
}

/** `set` is an answer of consensus.validators, and `self` this node's validator, if it has one. */
export function showValidators(set, { self, health, peers }) {
  const { validators, totalPower, quorumPower, others, views } = set;
  const staked = others.filter(({ stake }) => stake > 0).length;
  const outside = staked === 0 ? "" : ` · ${staked} with stake outside the set`;
  setText(
    byId("validators-note"),
    `${whole(validators.length)} in epoch ${whole(set.epoch)} · quorum ${whole(quorumPower)} of ${whole(totalPower)}${outside}`,
  );
  const seen = validators[0].participation.length;
  viewsTitle =
    seen === 0
      ? "No view has ended since this node started"
      : `Last ${count(seen, "view", "views")}, newest at the right`;
  showViewsTitle();
  each(
    table(byId("validators"), validators),
    validators,
    ({ publicKey }) => publicKey,
    validatorRow,
    (line, validator) => {
      const [name, power, connection, , missed, led, reputation] = line.cells;
      showMember(name, label(validator), clip(label(validator), 20), `${label(validator)}, key ${validator.publicKey}`);
      const status = validator.status ?? "active";
      mark(name, "tag", status === "active" ? "" : status);
      mark(line, "status", status);
      pair(power, whole(validator.power), ` (${percent(validator.power, totalPower)})`);
      const { text, level } = connectionOf(validator, self, health, peers);
      setText(connection, text);
      mark(connection, "level", level);
      strips.get(line).draw(validator.participation, views);
      const counts = tally(validator.participation);
      setText(missed, seen === 0 ? "–" : whole(counts.missing + counts.failed));
      mark(missed, "level", counts.missing + counts.failed > 0 ? "warn" : "good");
      setText(led, seen === 0 ? "–" : `${whole(counts.led)} of ${whole(counts.led + counts.failed)}`);
      setText(reputation, validator.reputation === undefined ? "–" : percent(validator.reputation, 10_000));
    },
  );
}

function validatorRow() {
  const line = row(["name", "number", "connection", "views", "number missed", "number wide", "number wide"]);
  strips.set(line, new Strip(showViewsTitle));
  line.cells[3].append(strips.get(line).element);
  return line;
}

export function showPeers({ peers, uplink }) {
  setText(byId("peers-note"), peers.length === 0 ? "" : `${peers.length} connected`);
  showUplink(uplink);
  each(
    table(byId("peers"), peers),
    peers,
    (peer) => peer.id,
    () => row(["name", "wide", "wide", ...Array(3).fill("number"), ...Array(3).fill("number wide")]),
    (line, peer) => {
      const [name, address, direction, height, roundTrip, queued, received, sent, score] = line.cells;
      const shown = peer.validator ?? `…${peer.id.slice(-8)}`;
      showMember(name, shown, clip(shown, 20), peer.id);
      quote(address, clip(peer.address.replace(`/p2p/${peer.id}`, "") || "needs a token", 40), peer.address);
      setText(direction, peer.direction);
      // A peer's height is 0 until it has reported one.
      patch(height, peer.finalizedHeight === 0 ? "–" : blockLink(peer.finalizedHeight));
      setText(roundTrip, peer.roundTripMicros === undefined ? "–" : `${short(peer.roundTripMicros / 1000)} ms`);
      setText(queued, bytes(peer.queuedBytes));
      setText(received, bytes(peer.bytesIn));
      setText(sent, bytes(peer.bytesOut));
      setText(score, peer.penaltyScore);
      mark(score, "level", peer.penaltyScore === 0 ? "good" : "warn");
    },
  );
}

function showUplink(uplink) {
  const [words, track] = byId("uplink").children;
  const { text, share, level } = summarizeUplink(uplink);
  setText(words, text);
  mark(byId("uplink"), "level", level);
  track.hidden = share === undefined;
  track.style.setProperty("--share", share ?? 0);
}

/** Shows the answers to chain.storage and consensus.health. */
export function showStorage({ databaseBytes, oldestHeight, newestHeight, snapshots, offeredHeight }, { diskSpace }) {
  const forecast =
    diskSpace?.fullInMillis === undefined ? "" : `; full in ${coarse(diskSpace.fullInMillis)} at the present rate`;
  const copies = snapshots.map(({ height, createdMillis }) =>
    keyed(height, html("li", {}, blockLink(height, `block ${whole(height)}`), `, taken ${time(createdMillis)}`)),
  );
  patch(
    byId("stored"),
    facts({
      Blocks:
        oldestHeight > 1
          ? html("span", {}, blockLink(oldestHeight), " to ", blockLink(newestHeight), "; earlier ones are pruned")
          : "all since genesis",
      Database: databaseBytes === undefined ? undefined : bytes(databaseBytes),
      Disk:
        diskSpace &&
        `${bytes(diskSpace.freeBytes)} free, of which ${bytes(diskSpace.reserveBytes)} are kept in reserve${forecast}`,
      Snapshots: copies.length === 0 ? "none yet" : html("ul", {}, ...copies.reverse()),
      Offered:
        offeredHeight === undefined
          ? undefined
          : html("span", {}, "the state of block ", blockLink(offeredHeight), ", to peers that sync from a snapshot"),
    }),
  );
}
