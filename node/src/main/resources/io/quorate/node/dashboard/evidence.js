// Slashings: their summary on the node's page, and the page that explains each with the votes that prove it.

import { blockLink, transactionLink } from "./blocks.js";
import { byId, code, facts, html, mark, memberLinks, note, section, setText, showLines } from "./dom.js";
import { clip, instant, label, whole } from "./format.js";
import { addBuiltPages } from "./pages.js";
import { accused, recentFaults } from "./verdict.js";

/** The node reads a block for each penalty that it explains. */
const PAGE = 5;
const MAX_LINES = 3;
const VOTES = {
  notarize: "Vote to notarize a block",
  finalize: "Vote to finalize a block",
  nullify: "Vote to give up the view (nullify)",
};

let latest = "";

/** Shows an answer of consensus.evidence at the top of the node's page. */
export function showSlashings(faults, now) {
  const { pending, penalties, penaltyCount } = faults;
  latest = JSON.stringify([penaltyCount, pending.map(({ proof }) => proof)]);
  const lines = recentFaults(faults, now);
  showLines(byId("slashed"), lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), "There are more."] : lines);
  setText(byId("slashings"), whole(penaltyCount));
  mark(byId("slashings"), "level", lines.length > 0 ? "bad" : "good");
  const last = penalties.length === 0 ? "none on this chain" : `latest: ${clip(accused(penalties[0]), 20)}`;
  setText(byId("slashings-note"), pending.length > 0 ? `${whole(pending.length)} pending` : last);
}

function route() {
  const found = /^#evidence(?:\?skip=(\d{1,9}))?$/.exec(location.hash);
  return found === null
    ? undefined
    : { page: "evidence", link: "to-evidence", title: "Evidence", skip: Number(found[1] ?? 0) };
}

/** Adds the page. Returns a function that refreshes it. */
export function addEvidencePage(connection, onError) {
  let known = { key: "", faults: undefined };
  const build = async ({ skip }) => {
    const key = `${skip} ${latest}`;
    if (key !== known.key) {
      known = { key, faults: await connection.call("consensus.evidence", { offset: skip, limit: PAGE, proofs: true }) };
    }
    return { sections: sectionsOf(known.faults, skip), complete: false };
  };
  return addBuiltPages(route, build, onError);
}

function sectionsOf({ pending, penalties, penaltyCount }, skip) {
  if (pending.length + penaltyCount === 0) {
    return [
      section(
        "Evidence",
        note("This node's chain records no slashing, and this node holds no evidence of misbehaviour."),
      ),
    ];
  }
  const page = (offset, text) => html("a", { href: `#evidence?skip=${offset}` }, text);
  const end = note(
    "This page trusts its node, and checks no signature. ",
    code("quorate forensics"),
    " checks the evidence against the genesis. ",
    skip > 0 ? page(Math.max(0, skip - PAGE), "Newer slashings") : "",
    " ",
    skip + penalties.length < penaltyCount ? page(skip + PAGE, "Older slashings") : "",
  );
  return [...(skip === 0 ? pending : []).map(faultSection), ...penalties.map(faultSection), end];
}

function faultSection(fault) {
  const { reason, epoch, view, height, timeMillis, txId, penalty, stakeLeft, publicKey, votes } = fault;
  const isRecorded = height !== undefined;
  const part = section(
    isRecorded ? `${accused(fault)} was slashed for ${reason}` : `${reason} by ${accused(fault)} is proven`,
    html("p", {}, explanation(fault)),
    html("ul", { class: "cards" }, ...(votes ?? []).map((vote) => voteCard(fault, vote))),
    facts({
      Validator: html("span", {}, ...memberLinks(fault.validators?.map(label) ?? [accused(fault)])),
      Fault: `in epoch ${whole(epoch)}, view ${whole(view)}`,
      Penalty: isRecorded ? `${whole(penalty)} of its stake, which leaves ${whole(stakeLeft)}` : undefined,
      Recorded: isRecorded
        ? html(
            "span",
            {},
            "in ",
            blockLink(height, `block ${whole(height)}`),
            " by transaction ",
            transactionLink(txId),
            `, at ${instant(timeMillis)}`,
          )
        : "not on the chain yet",
      Key: publicKey && code(publicKey),
    }),
  );
  part.className = "fault";
  return part;
}

function explanation({ votes, proof }) {
  if (votes === undefined)
    return "This node does not have the block with the evidence. An archive node shows the votes.";
  if (votes.length === 1) return `As leader, it signed this vote for an invalid proposal: ${proof}.`;
  const [first, second] = votes;
  const who = first.signature === undefined ? "Each of them signed the certificates of both" : "It signed both";
  const rule =
    first.kind !== second.kind
      ? "never votes both to finalize a view and to give it up"
      : `votes to ${first.kind} only one proposal in a view`;
  return `${who} of these votes. An honest validator ${rule}.`;
}

function voteCard({ epoch, view }, { kind, blockId, parentView, signature }) {
  return html(
    "li",
    {},
    html("h3", {}, VOTES[kind]),
    facts({
      View: `${whole(view)} of epoch ${whole(epoch)}`,
      Block: blockId && html("a", { href: `#find/${blockId}` }, code(blockId)),
      "Parent view": parentView === undefined ? undefined : whole(parentView),
      // A post-quantum signature has thousands of digits.
      Signature: signature && code(clip(signature, 128)),
    }),
  );
}
