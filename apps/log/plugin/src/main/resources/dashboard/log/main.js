// The pages that read logs: the list of logs, and the entries of one.

import { blockLink } from "../blocks.js";
import { code, html, link, memberLink, memberLinks, note, section, table, tableRow, wrapping } from "../dom.js";
import { bytes, count, duration, instant, whole } from "../format.js";
import { connection, every, showError } from "../main.js";
import { addBuiltPages } from "../pages.js";
import { keyed, withState } from "../patch.js";
import { addFinder } from "../search.js";
import { inline, valueBox } from "../text.js";

const LOGS = 50;
const ENTRIES = 20;
const SEARCHED_LOGS = 10_000;
const NAME = String.raw`((?:@|[\w.-]{1,64}/)[\w.-]{1,64})`;

/** The entries that were shown last, oldest first. They never change, so a refresh fetches only the others. */
let known = { log: "", entries: [] };
let genesis;

/** What the address names, if it is one of these pages. */
function route() {
  const link = "to-logs";
  const list = location.hash.match(String.raw`^#logs(?:\?after=${NAME})?$`);
  if (list !== null) return { page: "logs", link, title: "Logs", after: list[1] };
  const [, log, name, index] =
    location.hash.match(String.raw`^#log/${NAME}(?:\?(from|last|transaction)=([1-9]\d{0,14}))?$`) ?? [];
  return log && { page: "log", link, title: `Log ${log}`, log, ...(name && { [name]: Number(index) }) };
}

const ask = (method, params) => connection.find(method, { ...params, consistency: "stale" });

async function build(wanted) {
  const show = wanted.page === "logs" ? logList : wanted.transaction === undefined ? entryList : goToTransaction;
  return { sections: [await show(wanted)] };
}

every(1000, addBuiltPages(route, build, showError), { onAllPages: true });

const refusal = (title, { missing }) => section(title, note(`The node answers: ${missing}.`));

async function logList({ title, after }) {
  const answer = await ask("log.list", { after, limit: LOGS });
  if (answer.missing) return refusal(title, answer);
  const { logs, next } = answer;
  const none = after ? "There are no further logs." : "There are no logs yet. A member's first append creates one.";
  const part = section(
    title,
    logs.length === 0 ? note(none) : table(["Log", "Who may append", "Entries", "Retention"], logs.map(logRow)),
  );
  part.firstChild.append(after ? link("#logs", "First") : "", next ? link(`#logs?after=${next}`, "Further logs") : "");
  return part;
}

function logRow({ log, members, oldest, newest, retentionMillis, expire }) {
  return tableRow([
    wrapping(link(`#log/${log}`, log)),
    wrapping(...(members.length === 0 ? ["nobody"] : memberLinks(members))),
    whole(newest - oldest + 1),
    retention(log, retentionMillis) + (expire ? ", then deleted" : ""),
  ]);
}

function retention(log, millis) {
  if (millis === undefined) return log.startsWith("@") ? "unlimited" : "until trimmed";
  return `at least ${duration(millis)}`;
}

/** With `from`, the entries from that index on, oldest first. Otherwise those up to `last` or the end, newest first. */
async function entryList({ title, log, from, last }) {
  const bounds = await ask("log.read", { log, from: Number.MAX_SAFE_INTEGER });
  if (bounds.missing) return refusal(title, bounds);
  const { oldest, newest } = bounds;
  const ascends = from !== undefined;
  const end = Math.min(newest, ascends ? Math.max(oldest, from) + ENTRIES - 1 : (last ?? newest));
  const first = Math.max(oldest, from ?? end - ENTRIES + 1);
  const entries = await read(log, first, end);
  genesis ??= await connection.find("chain.block", { height: 0, limit: 0 });
  const items = (ascends ? entries : [...entries].reverse()).map((entry) => entryItem(log, entry));
  // Paging keeps the direction, so the link that goes on is the one at the end of the page.
  const address = `#log/${log}`;
  const page = (lowest, highest) => (ascends ? `${address}?from=${lowest}` : `${address}?last=${highest}`);
  const below = Math.min(first, newest + 1) - 1;
  const above = Math.max(end + 1, oldest);
  const older = below < oldest ? "" : link(page(Math.max(oldest, below - ENTRIES + 1), below), "Older entries");
  const newer = above > newest ? "" : link(page(above, Math.min(newest, above + ENTRIES - 1)), "Newer entries");
  return section(
    title,
    html("p", { id: "log-note" }, size(bounds) + outside(bounds, from ?? last)),
    html(
      "div",
      { class: "pager" },
      link(`${address}?from=${oldest}`, "From the oldest"),
      link(address, "From the newest"),
      ascends ? older : newer,
      indexForm(address),
    ),
    html("ol", { id: "log-entries", "aria-label": `Entries, ${ascends ? "oldest" : "newest"} first` }, ...items),
    html("div", { class: "pager" }, ascends ? newer : older),
    note("This page trusts its node. ", code(`quorate receipt --log ${log} --from INDEX`), " fetches a proof."),
  );
}

function size({ oldest, newest }) {
  if (newest === 0) return "Nothing has been appended to this log.";
  const deleted = oldest > 1 ? ` Those up to index ${whole(oldest - 1)} were deleted.` : "";
  return `This log has ${count(newest - oldest + 1, "entry", "entries")}.${deleted}`;
}

function outside({ newest }, index) {
  return newest > 0 && index > newest ? ` It ends at index ${whole(newest)}, before ${whole(index)}.` : "";
}

async function read(log, first, end) {
  const kept = known.log === log && known.entries[0]?.index <= first ? known.entries : [];
  const entries = kept.filter(({ index }) => index >= first && index <= end);
  // Large entries take several answers.
  for (let from = first + entries.length; from <= end; from = first + entries.length) {
    const page = await ask("log.read", { log, from, limit: end - from + 1 });
    if (page.missing || page.entries.length === 0) break; // they have just been deleted
    entries.push(...page.entries);
  }
  known = { log, entries };
  return entries;
}

function indexForm(address) {
  const field = html("input", {
    inputmode: "numeric",
    pattern: String.raw`\s*[1-9][\d, ]{0,18}`,
    title: "an index, from 1",
    "aria-label": "Index to read from",
    placeholder: "Index",
    required: "",
  });
  const form = html("form", {}, field, html("button", { class: "small" }, "Go"));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = `${address}?from=${field.value.replace(/\D/g, "")}`;
  });
  return withState(address, form);
}

function entryItem(log, { index, member, height, timeMillis, id, data, dataHex, hash }) {
  const head = html(
    "p",
    { class: "head quiet" },
    link(`#log/${log}?from=${index}`, html("b", {}, `Entry ${whole(index)}`)),
    html("span", {}, "by ", memberLink(member)),
    ...(timeMillis <= genesis.timeMillis
      ? [html("span", {}, `block ${whole(height)} of an earlier chain`)]
      : [blockLink(height, `block ${whole(height)}`), link(`#log/${log}?transaction=${index}`, "transaction")]),
    html("span", {}, instant(timeMillis)),
    html("span", {}, bytes(dataHex.length / 2) + (data === undefined ? ", in hexadecimal" : "")),
    id === undefined ? "" : html("span", { class: "foreign" }, "id ", code(inline(id))),
  );
  return keyed(hash, html("li", {}, head, valueBox(data ?? dataHex, `entry ${index}`)));
}

/** An entry names only its block, which the node searches when somebody follows the link. */
async function goToTransaction({ title, log, transaction: index }) {
  const address = location.hash;
  const found = await ask("log.locate", { log, index });
  if (found.missing) return refusal(title, found);
  if (location.hash === address) location.replace(`#tx/${found.txId}`);
  return "";
}

/** By a log's name, with or without its owner or @, which an index may follow. */
addFinder(async (text) => {
  const [, name, index] = /^(@?[\w./-]+?)(?:[\s:#]+([1-9][\d,]{0,18}))?$/.exec(text.toLowerCase()) ?? [];
  if (name === undefined) return [];
  const names = [];
  for (let page = { next: undefined }; names.length < SEARCHED_LOGS;) {
    page = await ask("log.list", { after: page.next });
    names.push(...(page.logs ?? []).map(({ log }) => log));
    if (page.next === undefined) break;
  }
  const from = index?.replaceAll(",", "");
  return names
    .filter((log) => [log, log.replace(/^(@|.*\/)/, "")].some((form) => form.toLowerCase() === name))
    .map((log) =>
      from === undefined
        ? { href: `#log/${log}`, text: `Log ${log}` }
        : { href: `#log/${log}?from=${from}`, text: `Entry ${index} of ${log}` },
    );
});
