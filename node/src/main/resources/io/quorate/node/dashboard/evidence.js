// Slashings: their summary on the node's page, and the page that explains each with the votes that prove it.

import { blockLink, transactionLink } from "./blocks.js";
import { byId, code, facts, html, link, mark, memberLinks, note, section, setText, showLines } from "./dom.js";
import { clip, instant, label, misbehaviour, whole } from "./format.js";
import { addBuiltPages } from "./pages.js";
import { keyed } from "./patch.js";
import { valueBox } from "./text.js";
import { accused, recentFaults } from "./verdict.js";

/** The node reads a block for each penalty that it explains. */
const PAGE = 5;
const MAX_LINES = 3;
const VOTES = {
  notarize: "Vote to notarize a block",
  finalize: "Vote to finalize a block",
  nullify: "Vote to give up the view (nullify)",
};

/** The pending evidence in an answer of consensus.evidence, without what the node still holds for a moment after its penalty. */
export function unpunished({ pending, penalties }) {
  const isPunished = ({ reason, epoch }, { name }) =>
    penalties.some((one) => one.reason === reason && one.epoch === epoch && one.name === name);
  return pending.filter((fault) => !fault.validators.every((validator) => isPunished(fault, validator)));
}

/** Shows an answer of consensus.evidence at the top of the node's page. */
export function showSlashings(faults, now) {
  const { penalties, penaltyCount } = faults;
  const pending = unpunished(faults);
  const lines = recentFaults({ pending, penalties }, now);
  showLines(byId("slashed"), lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), "There are more."] : lines);
  setText(byId("slashings"), whole(penaltyCount));
  mark(byId("slashings"), "level", lines.length > 0 ? "bad" : "good");
  const last = penalties.length === 0 ? "none on this chain" : `latest: ${clip(accused(penalties[0]), 20)}`;
  setText(byId("slashings-note"), pending.length > 0 ? `${whole(pending.length)} pending` : last);
}

/** `to` is the newest slashing of a page. They are counted from the oldest, so that a new one moves no others. */
function route() {
  const found = /^#evidence(?:\?to=([1-9]\d{0,8}))?$/.exec(location.hash);
  return found === null
    ? undefined
    : { page: "evidence", link: "to-evidence", title: "Evidence", to: found[1] && Number(found[1]) };
}

/** Adds the page. Returns a function that refreshes it. */
export function addEvidencePage(connection, onError) {
  const ask = (params) => connection.call("consensus.evidence", params);
  const build = async ({ to }) => {
    const offset = to === undefined ? 0 : Math.max(0, (await ask({ limit: 0 })).penaltyCount - to);
    return { sections: sectionsOf(await ask({ offset, limit: PAGE, proofs: true }), offset), complete: false };
  };
  return addBuiltPages(route, build, onError);
}

function sectionsOf(faults, offset) {
  const { penalties, penaltyCount } = faults;
  const shown = [...(offset === 0 ? unpunished(faults) : []), ...penalties];
  if (shown.length === 0) {
    return [
      section(
        "Evidence",
        note("This node's chain records no slashing, and this node holds no evidence of misbehaviour."),
      ),
    ];
  }
  const pagerAt = (place) => (penaltyCount > PAGE ? [keyed(place, pager(penaltyCount - offset, penaltyCount))] : []);
  return [
    ...pagerAt("top"),
    ...shown.map(faultSection),
    ...pagerAt("bottom"),
    note(
      "This page trusts its node, and checks no signature. ",
      code("quorate forensics"),
      " checks the evidence against the genesis.",
    ),
  ];
}

function pager(to, count) {
  return html(
    "div",
    { class: "pager" },
    note(`Slashings ${whole(Math.max(1, to - PAGE + 1))} to ${whole(to)} of ${whole(count)}, newest first`),
    to < count ? link(to + PAGE < count ? `#evidence?to=${to + PAGE}` : "#evidence", "Newer") : "",
    to > PAGE ? link(`#evidence?to=${to - PAGE}`, "Older") : "",
  );
}

function faultSection(fault) {
  const { reason, epoch, view, height, penalty, stakeLeft, publicKey, votes } = fault;
  const isRecorded = height !== undefined;
  const names = memberLinks(fault.validators?.map(label) ?? [accused(fault)]);
  const title = isRecorded
    ? [...names, ` was slashed for ${misbehaviour(reason)}`]
    : ["Pending evidence against ", ...names, ` proves ${misbehaviour(reason)}`];
  const part = section(
    html("span", {}, ...title),
    html("p", {}, explanation(fault)),
    html("ul", { class: "cards" }, ...(votes ?? []).map(voteCard)),
    facts({
      Fault: `in epoch ${whole(epoch)}, view ${whole(view)}`,
      Penalty: isRecorded
        ? `${whole(penalty)} of its stake of ${whole(penalty + stakeLeft)}, which leaves ${whole(stakeLeft)}`
        : "none so far, because the evidence is not on the chain yet",
      Recorded: isRecorded ? record(fault) : undefined,
      "Consensus key": publicKey && valueBox(publicKey, "the consensus key"),
    }),
  );
  part.className = "fault";
  // A validator is punished once for each kind of fault in an epoch.
  return keyed(`${accused(fault)} ${reason} ${epoch}`, part);
}

function record({ height, txId, timeMillis, votes }) {
  const block = `block ${whole(height)}`;
  const [where, how] = votes === undefined ? [block, code(txId)] : [blockLink(height, block), transactionLink(txId)];
  return html("span", {}, "in ", where, " by transaction ", how, `, at ${instant(timeMillis)}`);
}

function explanation({ votes, proof, validators = [] }) {
  if (votes === undefined)
    return "This node does not have the block with the evidence. An archive node shows the votes.";
  const [first, second] = votes;
  if (second === undefined)
    return `It proposed a block and voted for it, although ${proof.replace(`block ${first.blockId}`, "that block")}.`;
  const who = validators.length > 1 ? "Each of them" : "It";
  const others = first.signature === undefined ? ", and each has the certificate of a quorum" : "";
  const rule =
    first.kind !== second.kind
      ? "never votes both to finalize a view and to give it up"
      : `votes to ${first.kind} only one proposal in a view`;
  return `${who} signed both of these votes in one view${others}. An honest validator ${rule}.`;
}

function voteCard({ kind, blockId, height, parentView, signature }) {
  const fate =
    height === undefined
      ? note("This node has no final block with this id.")
      : note("It became final as ", blockLink(height, `block ${whole(height)}`), ".");
  return html(
    "li",
    {},
    html("h3", {}, VOTES[kind]),
    facts({
      Block: blockId && html("div", {}, code(blockId), fate),
      "Parent view": parentView === undefined ? undefined : whole(parentView),
      Signature: signature && valueBox(signature, "the signature"),
    }),
  );
}
