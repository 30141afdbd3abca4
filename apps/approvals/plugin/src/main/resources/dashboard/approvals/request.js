// One attempt: what is asked, who has voted, and who is missing. Its texts come from other members.
// The status and its reason are the node's. The page counts no votes, so it cannot disagree with a gate.

import { byId, copyButton, each, html, link, mark, memberLink, setText } from "../dom.js";
import { deadline, time, whole, words } from "../format.js";
import { keyed, patch } from "../patch.js";
import { inline, quote, valueBox } from "../text.js";

export const LIST = "#requests";

const TONES = { WAITING: "open", APPROVED: "good", IN_EFFECT: "good", REJECTED: "bad", APPROVE: "good", REJECT: "bad" };
const VOID = {
  REPLACED: "This person has since signed with another key.",
  STOLEN: "This vote does not count, because its key was reported as stolen.",
};

/** The address of an attempt, which also identifies it. */
export function addressOf({ policy, amendment, name, attempt }) {
  return `${LIST}/${policy}/${amendment ? "amendment" : "request"}/${encodeURIComponent(name).replaceAll("%2F", "/")}?attempt=${attempt}`;
}

export const titleOf = ({ amendment, name }) => `${amendment ? "Amendment" : "Request"} ${name}`;

/** The name of a policy begins with that of the member which has published it. */
export function policyName(policy) {
  const [member] = policy.split("/");
  return html("span", {}, memberLink(member), policy.slice(member.length));
}

export function showStatus(element, { status }) {
  setText(element, status);
  mark(element, "tone", TONES[status] ?? "plain");
}

/** Shows a result of approvals.get. `last` is the summary of the name's last attempt. */
export function showRequest({ attempt, earlier, lastRejection, asOf: { timeMillis: now } }, last) {
  const { summary } = attempt;
  byId("later").hidden = last.attempt <= summary.attempt;
  byId("later").querySelector("a").href = addressOf(last);
  setText(byId("receipt-version"), whole(attempt.versionNumber));
  quote(byId("request-name"), titleOf(summary), "");
  showStatus(byId("request-status"), summary);
  setText(byId("request-reason"), summary.reason);
  patch(byId("request-policy"), policyName(summary.policy), `, version ${whole(attempt.versionNumber)}`);
  setText(
    byId("request-opened"),
    `${time(summary.openedMillis)} by ${summary.signer}, as attempt ${whole(summary.attempt)}`,
  );
  setText(byId("request-deadline"), deadline(summary.deadlineMillis, now));
  setText(
    byId("request-validity"),
    attempt.validUntilMillis === undefined ? "without an end" : deadline(attempt.validUntilMillis, now),
  );
  byId("request-text").hidden = attempt.description === "" && attempt.link === undefined;
  setText(byId("request-author"), `Written by ${summary.signer}`);
  patch(byId("request-description"), attempt.description && valueBox(attempt.description, "the description"));
  showLink(byId("request-link"), attempt.link ?? "");
  showSubjects(attempt.subjects);
  showChanges(attempt.nextVersion);
  showVotes(attempt);
  showEarlier(earlier, lastRejection);
}

/** Shows the address as the browser resolves it, so that it cannot pass for that of another host. */
function showLink(element, text) {
  if (element.dataset.shown === text) return;
  element.dataset.shown = text;
  const url = webAddress(text);
  if (url !== undefined) {
    const anchor = html("a", { href: url.href, target: "_blank", rel: "noopener noreferrer" }, url.href);
    element.replaceChildren(anchor, " ", html("span", { class: "quiet" }, `(opens ${url.host})`));
  } else {
    element.replaceChildren(
      ...(text === "" ? [] : [html("bdi", {}, text), " ", html("span", { class: "quiet" }, "(not a safe link)")]),
    );
  }
}

/** A user name in an address is refused, because it is the usual way to disguise the host. */
function webAddress(text) {
  try {
    const url = new URL(text);
    return ["http:", "https:"].includes(url.protocol) && url.username === "" && url.password === "" ? url : undefined;
  } catch {
    return undefined;
  }
}

function showSubjects(subjects) {
  byId("subjects").hidden = subjects.length === 0;
  const make = () => {
    const digest = html("code");
    return html(
      "li",
      {},
      html("p", { class: "foreign" }),
      html("div", { class: "copyable" }, digest, copyButton(digest, "the digest")),
    );
  };
  each(
    byId("subject-list"),
    subjects,
    (subject) => subject.name,
    make,
    (item, { name, sha256 }) => {
      quote(item.firstElementChild, name, "");
      setText(item.querySelector("code"), sha256);
    },
  );
}

function showChanges(next) {
  byId("changes").hidden = next === undefined;
  if (next === undefined) return;
  setText(byId("changes-note"), `what ends (-) and begins (+) with version ${whole(next.number)}`);
  setText(byId("next-pin"), next.pin);
  showLines(
    byId("changes").querySelector("ul"),
    "li",
    "foreign",
    next.changes.length === 0 ? ["No rule or key changes."] : next.changes,
  );
  showLines(
    byId("warnings"),
    "p",
    "foreign warning",
    next.warnings.map((warning) => `Warning: ${warning}.`),
  );
}

function showLines(parent, tag, classes, lines) {
  each(
    parent,
    lines,
    (line) => line,
    (line) => html(tag, { class: classes }, line),
    () => {},
  );
}

function showVotes({ votes, voters, summary: { missing, status } }) {
  const silent = missing.filter((name) => !votes.some((vote) => vote.signer === name && vote.standing === "STANDS"));
  const lines = [...votes, ...silent.map((signer) => ({ signer }))];
  each(
    byId("ballots").querySelector("ul"),
    lines,
    ({ key, signer }) => `${key} ${signer}`,
    ballotLine,
    (item, line) => {
      const { signer, key, host, choice, timeMillis, comment, standing, newKey } = line;
      const [voter, vote, when, remark, means, note] = item.children;
      const member = voters.find((one) => (key === undefined ? one.name === signer : one.key === key))?.member;
      patch(voter, inline(signer), member === undefined ? "" : html("small", {}, " member ", memberLink(member)));
      setText(vote, words(choice ?? ""));
      // An amendment that is in effect keeps the votes that installed it.
      const kept = status === "IN_EFFECT" && standing === "STOLEN";
      mark(vote, "tone", standing in VOID && !kept ? "void" : (TONES[choice] ?? "plain"));
      setText(when, choice === undefined ? "missing" : time(timeMillis));
      setText(means, host === undefined ? "" : `Signed with a passkey that relies on ${host}.`);
      mark(when, "tone", choice === undefined ? "open" : "plain");
      remark.hidden = comment === undefined;
      quote(remark, comment ?? "", "");
      const fate = kept ? "The key of this vote was reported as stolen." : (VOID[standing] ?? "");
      const origin = newKey
        ? `Signed by the new key ${key}, which this amendment adds. Confirm with ${signer} that it is theirs.`
        : "";
      setText(note, `${fate} ${origin}`.trim());
    },
  );
}

function ballotLine() {
  return html(
    "li",
    {},
    html("p", { class: "name" }),
    html("p", { class: "vote" }),
    html("p", { class: "when" }),
    html("blockquote", { class: "foreign" }),
    html("p", { class: "more quiet" }),
    html("p", { class: "more warning" }),
  );
}

function showEarlier(earlier, rejection) {
  byId("earlier").hidden = earlier.length === 0 && rejection === undefined;
  const items = earlier.map(({ summary, objections }) => {
    const status = html("span");
    showStatus(status, summary);
    const item = html(
      "li",
      {},
      html("p", {}, link(addressOf(summary), `Attempt ${whole(summary.attempt)}`), " ", status),
      html("p", { class: "foreign quiet" }, summary.reason),
      ...objections.flatMap(({ signer, choice, comment }) => commented(`${signer}: ${words(choice)}`, comment)),
    );
    return keyed(addressOf(summary), item);
  });
  // Its attempt may be pruned, so there is no link.
  if (rejection !== undefined) {
    const text = `Attempt ${whole(rejection.attempt)} had a rejection by ${rejection.signer}.`;
    items.push(html("li", { class: "warning" }, ...commented(text, rejection.comment)));
  }
  patch(byId("earlier").querySelector("ul"), ...items);
}

/** A comment stands apart, so that it cannot pass for the page's own words. */
const commented = (text, comment) => [
  html("p", { class: "foreign" }, text),
  comment ? html("blockquote", { class: "foreign" }, inline(comment)) : "",
];
