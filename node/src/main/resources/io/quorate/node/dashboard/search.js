// The field that finds a height, a name or an id, and the page for what it finds several or none of.

import { byId, code, facts, html, link, memberLinks, note, section } from "./dom.js";
import { whole } from "./format.js";
import { firstProposals } from "./governance.js";
import { addBuiltPages, go } from "./pages.js";
import { inline } from "./text.js";

const STALE = { consistency: "stale" };

const finders = [];

/** Lets the search find more. `find` gets the text, and returns the `href` and `text` of each page that matches. */
export function addFinder(find) {
  finders.push(find);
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

/** What was typed, without what sticks to a copied word: invisible characters, quotes, punctuation and the ellipsis of a shortened id. */
function searched() {
  try {
    return decodeURIComponent(location.hash.slice("#find/".length))
      .replace(/\p{Cf}/gu, "")
      .replace(/^[\s"'`“”‘’(<….]+|[\s"'`“”‘’)>….,;:]+$/g, "");
  } catch {
    return "";
  }
}

/** Goes to the only page that matches the address, or else lists all that do. A later match does not take the user away. */
async function search(connection, isShown) {
  const address = location.hash;
  const text = searched();
  // A number may be grouped, or broken over lines, and may follow the word that a command prints before it.
  const compact = text.toLowerCase().replace(/^(?:block|height|transaction|tx|proposal|id)[\s:]+|^#|\s/g, "");
  const digits = /^(?:0x)?([0-9a-f]{8,64})$/.exec(compact)?.[1];
  const [head, proposals, ...matches] = await Promise.all([
    connection.call("chain.head"),
    digits === undefined ? [] : findProposals(connection, digits),
    findMembers(connection, text, digits),
    digits === undefined ? [] : findOnChain(connection, digits),
    ...finders.map((find) => find(text)),
  ]);
  // The pages write heights with commas. A shortened id may look like a height that the chain is far from.
  const number = compact.replace(/[,_]/g, "");
  const height = /^\d{1,15}$/.test(number) ? Number(number) : undefined;
  const isHeight = height !== undefined && (digits === undefined || (height <= head.height && !number.startsWith("0")));
  const pages = [
    ...(isHeight ? [{ href: `#block/${height}`, text: `Block ${whole(height)}` }] : []),
    ...matches.flat(),
  ];
  if (!isShown && pages.length === 1 && proposals.length === 0) {
    if (location.hash === address) location.replace(pages[0].href);
    return [];
  }
  if (pages.length + proposals.length === 0) return [nothing(text, digits, head)];
  const links = pages.map(({ href, text }) => html("li", {}, link(href, inline(text))));
  return [
    ...(links.length === 0 ? [] : [section("Matches", html("ul", {}, ...links))]),
    ...proposals.map(proposalSection),
  ];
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

/** By name, by the first digits of the owner key or the consensus key, by any whole key, or by the end of a validator's peer id. */
async function findMembers(connection, text, digits) {
  const [{ members }, { validators }, { peers }, holder] = await Promise.all([
    connection.call("member.list", STALE),
    connection.call("consensus.validators"),
    connection.call("net.peers"),
    digits?.length === 64 ? connection.find("member.get", { key: digits, limit: 0, ...STALE }) : {},
  ]);
  const begins = (key) => digits !== undefined && key.startsWith(digits);
  const names = new Set([
    ...members
      .filter(({ name, owner }) => name.toLowerCase() === text.toLowerCase() || begins(owner))
      .map(({ name }) => name),
    ...validators.filter(({ publicKey }) => begins(publicKey)).map(({ name }) => name),
    ...peers.filter(({ id }) => text.length >= 8 && id.endsWith(text)).map(({ validator }) => validator),
    holder.member?.name,
  ]);
  return members
    .filter(({ name }) => names.has(name))
    .map(({ name }) => ({ href: `#member/${name}`, text: `Member ${name}` }));
}

async function findProposals(connection, digits) {
  const all = await firstProposals(connection, () => true);
  const matches = all.filter(({ id }) => id.startsWith(digits));
  const inFull = async (one) => ({ ...one, ...(await connection.call("proposal.get", { id: one.id, ...STALE })) });
  return Promise.all(matches.map(inFull));
}

function proposalSection({ id, status, lines, approvals }) {
  const names = (voters) => html("span", {}, ...memberLinks(voters.map(({ member }) => member)));
  return section(
    "Proposal",
    facts({
      Id: code(id),
      Status: status,
      Actions: html("ul", {}, ...lines.map((line) => html("li", {}, inline(line)))),
      Approved: approvals && names(approvals.given),
      Missing: approvals && names(approvals.missing),
    }),
  );
}

function nothing(text, digits, { oldestHeight, height }) {
  if (digits === undefined) {
    return section(
      "Not found",
      html("p", {}, "Nothing here is named ", code(inline(text)), "."),
      note("Enter a height, a name, or at least the first 8 hexadecimal digits of an id."),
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
