// The pages that read the chain: the recent blocks and transactions, one block, and one transaction.

import { byId, each, html } from "./dom.js";
import { count, escaped, label, whole } from "./format.js";
import { addPages } from "./pages.js";

const RECENT = 10;
const PAGE = 50;
const NOT_FOUND = -32003;

/** What the address names, if it is one of these pages. */
function chainRoute() {
  const link = "to-blocks";
  if (location.hash === "#blocks") return { page: "blocks", link, title: "Blocks" };
  const block = /^#block\/(\d{1,15})(?:\?cursor=(\d+:\d+))?$/.exec(location.hash);
  if (block !== null) {
    const height = Number(block[1]);
    return { page: "block", link, title: `Block ${whole(height)}`, height, cursor: block[2] };
  }
  const id = /^#tx\/([0-9a-fA-F]{64})$/.exec(location.hash)?.[1];
  return id === undefined ? undefined : { page: "transaction", link, title: `Transaction ${id.slice(0, 8)}`, id };
}

export const blockLink = (height, text = whole(height)) => html("a", { href: `#block/${height}` }, text);

export class ChainPages {
  #connection;
  #refreshes = 0;
  #complete = false; // whether the page shows something final, which needs no further call

  constructor(connection, onError) {
    this.#connection = connection;
    addPages(chainRoute);
    addEventListener("hashchange", () => {
      this.#complete = false;
      for (const page of ["block", "transaction"]) byId(page).replaceChildren();
      this.refresh().catch(onError);
    });
  }

  async refresh() {
    const turn = ++this.#refreshes;
    const route = chainRoute();
    if (route === undefined || this.#complete) return;
    if (route.page === "blocks") {
      await this.#showRecent();
      return;
    }
    const { sections, complete } = await (route.page === "block" ? this.#block(route) : this.#transaction(route));
    if (turn !== this.#refreshes) return; // the user has moved on
    this.#complete = complete;
    const page = byId(route.page);
    if (page.textContent !== sections.map((part) => part.textContent).join("")) page.replaceChildren(...sections);
  }

  /** The result of a call, or as `missing` the node's reason why there is none. */
  async #find(method, params) {
    try {
      return await this.#connection.call(method, params);
    } catch (failure) {
      if (failure.code !== NOT_FOUND) throw failure;
      return { missing: failure.message };
    }
  }

  async #showRecent() {
    // A link must not move away while somebody aims at it.
    if (byId("blocks").querySelector("a:focus-visible, a:hover") !== null) return;
    const [{ blocks }, { transactions }] = await Promise.all([
      this.#connection.call("chain.blocks", { limit: RECENT }),
      this.#connection.call("tx.list", { newestFirst: true, limit: RECENT }),
    ]);
    showRows(byId("recent-blocks"), blocks, (block) =>
      tableRow([
        blockLink(block.height),
        instant(block.timeMillis),
        wrapping(label(block.leader)),
        whole(block.transactionCount),
      ]),
    );
    showRows(byId("recent-transactions"), transactions, (one) => transactionRow(blockLink(one.height), one));
  }

  async #block(route) {
    const { title, height, cursor } = route;
    const header = await this.#find("chain.block", { height, limit: 0 });
    if (header.missing) return { sections: [section(title, note(`The node answers: ${header.missing}.`))] };
    if (height === 0) {
      const genesis = note("The genesis block has no leader, transactions or certificate.");
      return { sections: [headerSection(title, header), section("Genesis", genesis)], complete: true };
    }
    const [certificate, page] = await Promise.all([
      this.#find("chain.certificate", { height }),
      this.#find("tx.list", { fromHeight: height, toHeight: height, cursor, limit: PAGE }),
    ]);
    const leader = label(certificate.set?.[header.proposer] ?? { index: header.proposer });
    return {
      sections: [headerSection(title, header, leader), certificateSection(certificate), bodySection(header, page)],
      complete: !certificate.missing,
    };
  }

  async #transaction(route) {
    const { title, id } = route;
    const found = await this.#find("tx.inspect", { id });
    if (!found.missing) return { sections: transactionSections(title, found), complete: !found.withheld };
    const { status, height } = await this.#connection.call("tx.get", { id, consistency: "stale" });
    if (height !== undefined) return { sections: [] }; // it has just become final, and the next refresh shows it
    const meaning = {
      PENDING: "It is pending. Its calls appear here when it is final.",
      EXPIRED: "It expired without being executed.",
      EXECUTED: "It was executed in a block that this node does not have. An archive node has it.",
      UNKNOWN: "It is in none of the blocks that this node has. Check the id, or ask an archive node.",
    };
    return { sections: [section(title, facts({ Id: code(id), Status: meaning[status] }))] };
  }
}

function showRows(list, items, make) {
  list.querySelector(".empty").hidden = items.length > 0;
  list.querySelector("table").hidden = items.length === 0;
  each(
    list.querySelector("tbody"),
    items,
    (item) => item.id,
    make,
    () => {},
  );
}

function headerSection(title, header, leader) {
  const part = section(
    title,
    facts({
      Id: code(header.id),
      Time: instant(header.timeMillis),
      Epoch: whole(header.epoch),
      Leader: leader,
      "State root": code(header.stateRoot),
    }),
  );
  const previous = header.height === 0 ? [] : [blockLink(header.height - 1, "Previous")];
  part.firstChild.append(...previous, blockLink(header.height + 1, "Next"));
  return part;
}

function certificateSection({ missing, height, certifiedHeight, view, signers, set }) {
  if (missing) return section("Certificate", note(`The node answers: ${missing}.`));
  const signed = (validator) => signers.includes(validator.index);
  const power = (validators) => whole(validators.reduce((sum, validator) => sum + validator.power, 0));
  const through =
    certifiedHeight === height ? [] : [" through its descendant, block ", blockLink(certifiedHeight), ","];
  const weight = set === undefined ? "" : ` with power ${power(set.filter(signed))} of ${power(set)}`;
  const rows = set?.map((one) =>
    tableRow([
      wrapping(label(one)),
      whole(one.power),
      signed(one) ? tone("good", "signed") : tone("plain", "not in the certificate"),
    ]),
  );
  return section(
    "Certificate",
    html("p", {}, "Finalized", ...through, ` in view ${whole(view)}${weight}.`),
    rows === undefined
      ? note("The node lacks the validators of this epoch.")
      : table(["Validator", "Power", "Vote"], rows),
    note(
      "A certificate needs only a quorum, so it can leave out a validator that voted. This page trusts its node, ",
      "and checks no signature. ",
      code(`quorate block ${height} --chain FILE`),
      " checks them against the genesis.",
    ),
  );
}

function bodySection({ height, transactionCount }, { missing, transactions, next }) {
  if (transactionCount === 0) return section("Transactions", note("This block has none."));
  const title = count(transactionCount, "transaction", "transactions");
  if (missing) return section(title, note(`The node answers: ${missing}.`));
  const rows = transactions.map((one) => transactionRow(whole(one.index), one));
  const more =
    next === undefined ? [] : [html("a", { href: `#block/${height}?cursor=${next}` }, "Further transactions")];
  return section(title, table(["Index", "Id", "Member", "Calls and outcome"], rows), ...more);
}

function transactionRow(position, transaction) {
  const { id, member, callNames } = transaction;
  const calls = wrapping(`${callNames.join(", ") || "no calls"}: `, ...outcome(transaction));
  return tableRow([position, html("a", { href: `#tx/${id}` }, code(id.slice(0, 8))), wrapping(member ?? "–"), calls]);
}

function outcome({ failure, slashed }) {
  return [
    failure === undefined ? tone("good", "succeeded") : tone("bad", `failed with ${failure.code}`),
    ...slashed.map(({ name, reason, epoch, view, penalty, stakeLeft }) =>
      html(
        "p",
        {},
        tone("bad", `Slashed ${name} for ${reason}`),
        ` in epoch ${whole(epoch)}, view ${whole(view)}: penalty ${whole(penalty)}, stake left ${whole(stakeLeft)}`,
      ),
    ),
  ];
}

function transactionSections(title, transaction) {
  const { id, height, timeMillis, member, sender, failure, calls, withheld } = transaction;
  const summary = section(
    title,
    facts({
      Id: code(id),
      Outcome: html("div", {}, ...outcome(transaction)),
      Failure: failure && `Call ${failure.operation + 1} failed, so no call took effect: ${failure.message}`,
      Block: blockLink(height),
      Time: instant(timeMillis),
      Member: member,
      Sender: code(sender),
    }),
    note("This page trusts its node. ", code("quorate receipt --tx ID"), " fetches a proof of the outcome."),
  );
  if (withheld)
    return [summary, section("Calls", note("They are withheld, because they may disclose a secret early."))];
  return [
    summary,
    ...calls.map(({ name, call, result }, index) =>
      section(
        `Call ${index + 1}: ${name}`,
        facts({
          Call: call === undefined ? "It is too long to show." : json(call),
          Result: result === undefined ? undefined : json(result),
        }),
      ),
    ),
  ];
}

// ---- elements

const code = (text) => html("code", {}, text);
const note = (...parts) => html("p", { class: "quiet" }, ...parts);
const wrapping = (...parts) => html("div", { class: "name" }, ...parts);
const tone = (name, text) => html("span", { "data-tone": name }, text);
export const instant = (millis) => new Date(millis).toISOString().replace("T", " ").replace("Z", " UTC");
const tableRow = (cells) => html("tr", {}, ...cells.map((cell) => html("td", {}, cell)));

function section(title, ...content) {
  return html("section", {}, html("div", { class: "head" }, html("h2", {}, title)), ...content);
}

function table(headings, rows) {
  const head = html("tr", {}, ...headings.map((text) => html("th", { scope: "col" }, text)));
  return html("table", {}, html("thead", {}, head), html("tbody", {}, ...rows));
}

function facts(values) {
  return html(
    "dl",
    {},
    ...Object.entries(values)
      .filter(([, value]) => value !== undefined)
      .flatMap(([name, value]) => [html("dt", {}, name), html("dd", { class: "foreign" }, value)]),
  );
}

/** JSON that a member has shaped, with its invisible characters as escapes. */
function json(value) {
  return html("pre", { tabindex: "0" }, JSON.stringify(value, null, 2).replace(/[^\n -~]+/gu, escaped));
}
