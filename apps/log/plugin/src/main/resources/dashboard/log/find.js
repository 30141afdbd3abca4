// Lets the search find logs, and their entries by index, id or key.

import { INVALID_PARAMS, PERMISSION_DENIED } from "../connection.js";
import { whole } from "../format.js";
import { connection } from "../main.js";
import { addFinder, withoutWord } from "../search.js";
import { ask, hexOf, isPrivate, MAX_KEY_BYTES, textOf } from "./reading.js";

const SEARCHED_LOGS = 10_000;
/** The node finds an id only for one log and member, and a key only for one log, so a search takes many calls. */
const MAX_LOOKUPS = 400;
const LOOKUPS_AT_ONCE = 8;

/** The node lists only the logs that the token may read. */
async function listLogs() {
  const logs = [];
  let after;
  do {
    const page = await ask("log.list", { after });
    logs.push(...(page.logs ?? []));
    after = page.next;
  } while (after !== undefined && logs.length < SEARCHED_LOGS);
  return { logs, isAll: after === undefined };
}

/** A name may lack its owner, @ or +. */
const named = (logs, name) =>
  logs.filter(({ log }) =>
    [log, log.replace(/^(@|.*\/)/, ""), log.replace(/^.*\+/, "")].some(
      (form) => form.toLowerCase() === name.toLowerCase(),
    ),
  );

const entryMatch = (log, index) => ({ href: `#log/${log}?from=${index}`, text: `Entry ${whole(index)} of ${log}` });

/** By a log's name, which an index may follow, or as "Entry 7 of LOG". */
async function findLogs(texts) {
  const wanted = withoutWord(texts, "log")
    .map((text) => text.replace(/^entry\s+(\S+)\s+of\s+(?:log\s+)?"?([^\s"]+)"?$/i, "$2 $1"))
    .map((text) => /^(@?[\w./+-]+?)(?:[\s:#]+([1-9][\d,]{0,18}))?$/.exec(text))
    .filter(Boolean);
  if (wanted.length === 0) return [];
  const { logs, isAll } = await listLogs();
  const matches = wanted.flatMap(([, name, index]) =>
    named(logs, name).map(({ log }) =>
      index === undefined
        ? { href: `#log/${log}`, text: `Log ${log}` }
        : entryMatch(log, Number(index.replaceAll(",", ""))),
    ),
  );
  return isAll ? matches : [...matches, { remark: `Only the first ${whole(logs.length)} logs were searched.` }];
}

/** A former writer's entries stay. A token for logs cannot list the members, so for it only the present writers count. */
async function memberNames() {
  try {
    return (await connection.call("member.list", { consistency: "stale" })).members.map(({ name }) => name);
  } catch (failure) {
    if (failure.code !== PERMISSION_DENIED) throw failure;
    return [];
  }
}

/** Nothing if there is no such entry, also if no entry can have such an id. */
async function withId(log, member, id) {
  const { index } = await ask("log.find", { log, member, id }).catch((failure) => {
    if (failure.code !== INVALID_PARAMS) throw failure;
    return {};
  });
  return index && entryMatch(log, index);
}

async function withKey(log, key) {
  const { entries } = await ask("log.read", { log, entryKeyHex: key, limit: 1 });
  const text = `Entries of ${log} with the key ${textOf(key) ?? key}`;
  return entries?.length > 0 && { href: `#log/${log}?key=${key}`, text };
}

/** The calls that look for one spelling in one log. The keys of a private log are secret, so it is never asked for one. */
function lookups({ log, members: writers, revision }, members, text) {
  const hex = hexOf(text);
  const wasShared = log.startsWith("@") || revision !== undefined;
  const authors = new Set([...writers, ...(wasShared ? members : [])]);
  // The pages show a key in hexadecimal if it is not text.
  const keys = /^([0-9a-f]{2})+$/.test(text) && textOf(text) === undefined ? [hex, text] : [hex];
  return [
    ...Array.from(authors, (member) => () => withId(log, member, text)),
    ...keys.filter((key) => !isPrivate(log) && key.length <= 2 * MAX_KEY_BYTES).map((key) => () => withKey(log, key)),
  ];
}

/** What to look for where, the likeliest first. The node compares bytes, so other capitals can only be guessed. */
function guesses(texts, logs) {
  const asTyped = texts.flatMap((text) => {
    const [, name = "", rest] = /^(\S+)\s+(.+)$/.exec(text) ?? [];
    const within = named(logs, name);
    const all = (where, what) => withoutWord([what], "id|key").map((text) => ({ where, text }));
    return [...(within.length === 0 ? [] : all(within, rest)), ...all(logs, text)];
  });
  const recased = asTyped.flatMap(({ where, text }) =>
    [text.toLowerCase(), text.toUpperCase()].filter((other) => other !== text).map((text) => ({ where, text })),
  );
  return [...asTyped, ...recased];
}

/** By id or key, which the name of a log may precede. */
async function findEntries(texts) {
  const [{ logs }, members] = await Promise.all([listLogs(), memberNames()]);
  const filled = logs.filter(({ oldest, newest }) => oldest <= newest);
  let left = MAX_LOOKUPS;
  for (const { where, text } of guesses(texts, filled)) {
    const calls = where.flatMap((log) => lookups(log, members, text));
    const found = [];
    for (; calls.length > 0 && left > 0; left -= LOOKUPS_AT_ONCE) {
      found.push(...(await Promise.all(calls.splice(0, LOOKUPS_AT_ONCE).map((call) => call()))).filter(Boolean));
    }
    if (calls.length > 0) {
      return [...found, { remark: "Not all logs were searched. Enter the name of the log before an id or key." }];
    }
    if (found.length > 0) return found;
  }
  return filled.length === 0 ? [] : [{ remark: "If the id or key of an entry has mixed capitals, enter it exactly." }];
}

export function addLogFinders() {
  addFinder(findLogs);
  addFinder(findEntries, { isCostly: true });
}
