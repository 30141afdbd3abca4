// The field that finds a height, a block or a transaction, and the page for what it does not find.

import { byId, code, html, note, section } from "./dom.js";
import { whole } from "./format.js";
import { addBuiltPages } from "./pages.js";

const ID = /^#find\/([0-9a-f]{64})$/;

/** Sets up the field. Returns a function that repeats the search which is shown. */
export function addSearch(connection, onError) {
  byId("search").addEventListener("submit", (event) => {
    event.preventDefault();
    const text = byId("search-text").value.trim().toLowerCase();
    // The pages write heights with commas.
    const height = text.replaceAll(",", "");
    location.hash = /^\d{1,15}$/.test(height)
      ? `#block/${height}`
      : `#find/${encodeURIComponent(text.replace(/^0x/, ""))}`;
    byId("search-text").value = "";
  });
  const route = () =>
    location.hash.startsWith("#find/") ? { page: "find", link: "to-blocks", title: "Search" } : undefined;
  return addBuiltPages(route, async () => ({ sections: await search(connection), complete: true }), onError);
}

/** Goes to the block or transaction with the id in the address, or else says what was searched. */
async function search(connection) {
  const address = location.hash;
  const id = ID.exec(address)?.[1];
  if (id === undefined) {
    return [
      section(
        "Not a height or an id",
        note("Enter a height, or all 64 hexadecimal digits of a block's or a transaction's id."),
      ),
    ];
  }
  const [block, { status }, head] = await Promise.all([
    connection.find("chain.block", { id, limit: 0 }),
    connection.call("tx.get", { id, consistency: "stale" }),
    connection.call("chain.head"),
  ]);
  if (block.missing && status === "UNKNOWN") {
    const range = `from height ${whole(head.oldestHeight)} to ${whole(head.height)}`;
    return [
      section(
        "Not found",
        html("p", {}, "No block or transaction has the id ", code(id), ` among this node's final blocks, ${range}.`),
        note(
          head.oldestHeight > 1 ? "An archive node has the earlier blocks. " : "",
          "A block that never became final is not kept.",
        ),
      ),
    ];
  }
  if (location.hash === address) location.replace(block.missing ? `#tx/${id}` : `#block/${block.height}`);
  return [];
}
