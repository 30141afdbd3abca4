// The page of the latest decisions.

import { byId, each, html, mark, setText } from "../dom.js";
import { clip, count, whole, words } from "../format.js";
import { changes, connection, every, setChainName } from "../main.js";
import { addPages, offer } from "../pages.js";
import { quote } from "../text.js";

const DECISIONS = 12;
const SLOW_MILLIS = 5_000;
const MAX_VALUES = 5;
const MAX_TEXT_LENGTH = 64;

let isInUse = false;
let changesSeen;
let decisionsAt = -Infinity;
let decisions = new Map();

addPages(() =>
  location.hash === "#decisions" ? { page: "decisions", link: "to-decisions", title: "Decisions" } : undefined,
);
every(500, refresh, { onAllPages: true });
addEventListener("hashchange", () => {
  decisionsAt = -Infinity;
});

async function refresh() {
  const isShown = !byId("decisions").hidden;
  const mayHaveChanged = changes !== changesSeen && (isShown || !isInUse);
  // Deadlines pass without a transaction.
  if (!mayHaveChanged && performance.now() - decisionsAt < SLOW_MILLIS) return;
  changesSeen = changes;
  decisionsAt = performance.now();
  const { summary } = await connection.call("system.get_state", {
    limit: isShown ? DECISIONS : 0,
    consistency: "stale",
  });
  setChainName(summary.chain);
  isInUse = summary.decisions > 0;
  offer("to-decisions", isInUse);
  if (!isShown) return;
  const details = await Promise.all(
    summary.latestDecisions.map(async (line) => {
      const known = decisions.get(line.topic);
      const same = known && known.status === line.status && known.voteCount === line.voteCount;
      if (same && line.status !== "OPEN" && known.closedHeight !== undefined) return known;
      return (await connection.call("system.get_state", { decision: line.topic, limit: 0, consistency: "stale" }))
        .decision;
    }),
  );
  decisions = new Map(details.map((decision) => [decision.topic, decision]));
  showDecisions(details, { opened: summary.decisions, decided: summary.decided });
}

function showDecisions(decisions, { opened, decided }) {
  const section = byId("decisions");
  setText(
    byId("decisions-note"),
    opened === 0
      ? ""
      : `${whole(opened)} opened, ${whole(decided)} decided${opened > decisions.length ? `; the latest ${decisions.length}` : ""}`,
  );
  section.querySelector(".empty").hidden = decisions.length > 0;
  each(section.querySelector("ul"), decisions, (each) => each.topic, card, fillCard);
}

function card() {
  return html(
    "li",
    {},
    html("h3"),
    html("p", { class: "status" }),
    html("ul", { class: "tally" }),
    html("p", { class: "quiet more" }),
    html("p", { class: "quiet rules" }),
  );
}

function fillCard(item, decision) {
  const [title, status, tally, more, rules] = item.children;
  quote(title, clip(decision.topic, MAX_TEXT_LENGTH), decision.topic);
  const decidedFor = decision.result;
  if (decidedFor === undefined) setText(status, words(decision.status));
  else quote(status, `decided: ${clip(decidedFor, MAX_TEXT_LENGTH)}`, decidedFor);
  mark(item, "status", decision.status);
  const all = decision.rules.totalWeight;
  const values = [...decision.tally].sort((one, other) => other.weight - one.weight);
  each(
    tally,
    values.slice(0, MAX_VALUES),
    (each) => each.value,
    bar,
    (line, { value, weight }) => {
      const [name, meter, amount] = line.children;
      quote(name, clip(value, 40), value);
      meter.max = Math.max(1, all);
      meter.value = weight;
      meter.setAttribute("aria-label", `${weight} of ${all}`);
      mark(line, "won", value === decidedFor ? "yes" : "no");
      setText(amount, whole(weight));
    },
  );
  const hidden = values.length - MAX_VALUES;
  setText(
    more,
    hidden > 0 ? `and ${count(hidden, "more value", "more values")}` : values.length === 0 ? noVotes(decision) : "",
  );
  setText(
    rules,
    [
      `${whole(decision.voteCount)} of ${whole(decision.totalInstances)} voted`,
      `${words(decision.rules.quorum)} needs ${whole(decision.rules.required)}${decision.rules.totalWeight === decision.totalInstances ? "" : ` of weight ${whole(all)}`}`,
      decision.rules.ballot === "secret" ? "secret ballot" : "",
      decision.closedHeight === undefined
        ? `opened in block ${whole(decision.openedHeight)}`
        : `closed in block ${whole(decision.closedHeight)}`,
    ]
      .filter((part) => part !== "")
      .join(" · "),
  );
}

function noVotes(decision) {
  if (decision.pruned) return "votes pruned";
  return decision.commitCount > 0 ? `${whole(decision.commitCount)} committed, none revealed yet` : "no votes yet";
}

function bar() {
  return html("li", {}, html("span", { class: "value" }), html("progress"), html("span", { class: "number" }));
}
