// The members, their proposals, and the upgrade that they have approved.

import { byId, each, html, mark, memberLinks, row, setText, showLines, showMember } from "./dom.js";
import { clip, count, time, whole } from "./format.js";
import { pendingChanges } from "./verdict.js";
import { patch } from "./patch.js";
import { quote } from "./text.js";

const MAX_ACTION_LENGTH = 160;
const MAX_ACTIONS = 6;

const names = (voters) => (voters.length === 0 ? ["nobody"] : memberLinks(voters.map(({ member }) => member)));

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

export function showProposals({ proposals, total }) {
  const section = byId("proposals");
  setText(byId("proposals-note"), total > proposals.length ? `${proposals.length} of ${whole(total)}` : "");
  section.querySelector(".empty").hidden = proposals.length > 0;
  each(section.querySelector("ul"), proposals, (proposal) => proposal.id, card, fillCard);
}

/** The open proposals that lack the approval of this node's member. */
export function showWaitingProposals(proposals, member) {
  const waiting = proposals.filter(
    ({ status, approvals }) => status === "open" && approvals?.missing.some((voter) => voter.member === member),
  );
  byId("waiting-proposals").hidden = waiting.length === 0;
  setText(
    byId("waiting-proposals-title"),
    `${count(waiting.length, "proposal waits", "proposals wait")} for ${member}`,
  );
  each(byId("waiting-proposals").querySelector("ul"), waiting, (proposal) => proposal.id, card, fillCard);
}

function card() {
  return html(
    "li",
    {},
    html("h3"),
    html("p", { class: "status" }),
    html("ul", { class: "actions" }),
    html("p", { class: "quiet more" }),
    html("p", { class: "quiet rules" }),
  );
}

function fillCard(item, { id, status, actions, approvals, expiryMillis, failure }) {
  const [title, state, list, more, rules] = item.children;
  quote(title, clip(id, 13), id);
  setText(state, status);
  mark(item, "status", status);
  const shown = actions.slice(0, MAX_ACTIONS).map((text, index) => ({ text, index }));
  each(
    list,
    shown,
    ({ index }) => index,
    () => html("li"),
    (line, { text }) => quote(line, clip(text, MAX_ACTION_LENGTH), text),
  );
  setText(
    more,
    actions.length > shown.length ? `and ${count(actions.length - shown.length, "more action", "more actions")}` : "",
  );
  if (approvals === undefined) {
    quote(rules, failure ?? "");
    return;
  }
  patch(
    rules,
    `power ${whole(approvals.power)}, quorum ${whole(approvals.quorumPower)} · approved: `,
    ...names(approvals.given),
    " · missing: ",
    ...names(approvals.missing),
    ` · expires ${time(expiryMillis)}`,
  );
}

export function showHaltHeight({ haltHeight }) {
  byId("halt").hidden = haltHeight === undefined;
  setText(byId("halt"), `This node stops after block ${whole(haltHeight)} (--halt-height).`);
}

export function showUpgrade({ upgrade }) {
  byId("upgrade").hidden = upgrade === undefined;
  if (upgrade === undefined) return;
  const { name, timeMillis, protocolVersion, modules, ready, lacks } = upgrade;
  quote(byId("upgrade-title"), `Upgrade ${clip(name, 64)} is scheduled`);
  const versions = [
    `protocol version ${protocolVersion}`,
    ...modules.map((module) => `${module.name} version ${module.version}`),
  ].join(", ");
  quote(byId("upgrade-plan"), `With the first epoch after ${time(timeMillis)}, once a quorum is ready: ${versions}.`);
  patch(
    byId("upgrade-ready"),
    "Ready: ",
    ...names(ready.given),
    ` (power ${whole(ready.power)}, quorum ${whole(ready.quorumPower)}). Not ready: `,
    ...names(ready.missing),
    ".",
  );
  quote(byId("upgrade-lacks"), lacks === undefined ? "" : `This node is not ready: ${lacks}`);
}

export function showPending(parameters, set, now) {
  showLines(byId("pending"), pendingChanges(parameters, set, now));
}
