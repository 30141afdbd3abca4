// Describes one decision: its rule, its tally and its votes.

import { blockLink, transactionLink } from "../blocks.js";
import { html, link, memberLink, note, section, table, tableRow, wrapping } from "../dom.js";
import { count, instant, whole, words } from "../format.js";
import { keyed } from "../patch.js";
import { inline, valueBox } from "../text.js";

export const VOTES = 50;
const UNFOLDED_VALUES = 5;
const SHORT_LENGTH = 40;

const FAILURES = {
  NO_CONSENSUS: "No value could reach the quorum any more.",
  EXPIRED: "The deadline passed before there was a result.",
};

export const addressOf = (topic) => `#decisions?${new URLSearchParams({ topic })}`;

const isShort = (text) => text.length <= SHORT_LENGTH && !text.includes("\n");
const shown = (value) => (isShort(value) ? inline(value) : valueBox(value, "the value"));
const line = (...parts) => html("p", { class: "quiet rules" }, ...parts);

const instanceLink = (id) => (id.includes("/") ? memberLink(id.split("/")[0], id) : inline(id));
/** The search leads from a key to its member. */
const keyLink = (key) => link(`#find/${key}`, html("code", { title: key }, key.slice(0, 8)));
const separated = (lists) => lists.flatMap((parts, index) => [index === 0 ? "" : ", ", ...parts]);

export function card(decision) {
  const { topic, status, result, rules, opener, openerMember, openedHeight, openedTxId, closedHeight } = decision;
  const named = result !== undefined && isShort(result);
  const item = html(
    "li",
    { "data-status": status },
    html("h3", {}, link(addressOf(topic), inline(topic))),
    html("p", { class: "status" }, words(status), ...(named ? [": ", inline(result)] : [])),
    result === undefined || named ? "" : html("div", { class: "rules" }, "The result is:", shown(result)),
    ...tally(decision),
    line(`${turnout(decision)}. ${FAILURES[status] ?? ""}`),
    line("Electorate: ", ...electorate(decision)),
    line(`Quorum by ${rule(rules)}`),
    deadlines(rules),
    line(
      "Opened by ",
      memberLink(openerMember),
      " with the key ",
      keyLink(opener),
      " in block ",
      blockLink(openedHeight),
      " by transaction ",
      transactionLink(openedTxId),
      ...(closedHeight === undefined ? [] : [", closed in block ", blockLink(closedHeight)]),
    ),
  );
  return keyed(topic, item);
}

/** In the words of `quorate decision show`. An answer has only one page of the electors. */
function electorate({ topic, rules: { electorate, totalInstances, groups }, electors = [] }) {
  if (electorate === "open") return [`the first ${whole(totalInstances)} instances`];
  const size = `${whole(totalInstances)} listed${groups === undefined ? "" : ` in ${whole(groups)} groups`}`;
  if (electors.length === 0) return [link(addressOf(topic), size)];
  const names = (some) =>
    separated(
      some.map(({ instanceId, weight }) => [instanceLink(instanceId), weight === 1 ? "" : ` (${whole(weight)})`]),
    );
  const byGroup = Object.values(Object.groupBy(electors, ({ group }) => group ?? 0));
  return [
    `${size}: `,
    ...(groups === undefined ? names(electors) : separated(byGroup.map((some) => ["(", ...names(some), ")"]))),
    electors.length < totalInstances ? `, and ${whole(totalInstances - electors.length)} on other pages` : "",
  ];
}

/** In the words of `quorate decision show`. What `required` counts depends on the kind of quorum. */
function rule({ quorum, required, groups, perGroup, totalInstances, totalWeight, weighting }) {
  if (quorum === "groups")
    return `groups: ${required} of ${groups}, each with ${perGroup} or more votes for the same value`;
  const withWeight = weighting === "equal" ? "" : " with weight";
  const needed =
    quorum === "plurality"
      ? `the leading value once ${required} of ${totalInstances} instances have voted${withWeight}`
      : `weight ${whole(required)} of ${whole(totalWeight)} for one value`;
  return `${quorum}: ${needed}; weights: ${weighting}`;
}

function turnout({ rules, voteCount, commitCount, totalInstances, pruned }) {
  const of = (number) => `${whole(number)} of ${whole(totalInstances)}`;
  // Pruning deletes the commitments, and keeps only the number of votes.
  if (pruned) return `${of(voteCount)} voted; the votes were pruned`;
  return rules.ballot === "secret"
    ? `${of(commitCount)} committed, ${whole(voteCount)} revealed`
    : `${of(voteCount)} voted`;
}

function deadlines({ ballot, deadlineMillis, commitDeadlineMillis, revealDeadlineMillis }) {
  // A deadline may lie beyond the last date that JavaScript has.
  const at = (millis) => (Number.isNaN(new Date(millis).getTime()) ? "the far future" : instant(millis));
  if (ballot === "secret") {
    return line(`Secret ballot: commits until ${at(commitDeadlineMillis)}, reveals until ${at(revealDeadlineMillis)}`);
  }
  return deadlineMillis === undefined ? "" : line(`Votes until ${at(deadlineMillis)}`);
}

/** The result comes first, since a quorum of groups need not choose the heaviest value. */
function tally({ topic, tally, tallyCount, result, rules }) {
  const rows = tally
    .toSorted(
      (one, other) => Number(other.value === result) - Number(one.value === result) || other.weight - one.weight,
    )
    .map(({ value, weight }) => {
      const share = { max: rules.totalWeight, value: weight, "aria-label": `${weight} of ${rules.totalWeight}` };
      const row = html(
        "li",
        { "data-won": value === result ? "yes" : "no" },
        html("div", { class: "value" }, shown(value)),
        // Groups count, and not votes, so a bar would not show how near a value is to winning.
        rules.quorum === "groups" ? html("span") : html("progress", share),
        html(
          "span",
          {},
          rules.weighting === "equal" ? "" : "weight ",
          html("span", { class: "number" }, whole(weight)),
          rules.weighting !== "equal" ? "" : weight === 1 ? " vote" : " votes",
        ),
      );
      return keyed(value, row);
    });
  const list = (some) => html("ul", { class: "tally" }, ...some);
  const folded = rows.slice(UNFOLDED_VALUES);
  const more = (number) => count(number, "more value", "more values");
  return [
    list(rows.slice(0, UNFOLDED_VALUES)),
    folded.length === 0
      ? ""
      : html("details", { class: "more" }, html("summary", {}, more(folded.length)), list(folded)),
    tallyCount > rows.length
      ? line(link(addressOf(topic), "The votes"), ` have ${more(tallyCount - rows.length)}, which may weigh more.`)
      : "",
  ];
}

/** A table of votes or commitments. `cellsOf` gives those between the instance and where it was recorded. */
function ballotSection(title, ballots, headings, cellsOf) {
  const rows = ballots.map((ballot) => {
    const { instanceId, key, height, txId } = ballot;
    const instance = wrapping(instanceLink(instanceId), html("div", { class: "quiet" }, "key ", keyLink(key)));
    return tableRow([instance, ...cellsOf(ballot), blockLink(height), transactionLink(txId)]);
  });
  return section(
    title,
    rows.length === 0 ? note("There are no further ones.") : table(["Instance", ...headings, "Block", "Tx"], rows),
  );
}

/** The votes and the commitments from the position `from` on, and the pager, which also turns the page of the electors. */
export function ballotSections(decision, from) {
  const { topic, rules, pruned, votes = [], voteCount, commits = [], commitCount = 0, nextOffset } = decision;
  const longest = Math.max(voteCount, commitCount, rules.electorate === "open" ? 0 : rules.totalInstances);
  const page = (first, text) => link(`${addressOf(topic)}&from=${first}`, text);
  const earlier = from === 0 ? "" : page(Math.max(0, Math.min(from, longest) - VOTES), "Earlier");
  const later = nextOffset === undefined ? "" : page(nextOffset, "Later");
  return [
    earlier || later ? html("p", { class: "pager" }, earlier, later) : "",
    pruned || voteCount === 0
      ? ""
      : ballotSection(count(voteCount, "vote", "votes"), votes, ["Value", "Weight"], ({ value, weight }) => [
          wrapping(shown(value)),
          whole(weight),
        ]),
    pruned || commitCount === 0
      ? ""
      : ballotSection(count(commitCount, "commitment", "commitments"), commits, ["State"], ({ revealed }) => [
          revealed ? "revealed" : "sealed",
        ]),
  ];
}
