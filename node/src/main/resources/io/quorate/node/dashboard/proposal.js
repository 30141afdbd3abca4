// One proposal: its card, and its page.

import { code, html, link, memberLinks, note, section } from "./dom.js";
import { linked } from "./findings.js";
import { time, whole } from "./format.js";
import { addBuiltPages } from "./pages.js";
import { keyed } from "./patch.js";
import { inline } from "./text.js";

const STALE = { consistency: "stale" };

export const proposalLink = (id) => link(`#proposal/${id}`, code(id));

const orNobody = (names) => (names.length === 0 ? ["nobody"] : memberLinks(names));
export const voterLinks = (voters) => orNobody(voters.map(({ member }) => member));

/** What an open proposal with this content would change in the settings of modules, and why nobody should approve it. */
export async function review(connection, { status }, content) {
  if (status !== "open") return { changes: [], objections: [] };
  const { objections, changes = [] } = await connection.call("proposal.check", { content, ...STALE });
  const { failure, conflicts } = objections;
  return { changes, objections: failure === undefined ? conflicts : [failure] };
}

/** In the words of `quorate proposal show`. Only an open proposal has a tally. */
function standing({ approvers, approvals, expiryMillis }) {
  if (approvals === undefined) return ["approved: ", ...orNobody(approvers)];
  const { given, missing, power, quorumPower } = approvals;
  const uncounted = approvers.filter((name) => !given.some(({ member }) => member === name));
  return [
    `power ${whole(power)}, quorum ${whole(quorumPower)}`,
    power >= quorumPower ? ": the next approval executes it, also a repeated one" : "",
    " · approved: ",
    ...voterLinks(given),
    uncounted.length === 0 ? "" : " · not counted (no voting power, or a replaced owner key): ",
    ...memberLinks(uncounted),
    " · missing: ",
    ...voterLinks(missing),
    ` · expires ${time(expiryMillis)}`,
  ];
}

/** `lines` say what it does, and may mention the names of `members`. */
export function proposalCard(proposal, lines, { changes, objections }, members) {
  const { id, status, failure } = proposal;
  const names = members.map(({ name }) => name);
  return keyed(
    id,
    html(
      "li",
      { class: "proposal", "data-status": status },
      html("h3", {}, proposalLink(id)),
      html("p", { class: "status" }, status),
      html("ul", { class: "actions" }, ...lines.map((line) => html("li", {}, ...linked(line, names)))),
      ...changes.map((text) => html("p", { class: "objection" }, html("b", {}, "Change: "), inline(text))),
      failure === undefined ? "" : html("p", { class: "caution objection" }, "Reason: ", inline(failure)),
      html("p", { class: "quiet rules" }, ...standing(proposal)),
      ...objections.map((text) => html("p", { class: "caution objection" }, inline(`Do not approve: ${text}.`))),
    ),
  );
}

function route() {
  const id = /^#proposal\/([0-9a-fA-F]{64})$/.exec(location.hash)?.[1];
  return id && { page: "proposal", link: "to-node", title: `Proposal ${id.slice(0, 8)}`, id };
}

/** Adds the page. Returns a function that refreshes it. */
export function addProposalPage(connection, onError) {
  const build = async ({ title, id }) => {
    const { missing, proposal, content, lines } = await connection.find("proposal.get", { id, ...STALE });
    if (missing) return { sections: [section(title, note(`The node answers: ${missing}.`))] };
    const [reviewed, { members }] = await Promise.all([
      review(connection, proposal, content),
      connection.call("member.list", STALE),
    ]);
    const card = proposalCard(proposal, lines, reviewed, members);
    return { sections: [section(title, html("ul", { class: "cards single" }, card))] };
  };
  return addBuiltPages(route, build, onError);
}
