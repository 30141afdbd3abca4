// The page of decisions: twelve at a time, or the one with a topic.

import { INVALID_PARAMS } from "../connection.js";
import { byId, code, html, link, note, section } from "../dom.js";
import { whole } from "../format.js";
import { changes, connection, every, setChainName, showError } from "../main.js";
import { addBuiltPages, offer } from "../pages.js";
import { addFinder, withoutWord } from "../search.js";
import { inline } from "../text.js";
import { addressOf, ballotSections, card, VOTES } from "./card.js";

const DECISIONS = 12;
const MAX_PAGE = 100;
const SEARCHED = 1_000;
const SLOW_MILLIS = 5_000;
const STALE = { consistency: "stale" };

let isInUse = false;
let changesSeen;
let refreshedAt = -Infinity;

/** Decisions are numbered from 1 in the order of opening, so an address keeps showing the same ones. */
function route() {
  const found = /^#decisions(?:\?to=([1-9]\d{0,14})|\?(topic=[^&]+(?:&from=\d{1,9})?))?$/.exec(location.hash);
  if (found === null) return undefined;
  const query = new URLSearchParams(found[2]);
  const one = { topic: query.get("topic") ?? undefined, from: Number(query.get("from")) };
  return { page: "decisions", link: "to-decisions", title: "Decisions", to: found[1] && Number(found[1]), ...one };
}

const refreshPage = addBuiltPages(
  route,
  async (wanted) => ({ sections: await (wanted.topic === undefined ? list(wanted) : single(wanted)) }),
  showError,
);
every(500, refresh, { onAllPages: true });
addFinder(findTopics);

async function refresh() {
  const mayHaveChanged = changes !== changesSeen && (!byId("decisions").hidden || !isInUse);
  // Deadlines pass without a transaction.
  if (!mayHaveChanged && performance.now() - refreshedAt < SLOW_MILLIS) return;
  changesSeen = changes;
  refreshedAt = performance.now();
  const [{ chain, decisions }] = await Promise.all([totals(), refreshPage()]);
  setChainName(chain);
  isInUse = decisions > 0;
  offer("to-decisions", isInUse);
}

const totals = async () => (await connection.call("system.get_state", { limit: 0, ...STALE })).summary;

/** Undefined if there is none, also if no decision can have such a topic. */
async function read(topic, offset = 0, limit = 0) {
  try {
    return (await connection.find("system.get_state", { decision: topic, offset, limit, ...STALE })).decision;
  } catch (failure) {
    if (failure.code !== INVALID_PARAMS) throw failure;
    return undefined;
  }
}

/** The latest topics, and the older ones that are one of these names, with or without a member before it. */
async function topicsToSearch(names, opened) {
  const pages = [];
  for (let last = opened; last > Math.max(0, opened - SEARCHED); last -= MAX_PAGE) {
    pages.push(connection.call("system.quorum.list", { after: String(last), limit: MAX_PAGE, ...STALE }));
  }
  const decisions = (await Promise.all(pages)).flatMap((page) => page.decisions);
  if (opened > SEARCHED) {
    const { members } = await connection.call("member.list", STALE);
    for (const name of names) {
      const owners = name.includes("/") ? [] : members;
      const topics = [name, ...owners.map((member) => `${member.name}/${name}`)];
      decisions.push(...(await Promise.all(topics.map((topic) => read(topic)))).filter(Boolean));
    }
  }
  return decisions.map(({ topic }) => topic);
}

/** The decisions with this topic, with or without its member and in any capitals, or else those whose topics begin with it. */
async function findTopics(texts) {
  const names = withoutWord(texts, "decision");
  const { decisions: opened } = await totals();
  const topics = await topicsToSearch(names, opened);
  const matching = (fits) =>
    topics
      .filter((topic) =>
        [topic, topic.slice(topic.indexOf("/") + 1)].some((form) =>
          names.some((name) => fits(form.toLowerCase(), name.toLowerCase())),
        ),
      )
      .map((topic) => ({ href: addressOf(topic), text: `Decision ${topic}` }));
  const exact = matching((form, name) => form === name);
  if (exact.length > 0) return exact;
  const remark = `A decision before the latest ${whole(SEARCHED)} is found only by its whole name, in the same capitals.`;
  return [...matching((form, name) => form.startsWith(name)), ...(opened > SEARCHED ? [{ remark }] : [])];
}

async function list({ to }) {
  const { decisions: opened, decided } = await totals();
  if (opened === 0) return [section("Decisions", note("There are no decisions yet."))];
  const last = Math.min(to ?? opened, opened);
  const page = await connection.call("system.quorum.list", { after: String(last), limit: DECISIONS, ...STALE });
  const decisions = await Promise.all(page.decisions.map(({ topic }) => read(topic)));
  const range =
    opened > DECISIONS ? ` These are the numbers ${whole(last - decisions.length + 1)} to ${whole(last)}.` : "";
  const part = section(
    "Decisions",
    note(`${whole(opened)} opened, ${whole(decided)} decided.${range}`),
    html("ul", { class: "cards" }, ...decisions.map(card)),
  );
  part.firstChild.append(
    to === undefined ? "" : link("#decisions", "Newest"),
    last < opened ? link(`#decisions?to=${last + DECISIONS}`, "Newer") : "",
    page.next === undefined ? "" : link(`#decisions?to=${page.next}`, "Older"),
  );
  return [part];
}

async function single({ topic, from }) {
  const decision = await read(topic, from, VOTES);
  const part = section(
    "Decision",
    decision === undefined
      ? html("p", {}, "No decision has the topic ", code(inline(topic)), ".")
      : html("ul", { class: "cards single" }, card(decision)),
  );
  part.firstChild.append(link("#decisions", "All decisions"));
  return decision === undefined ? [part] : [part, ...ballotSections(decision, from)];
}
