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

export function card(decision) {
  const { topic, status, result, rules, openerMember, openedHeight, closedHeight } = decision;
  const named = result !== undefined && isShort(result);
  const item = html(
    "li",
    { "data-status": status },
    html("h3", {}, link(addressOf(topic), inline(topic))),
    html("p", { class: "status" }, words(status), ...(named ? [": ", inline(result)] : [])),
    result === undefined || named ? "" : html("div", { class: "rules" }, "The result is:", shown(result)),
    ...tally(decision),
    line(`${turnout(decision)}. ${FAILURES[status] ?? ""}`),
    line(`Quorum by ${rule(rules)}`),
    deadlines(rules),
    line(
      "Opened by ",
      memberLink(openerMember),
      " in block ",
      blockLink(openedHeight),
      ...(closedHeight === undefined ? [] : [", closed in block ", blockLink(closedHeight)]),
    ),
  );
  return keyed(topic, item);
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

export function votesSection({ topic, votes, voteCount }, from) {
  const rows = votes.map(({ instanceId, value, weight, height, txId }) => {
    const instance = instanceId.includes("/") ? memberLink(instanceId.split("/")[0], instanceId) : inline(instanceId);
    const cells = [wrapping(instance), wrapping(shown(value)), whole(weight), blockLink(height), transactionLink(txId)];
    return tableRow(cells);
  });
  const end = from + votes.length;
  const page = (first, text) => link(`${addressOf(topic)}&from=${first}`, text);
  const part = section(
    count(voteCount, "vote", "votes"),
    rows.length === 0
      ? note("There are no further votes.")
      : table(["Instance", "Value", "Weight", "Block", "Tx"], rows),
  );
  part.firstChild.append(
    from === 0 ? "" : page(Math.max(0, Math.min(from, voteCount) - VOTES), "Earlier"),
    end < voteCount ? page(end, "Later") : "",
  );
  return part;
}
