// The members, their proposals, and the upgrade that they have approved.

import { blockLink } from "./blocks.js";
import { byId, each, mark, memberLinks, row, setText, showLines, showMember } from "./dom.js";
import { linked } from "./findings.js";
import { clip, count, time, whole } from "./format.js";
import { patch } from "./patch.js";
import { proposalCard, proposalLink, review, voterLinks } from "./proposal.js";
import { inline, quote } from "./text.js";
import { takesEffect } from "./verdict.js";

const STALE = { consistency: "stale" };
const SHOWN_PROPOSALS = 12;
const MAX_PAGE = 50;

export function showMembers({ members }) {
  const active = members.filter((member) => member.status === "active").length;
  setText(
    byId("members-note"),
    `${whole(active)} active${active === members.length ? "" : `, ${whole(members.length - active)} former`}`,
  );
  each(
    byId("members").querySelector("tbody"),
    members,
    (member) => member.name,
    () => row(["name", "", "number", "wide"]),
    (line, member) => {
      const [name, validator, stake, owner] = line.cells;
      showMember(name, member.name, clip(member.name, 20));
      mark(name, "tag", member.status === "active" ? "" : member.status);
      mark(line, "status", member.status);
      setText(validator, member.validator ?? "none");
      setText(stake, whole(member.stake));
      quote(owner, clip(member.owner, 17), member.owner);
    },
  );
}

/** The proposals from the start of the node's list, which has the open ones first, for as long as they are wanted. */
export async function firstProposals(connection, isWanted) {
  const found = [];
  for (let offset = 0; found.length === offset; offset += MAX_PAGE) {
    const { proposals } = await connection.call("proposal.list", { offset, limit: MAX_PAGE, ...STALE });
    found.push(...proposals.filter(isWanted));
  }
  return found;
}

/** Sets up the lists of proposals. Returns a function that refreshes them. */
export function addProposals(connection, onError) {
  let offset = 0;
  let refreshes = 0;
  let contents = new Map(); // of the proposals that are shown, by id, since a content never changes
  // The list has only summaries, which are not enough to decide on.
  const contentOf = async (id) => contents.get(id) ?? connection.call("proposal.get", { id, ...STALE });
  const refresh = async () => {
    const turn = ++refreshes;
    const [{ proposals, total }, open, { member }, { members }] = await Promise.all([
      connection.call("proposal.list", { offset, limit: SHOWN_PROPOSALS, ...STALE }),
      firstProposals(connection, ({ status }) => status === "open"),
      connection.call("system.identity"),
      connection.call("member.list", STALE),
    ]);
    const waiting = open.filter(({ approvals }) => approvals.missing.some((voter) => voter.member === member));
    const read = new Map();
    const reviews = new Map();
    for (const proposal of [...proposals, ...waiting]) {
      const { id } = proposal;
      if (read.has(id)) continue;
      read.set(id, await contentOf(id));
      reviews.set(id, await review(connection, proposal, read.get(id).content));
    }
    if (turn !== refreshes) return;
    contents = read;
    if (offset > 0 && offset >= total) return move(-offset);
    const cards = (some) =>
      some.map((proposal) => proposalCard(proposal, read.get(proposal.id).lines, reviews.get(proposal.id), members));
    showProposals(cards(proposals), offset, total);
    showWaitingProposals(cards(waiting), member);
  };
  const move = (by) => {
    offset = Math.max(0, offset + by);
    refresh().catch(onError);
  };
  byId("earlier-proposals").addEventListener("click", () => move(-SHOWN_PROPOSALS));
  byId("further-proposals").addEventListener("click", () => move(SHOWN_PROPOSALS));
  return refresh;
}

function showProposals(cards, offset, total) {
  const section = byId("proposals");
  const isAll = cards.length === total;
  const end = offset + cards.length;
  setText(byId("proposals-note"), isAll ? "" : `${whole(offset + 1)} to ${whole(end)} of ${whole(total)}`);
  section.querySelector(".empty").hidden = total > 0;
  section.querySelector(".pager").hidden = isAll;
  byId("earlier-proposals").disabled = offset === 0;
  byId("further-proposals").disabled = end >= total;
  patch(section.querySelector("ul"), ...cards);
}

/** The open proposals that lack the approval of this node's member. */
function showWaitingProposals(cards, member) {
  byId("waiting-proposals").hidden = cards.length === 0;
  if (cards.length > 0) {
    const title = `${count(cards.length, "proposal waits", "proposals wait")} for `;
    patch(byId("waiting-proposals-title"), title, ...memberLinks([member]));
  }
  patch(byId("waiting-proposals").querySelector("ul"), ...cards);
}

export function showHaltHeight({ haltHeight }) {
  byId("halt").hidden = haltHeight === undefined;
  if (haltHeight === undefined) return;
  patch(byId("halt"), "This node stops after block ", blockLink(haltHeight), " (--halt-height).");
}

export function showUpgrade({ upgrade }) {
  byId("upgrade").hidden = upgrade === undefined;
  if (upgrade === undefined) return;
  const { name, proposal, timeMillis, protocolVersion, modules, ready, lacks } = upgrade;
  quote(byId("upgrade-title"), `Upgrade ${clip(name, 64)} is scheduled`);
  const versions = [
    `protocol version ${protocolVersion}`,
    ...modules.map((module) => `${module.name} version ${module.version}`),
  ].join(", ");
  patch(
    byId("upgrade-plan"),
    inline(`With the first epoch after ${time(timeMillis)}, once a quorum is ready: ${versions}. Proposal `),
    proposalLink(proposal),
  );
  patch(
    byId("upgrade-ready"),
    "Ready: ",
    ...voterLinks(ready.given),
    ` (power ${whole(ready.power)}, quorum ${whole(ready.quorumPower)}). Not ready: `,
    ...voterLinks(ready.missing),
    ".",
  );
  quote(byId("upgrade-lacks"), lacks === undefined ? "" : `This node is not ready: ${lacks}`);
}

/** A pending change in an answer of consensus.validators, as a sentence. */
export function pendingLine({ epoch, member, text }, set, now) {
  return [`${takesEffect(epoch, set, now)}: `, ...linked(text, [member]), "."];
}

export function showPending(set, now) {
  showLines(
    byId("pending"),
    set.pending.map((change) => pendingLine(change, set, now)),
  );
}
