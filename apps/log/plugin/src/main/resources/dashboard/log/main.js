// The pages that read logs: the list of logs, and the entries of one.

import { blockLink } from "../blocks.js";
import { byId, each, html, memberLink, memberLinks, offerLink, row, setParts, setText } from "../dom.js";
import { bytes, clip, count, duration, escaped, instant, whole } from "../format.js";
import { connection, every, showError } from "../main.js";
import { addPages } from "../pages.js";

const LOGS = 50;
const ENTRIES = 20;
const PREVIEW_LENGTH = 300;
const NOT_FOUND = -32003;
const NAME = String.raw`((?:@|[\w.-]{1,64}/)[\w.-]{1,64})`;

let refreshes = 0;
let shown = []; // the entries on the page, oldest first; they never change, so only later ones are fetched

/** What the address names, if it is one of these pages. */
function logRoute() {
  const link = "to-logs";
  const list = location.hash.match(String.raw`^#logs(?:\?after=${NAME})?$`);
  if (list !== null) return { page: "logs", link, title: "Logs", after: list[1] };
  const [, log, last] = location.hash.match(String.raw`^#log/${NAME}(?:\?last=([1-9]\d{0,14}))?$`) ?? [];
  return log === undefined
    ? undefined
    : { page: "log", link, title: `Log ${log}`, log, last: Number(last ?? Infinity) };
}

addPages(logRoute);
every(1000, refresh, { onAllPages: true });
addEventListener("hashchange", () => {
  clear();
  refresh().catch(showError);
});

function clear() {
  shown = [];
  for (const id of ["logs-note", "log-note", "log-entries"]) byId(id).replaceChildren();
  for (const id of ["logs-table", "logs-further", "log-newest", "log-older"]) byId(id).hidden = true;
}

const ask = (method, params) => connection.call(method, { ...params, consistency: "stale" });

async function refresh() {
  const turn = ++refreshes;
  const route = logRoute();
  if (route === undefined) return;
  setText(byId(`${route.page}-title`), route.title);
  try {
    const isList = route.page === "logs";
    const answer = await (isList ? ask("log.list", { after: route.after, limit: LOGS }) : read(route.log, route.last));
    if (turn !== refreshes) return; // the user has moved on
    (isList ? showLogs : showEntries)(route, answer);
  } catch (failure) {
    if (failure.code !== NOT_FOUND) throw failure;
    if (turn !== refreshes) return;
    const [note, text] = [byId(`${route.page}-note`), `The node answers: ${failure.message}.`];
    if (note.textContent !== text) clear();
    setText(note, text);
  }
}

/** One page of entries, which ends at the index `last` or at the end of the log. */
async function read(log, last) {
  const known = shown;
  const { oldest, newest } = await ask("log.read", { log, from: Number.MAX_SAFE_INTEGER });
  const end = Math.min(last, newest);
  const first = Math.max(oldest, end - ENTRIES + 1);
  // A log shrinks only if the node has come back with another state.
  const canContinue = known[0]?.index <= first && known.at(-1).index <= end;
  const entries = canContinue ? known.filter(({ index }) => index >= first) : [];
  // Large entries take several answers.
  for (let from = first + entries.length; from <= end; from = first + entries.length) {
    const page = await ask("log.read", { log, from, limit: end - from + 1 });
    if (page.entries.length === 0) break;
    entries.push(...page.entries);
  }
  return { oldest, newest, entries };
}

function showLogs(route, { logs, next }) {
  const none = route.after
    ? "There are no further logs."
    : "There are no logs yet. A member's first append creates one.";
  setText(byId("logs-note"), logs.length === 0 ? none : "");
  byId("logs-table").hidden = logs.length === 0;
  offerLink("logs-further", next !== undefined, `#logs?after=${next}`);
  each(byId("logs-rows"), logs, ({ log }) => log, logRow, fillLogRow);
}

function logRow({ log }) {
  const line = row(["name", "name", "number", ""]);
  line.cells[0].append(html("a", { href: `#log/${log}` }, log));
  return line;
}

function fillLogRow({ cells }, { log, members, oldest, newest, retentionMillis, expire }) {
  setParts(cells[1], ...(members.length === 0 ? ["nobody"] : memberLinks(members)));
  setText(cells[2], whole(newest - oldest + 1));
  setText(cells[3], retention(log, retentionMillis) + (expire ? ", then deleted" : ""));
}

function retention(log, millis) {
  if (millis === undefined) return log.startsWith("@") ? "unlimited" : "until trimmed";
  return `at least ${duration(millis)}`;
}

function showEntries(route, { oldest, newest, entries }) {
  const address = `#log/${route.log}`;
  const trimmed = oldest > 1 ? ` Those up to index ${whole(oldest - 1)} were trimmed.` : "";
  const size = `This log has ${count(newest - oldest + 1, "entry", "entries")}.${trimmed}`;
  shown = entries;
  setText(byId("log-note"), newest === 0 ? "Nothing has been appended to this log." : size);
  offerLink("log-newest", route.last !== Infinity, address);
  offerLink("log-older", entries[0]?.index > oldest, `${address}?last=${entries[0]?.index - 1}`);
  each(
    byId("log-entries"),
    [...entries].reverse(),
    ({ hash }) => hash,
    (entry) => entryItem(address, entry),
    () => {},
  );
}

function entryItem(address, { index, member, height, timeMillis, id, data, dataHex }) {
  const head = html(
    "p",
    { class: "head quiet" },
    html("a", { href: `${address}?last=${index}` }, html("b", {}, `Entry ${whole(index)}`)),
    html("span", {}, "by ", memberLink(member)),
    blockLink(height, `block ${whole(height)}`),
    html("span", {}, instant(timeMillis)),
    html("span", {}, bytes(dataHex.length / 2) + (data === undefined ? ", in hexadecimal" : "")),
    id === undefined ? "" : html("span", { class: "foreign" }, `id "${escaped(id)}"`),
  );
  return html("li", {}, head, ...content(data ?? dataHex));
}

/** The data has a box of its own, so its quotes and line breaks need no escapes. */
function content(text) {
  const visible = (part) => part.replace(/[^\n"]+/g, escaped);
  const preview = clip(text, PREVIEW_LENGTH);
  const box = html("pre", { class: "foreign", tabindex: "0" }, visible(preview));
  if (preview === text) return [box];
  const button = html("button", { type: "button", class: "small" }, "Show all");
  button.addEventListener("click", () => {
    setText(box, visible(text));
    box.focus();
    button.remove();
  });
  return [box, button];
}
