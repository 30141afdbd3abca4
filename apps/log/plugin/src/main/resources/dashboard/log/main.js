// The pages that read logs: the list of logs, and the entries of one, or those with a key.

import { blockLink } from "../blocks.js";
import { code, html, link, memberLink, memberLinks, note, section, table, tableRow, wrapping } from "../dom.js";
import { bytes, clip, count, duration, instant, time, whole } from "../format.js";
import { connection, every, showError } from "../main.js";
import { addBuiltPages } from "../pages.js";
import { keyed, withState } from "../patch.js";
import { receiptButton, verifierLink } from "../receipts.js";
import { fieldsOf, inline, valueBox } from "../text.js";
import { addLogFinders } from "./find.js";
import { ask, hexOf, isPrivate, MAX_KEY_BYTES, textOf } from "./reading.js";

const LOGS = 50;
const ENTRIES = 20;
const SHOWN_KEY_LENGTH = 100;
const NAME = String.raw`((?:@|[\w.-]{1,64}/\+?)[\w.-]{1,64})`;

/** The entries that were shown last, oldest first. They never change, so a refresh fetches only the others. */
let known = { log: "", entries: [] };
/** The same for the entries with a key. `next` is where the search goes on. */
let selected = { address: "", entries: [], next: undefined };
let genesis;

/** What the address names, if it is one of these pages. */
function route() {
  const link = "to-logs";
  const list = location.hash.match(String.raw`^#logs(?:\?after=${NAME})?$`);
  if (list !== null) return { page: "logs", link, title: "Logs", after: list[1] };
  const [, selectedLog, key, from] =
    location.hash.match(String.raw`^#log/${NAME}\?key=((?:[0-9a-f]{2})+)(?:&from=([1-9]\d{0,14}))?$`) ?? [];
  if (key && !isPrivate(selectedLog))
    return { page: "log", link, title: `Log ${selectedLog}`, log: selectedLog, key, from: Number(from ?? 1) };
  const [, log, name, index] =
    location.hash.match(String.raw`^#log/${NAME}(?:\?(from|last|transaction)=([1-9]\d{0,14}))?$`) ?? [];
  return log && { page: "log", link, title: `Log ${log}`, log, ...(name && { [name]: Number(index) }) };
}

/** A page is seen by whoever passes the screen, so it never asks for the plain text of a private log. */
const askEntries = (params) => ask("log.read", isPrivate(params.log) ? { ...params, disclose: false } : params);

const build = async (wanted) => ({ sections: [await builderOf(wanted)(wanted)] });

function builderOf({ page, key, transaction }) {
  if (page === "logs") return logList;
  if (key !== undefined) return entriesWithKey;
  return transaction === undefined ? entryList : goToTransaction;
}

every(1000, addBuiltPages(route, build, showError), { onAllPages: true });
addLogFinders();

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

function logRow({ log, members, readers, oldest, newest, retentionMillis, expire }) {
  return tableRow([
    wrapping(
      link(`#log/${log}`, log),
      readers ? html("span", { class: "quiet" }, " private, read by ", ...memberLinks(readers)) : "",
    ),
    wrapping(...(members.length === 0 ? ["nobody"] : memberLinks(members))),
    whole(newest - oldest + 1),
    retention(log, retentionMillis) + (expire ? ", then deleted" : ""),
  ]);
}

function retention(log, millis) {
  if (millis === undefined) return log.startsWith("@") ? "unlimited" : "until trimmed";
  return `at least ${duration(millis)}`;
}

/** As `quorate log show` has them. */
function terms({ log, members, readers, generation, retentionMillis, expire, keptUntilMillis, revision }) {
  const afterwards = expire ? ", after which the chain deletes an entry" : ", after which any writer may trim an entry";
  const warning = "Earlier entries have a longer retention time, so no new entry can be deleted before";
  return [
    note(
      "Writers: ",
      ...(members.length === 0 ? ["nobody"] : memberLinks(members)),
      ...(readers ? [" · Readers: ", ...memberLinks(readers), ` (generation ${whole(generation ?? 0)})`] : []),
      ` · Retention: ${retention(log, retentionMillis)}${retentionMillis === undefined ? "" : afterwards}`,
      revision === undefined ? "" : ` · Revision ${whole(revision)}`,
    ),
    keptUntilMillis === undefined ? "" : html("p", { class: "caution" }, `${warning} ${time(keptUntilMillis)}.`),
  ];
}

/** With `from`, the entries from that index on, oldest first. Otherwise those up to `last` or the end, newest first. */
async function entryList({ title, log, from, last }) {
  const [bounds, described] = await Promise.all([
    askEntries({ log, from: Number.MAX_SAFE_INTEGER }),
    ask("log.get", { log }),
  ]);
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
    ...(described.missing ? [] : terms(described.log)),
    isPrivate(log)
      ? note(
          "This log is private, so its entries are encrypted. A reader gets them with ",
          code(`quorate log read ${log}`),
          ". A receipt keeps its entry encrypted. Whoever has a receipt with the plain text can read that entry.",
        )
      : "",
    html(
      "div",
      { class: "pager" },
      link(`${address}?from=${oldest}`, "From the oldest"),
      link(address, "From the newest"),
      ascends ? older : newer,
      indexForm(address),
      isPrivate(log) ? "" : keyForm(address),
    ),
    html("ol", { id: "log-entries", "aria-label": `Entries, ${ascends ? "oldest" : "newest"} first` }, ...items),
    html("div", { class: "pager" }, ascends ? newer : older),
    note(
      "This page trusts its node. With an entry's receipt, ",
      code("quorate verify"),
      " or the ",
      verifierLink(),
      " proves that entry.",
    ),
  );
}

/** The entries whose key is `key` in hexadecimal, from the index `from` on, oldest first. */
async function entriesWithKey({ title, log, key, from }) {
  const bounds = await askEntries({ log, from: Number.MAX_SAFE_INTEGER });
  if (bounds.missing) return refusal(title, bounds);
  const found = await select(log, key, from, bounds);
  genesis ??= await connection.find("chain.block", { height: 0, limit: 0 });
  const address = `#log/${log}`;
  const items = found.slice(0, ENTRIES).map((entry) => entryItem(log, entry));
  const further = found[ENTRIES];
  return section(
    title,
    html(
      "p",
      { id: "log-note", class: "foreign" },
      items.length === 0 ? "There are no entries with the key " : "These entries have the key ",
      ...keyText(textOf(key), key),
      from > 1 ? `, from index ${whole(from)} on.` : ".",
    ),
    html(
      "div",
      { class: "pager" },
      link(address, "All entries"),
      from > 1 ? link(`${address}?key=${key}`, "From the oldest") : "",
      keyForm(address),
    ),
    html("ol", { id: "log-entries", "aria-label": "Entries with the key, oldest first" }, ...items),
    html(
      "div",
      { class: "pager" },
      further ? link(`${address}?key=${key}&from=${further.index}`, "Newer entries") : "",
    ),
    note("This page trusts its node. A receipt proves each entry, but not that none is left out."),
  );
}

/** A page of entries, and the first one of the next page. */
async function select(log, key, from, { oldest, newest }) {
  const address = `${log} ${key} ${from}`;
  const earlier = selected.address === address ? selected : { entries: [], next: from };
  const entries = earlier.entries.filter(({ index }) => index >= oldest);
  let next = Math.max(earlier.next, oldest);
  while (entries.length <= ENTRIES && next <= newest) {
    const page = await askEntries({ log, from: next, entryKeyHex: key, limit: ENTRIES + 1 - entries.length });
    if (page.missing || page.next <= next) break; // they have just been deleted
    entries.push(...page.entries);
    next = page.next;
  }
  selected = { address, entries, next };
  return entries;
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
    const page = await askEntries({ log, from, limit: end - from + 1 });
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
  return goForm(address, field, "Go", () => `from=${field.value.replace(/\D/g, "")}`);
}

function keyForm(address) {
  const field = html("input", {
    class: "key",
    "aria-label": "Key of the entries to list",
    placeholder: "Key",
    required: "",
  });
  field.addEventListener("input", () =>
    field.setCustomValidity(hexOf(field.value).length > 2 * MAX_KEY_BYTES ? "A key has at most 1,024 bytes." : ""),
  );
  return goForm(address, field, "List", () => `key=${hexOf(field.value)}`);
}

function goForm(address, field, action, query) {
  const form = html("form", {}, field, html("button", { class: "small" }, action));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = `${address}?${query()}`;
  });
  return withState(`${address} ${action}`, form);
}

/** A producer's number may have more digits than JavaScript reads from JSON. */
const numberText = (sequence) => (Number.isSafeInteger(sequence) ? "" : "about ") + sequence;

const hexRemark = () => html("span", { class: "quiet" }, " in hexadecimal");

function keyText(text, hex) {
  const shown = code(inline(clip(text ?? hex, SHOWN_KEY_LENGTH)));
  return text === undefined ? [shown, hexRemark()] : [shown];
}

function headerList(headers) {
  const rows = headers.flatMap(({ name, value, valueHex }) => [
    html("dt", {}, inline(name)),
    html("dd", {}, fieldsOf(value ?? valueHex, "the header"), value === undefined ? hexRemark() : ""),
  ]);
  return html("dl", { class: "fields foreign", "aria-label": "Headers" }, ...rows);
}

function formOf({ sealed, data }) {
  if (sealed) return ", encrypted";
  return data === undefined ? ", in hexadecimal" : "";
}

/**
 * Only a click on the second button asks the node to disclose a private entry.
 * @param {string} log
 * @param {number} index
 * @returns {HTMLElement[]}
 */
function receiptButtons(log, index) {
  const entry = { log, fromIndex: index, limit: 1 };
  const name = `${log.replace(/^@/, "").replace(/\/\+?/, "-")}-${index}`;
  const receipt = receiptButton(connection, entry, `${name}.receipt`, { small: true });
  if (!isPrivate(log)) return [receipt];
  const look = { label: "Download with plain text", small: true };
  return [receipt, receiptButton(connection, { ...entry, disclose: true }, `${name}-disclosed.receipt`, look)];
}

function entryItem(log, entry) {
  const { index, member, height, timeMillis, id, data, dataHex, hash } = entry;
  const { entryKey, entryKeyHex, headers, producer, sequence, sealed } = entry;
  const head = html(
    "p",
    { class: "head quiet" },
    link(`#log/${log}?from=${index}`, html("b", {}, `Entry ${whole(index)}`)),
    html("span", {}, "by ", memberLink(member)),
    ...(timeMillis <= genesis.timeMillis
      ? [html("span", {}, `block ${whole(height)} of an earlier chain`)]
      : [blockLink(height, `block ${whole(height)}`), link(`#log/${log}?transaction=${index}`, "transaction")]),
    html("span", {}, instant(timeMillis)),
    html("span", {}, bytes(dataHex.length / 2) + formOf(entry)),
    id === undefined ? "" : html("span", { class: "foreign" }, "id ", code(inline(id))),
    producer === undefined
      ? ""
      : html("span", { class: "foreign" }, `number ${numberText(sequence)} of the producer `, code(inline(producer))),
    entryKeyHex === undefined || sealed
      ? ""
      : html(
          "span",
          { class: "foreign" },
          "key ",
          link(`#log/${log}?key=${entryKeyHex}`, html("span", {}, ...keyText(entryKey, entryKeyHex))),
        ),
    ...receiptButtons(log, index),
  );
  return keyed(
    hash,
    html("li", {}, head, headers ? headerList(headers) : "", sealed ? "" : valueBox(data ?? dataHex, `entry ${index}`)),
  );
}

/** An entry names only its block, which the node searches when somebody follows the link. */
async function goToTransaction({ title, log, transaction: index }) {
  const address = location.hash;
  const found = await ask("log.locate", { log, index });
  if (found.missing) return refusal(title, found);
  const { calls } = await connection.find("tx.inspect", { id: found.txId });
  const placed = calls?.[found.operation]?.result?.placed;
  const field = placed === undefined ? "" : `&field=batch.entries.${positionIn(placed, index) + 1}`;
  if (location.hash === address) location.replace(`#tx/${found.txId}?call=${found.operation + 1}${field}`);
  return "";
}

/** Where a new entry is in its batch, from 0. The entries that were in the log already got no new index. */
function positionIn({ first, repeated = [] }, index) {
  let position = index - Number(first);
  for (const earlier of repeated) if ((earlier.position ?? 0) <= position) position++;
  return position;
}
