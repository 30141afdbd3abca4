// The field that finds a height, a name or an id, and the page for what it finds several or none of.

import { PERMISSION_DENIED } from "./connection.js";
import { byId, code, html, link, note, section } from "./dom.js";
import { count, whole } from "./format.js";
import { firstProposals } from "./governance.js";
import { addBuiltPages, go } from "./pages.js";
import { inline } from "./text.js";

const STALE = { consistency: "stale" };

const finders = { cheap: [], costly: [] };

/**
 * Lets the search find more. `find` gets the text without what sticks to a copied word, and then as it was typed, if that differs.
 * It returns the `href` and `text` of each page that matches, and a `remark` for whatever it has left out. A costly one is asked
 * only if no other has a match.
 */
export function addFinder(find, { isCostly = false } = {}) {
  finders[isCostly ? "costly" : "cheap"].push(find);
}

/** The texts without the word that a page or a command prints before a name, and then as they are. `words` is a pattern. */
export function withoutWord(texts, words) {
  const word = new RegExp(String.raw`^(?:${words})[\s:]+(?=\S)`, "i");
  const rests = texts.filter((text) => word.test(text)).map((text) => text.replace(word, ""));
  return Array.from(new Set([...rests.map(bare), ...rests, ...texts])).filter(Boolean);
}

/** Sets up the field. Returns a function that repeats the search which is shown. */
export function addSearch(connection, onError) {
  byId("search").addEventListener("submit", (event) => {
    event.preventDefault();
    const text = byId("search-text").value.trim();
    // The address of a page at any node of the chain also names one here.
    const page = /^(?:https?:\/\/[^#\s]*)?(#[a-z]+(?:[/?]\S*)?)$/.exec(text)?.[1];
    go(page ?? `#find/${encodeURIComponent(text.toWellFormed())}`);
    byId("search-text").value = "";
  });
  const route = () =>
    location.hash.startsWith("#find/") ? { page: "find", link: "to-blocks", title: "Search" } : undefined;
  return addBuiltPages(route, async (_, isShown) => ({ sections: await search(connection, isShown) }), onError);
}

/** Without what sticks to a copied word: invisible characters, quotes, punctuation and the ellipsis of a shortened id. */
const bare = (text) => text.replace(/\p{Cf}/gu, "").replace(/^[\s"'`“”‘’(<….]+|[\s"'`“”‘’)>….,;:]+$/g, "");

function typed() {
  try {
    return decodeURIComponent(location.hash.slice("#find/".length));
  } catch {
    return "";
  }
}

/** The results of all finders. The node refuses what the token may not read, and that must not hide the rest. */
function askAll(some, texts) {
  const refused = (failure) => {
    if (failure.code !== PERMISSION_DENIED) throw failure;
    return [{ remark: "Your token lacks the scope read, so only a part of the chain was searched." }];
  };
  return Promise.all(texts.length === 0 ? [] : some.map((find) => find(texts).catch(refused)));
}

const isMatch = ({ href }) => href !== undefined;

/** Goes to the only page that matches the address, or else lists all that do. A later match does not take the user away. */
async function search(connection, isShown) {
  const address = location.hash;
  const text = bare(typed());
  const texts = Array.from(new Set([text, typed()])).filter(Boolean);
  // A number may be grouped, or broken over lines, and may follow the word that a command prints before it.
  const compact = text
    .toLowerCase()
    .replace(/^(?:block|height|transaction|tx|proposal|account|id|key)[\s:]+|^#|\s/g, "");
  const digits = /^(?:0x)?([0-9a-f]{8,64})$/.exec(compact)?.[1];
  const byDigits =
    digits === undefined ? [] : [findOnChain, findProposals].map((find) => () => find(connection, digits));
  const [head, results] = await Promise.all([
    connection.call("chain.head"),
    askAll([() => findMembers(connection, texts, digits), ...byDigits, ...finders.cheap], texts),
  ]);
  // The pages write heights with commas. A shortened id may look like a height that the chain is far from.
  const number = compact.replace(/[,_]/g, "");
  const height = /^\d{1,15}$/.test(number) ? Number(number) : undefined;
  const isReached = height <= head.height;
  const isHeight = height !== undefined && (digits === undefined || (isReached && !number.startsWith("0")));
  const hasWord = /^(?:id|key)\b/i.test(text);
  if (hasWord || !((isHeight && isReached) || results.flat().some(isMatch)))
    results.push(...(await askAll([() => findKeyHolders(connection, digits), ...finders.costly], texts)));
  if (isHeight && !hasWord) results.unshift([{ href: `#block/${height}`, text: `Block ${whole(height)}` }]);

  const all = results.flat();
  const matches = Array.from(new Map(all.filter(isMatch).map((match) => [match.href, match])).values());
  // A finder that has a match and has left something out may have missed a second one.
  const isCertain = results.every((result) => result.every(isMatch) || !result.some(isMatch));
  if (!isShown && matches.length === 1 && isCertain) {
    if (location.hash === address) location.replace(matches[0].href);
    return [];
  }
  const links = matches.map(({ href, text }) => html("li", {}, link(href, inline(text))));
  const part =
    links.length === 0
      ? nothing(text, digits, head)
      : section(count(links.length, "match", "matches"), html("ul", {}, ...links));
  part.append(...Array.from(new Set(all.flatMap(({ remark }) => remark ?? [])), (remark) => note(remark)));
  return [part];
}

async function findOnChain(connection, prefix) {
  const { blocks, transactions } = await connection.call("chain.find", { prefix });
  // Only the whole id finds a transaction that is in none of the node's blocks.
  if (prefix.length === 64 && blocks.length + transactions.length === 0) {
    const { status } = await connection.call("tx.get", { id: prefix, ...STALE });
    if (status !== "UNKNOWN") transactions.push(prefix);
  }
  return [
    ...blocks.map(({ id, height }) => ({ href: `#block/${height}`, text: `Block ${whole(height)}, ${id}` })),
    ...transactions.map((id) => ({ href: `#tx/${id}`, text: `Transaction ${id}` })),
  ];
}

/** By name, by the first digits of its account, owner key or consensus key, by any whole key, or by the end of a validator's peer id. */
async function findMembers(connection, texts, digits) {
  const text = withoutWord(texts, "member|validator")[0].toLowerCase();
  const [{ members }, { validators }, { peers }, holder] = await Promise.all([
    connection.call("member.list", STALE),
    connection.call("consensus.validators"),
    connection.call("net.peers"),
    digits?.length === 64 ? connection.find("member.get", { key: digits, limit: 0, ...STALE }) : {},
  ]);
  const begins = (key) => digits !== undefined && key.startsWith(digits);
  const names = new Set([
    ...members
      .filter(({ name, owner, account }) => name.toLowerCase() === text || begins(owner) || begins(account))
      .map(({ name }) => name),
    ...validators.filter(({ publicKey }) => begins(publicKey)).map(({ name }) => name),
    ...peers.filter(({ id }) => text.length >= 8 && id.toLowerCase().endsWith(text)).map(({ validator }) => validator),
    holder.member?.name,
  ]);
  return members.filter(({ name }) => names.has(name)).map(({ name }) => memberMatch(name));
}

const memberMatch = (name) => ({ href: `#member/${name}`, text: `Member ${name}` });

/** By the first digits of any other key. The node looks up only a whole key, so this reads each member's list. */
async function findKeyHolders(connection, digits) {
  if (digits === undefined) return [];
  const found = [];
  for (const { name } of (await connection.call("member.list", STALE)).members) {
    const { keys, keyCount } = await connection.call("member.get", { name, ...STALE });
    if (keys.some(({ key }) => key.startsWith(digits))) found.push(memberMatch(name));
    else if (keyCount > keys.length && digits.length < 64)
      found.push({
        remark: `Only the first ${whole(keys.length)} keys of ${name} were searched. Enter the whole key.`,
      });
  }
  return found;
}

async function findProposals(connection, digits) {
  const all = await firstProposals(connection, () => true);
  return all
    .filter(({ id }) => id.startsWith(digits))
    .map(({ id }) => ({ href: `#proposal/${id}`, text: `Proposal ${id}` }));
}

function nothing(text, digits, { oldestHeight, height }) {
  if (digits === undefined) {
    return section(
      "Not found",
      html("p", {}, "Nothing here is named ", code(inline(text)), "."),
      note("Enter a height, a name, an id or a key. Of a hash, the first 8 hexadecimal digits are enough."),
    );
  }
  const range = `from height ${whole(oldestHeight)} to ${whole(height)}`;
  return section(
    "Not found",
    html(
      "p",
      {},
      "No id begins with ",
      code(digits),
      ` among this node's final blocks, ${range}, their transactions, and the proposals.`,
    ),
    note(
      oldestHeight > 1 ? "An archive node has the earlier blocks. " : "",
      "A block that never became final is not kept.",
    ),
  );
}
