// The pages that read the chain: the blocks with the recent transactions, one block, and one transaction.

import {
  byId,
  code,
  each,
  facts,
  html,
  memberLink,
  memberLinks,
  note,
  offerLink,
  section,
  table,
  tableRow,
  tone,
  wrapping,
} from "./dom.js";
import { bytes, count, escaped, instant, label, whole } from "./format.js";
import { addBuiltPages, addPages } from "./pages.js";
import { receiptButton } from "./receipts.js";

const BLOCKS = 20;
const RECENT = 10;
const PAGE = 50;
const LINK = "to-blocks";

function listRoute() {
  const list = /^#blocks(?:\?to=(\d{1,15}))?$/.exec(location.hash);
  return list === null ? undefined : { page: "blocks", link: LINK, title: "Blocks", to: list[1] && Number(list[1]) };
}

/** The block or transaction that the address names, if any. */
function itemRoute() {
  const block = /^#block\/(\d{1,15})(?:\?cursor=(\d+:\d+))?$/.exec(location.hash);
  if (block !== null) {
    const height = Number(block[1]);
    return { page: "block", link: LINK, title: `Block ${whole(height)}`, height, cursor: block[2] };
  }
  const id = /^#tx\/([0-9a-fA-F]{64})$/.exec(location.hash)?.[1];
  return id === undefined ? undefined : { page: "transaction", link: LINK, title: `Transaction ${id.slice(0, 8)}`, id };
}

export const blockLink = (height, text = whole(height)) => html("a", { href: `#block/${height}` }, text);
export const transactionLink = (id) => html("a", { href: `#tx/${id}` }, code(id.slice(0, 8)));

export class ChainPages {
  #connection;
  #refreshItem;
  #listed; // the address whose blocks are shown

  constructor(connection, onError) {
    this.#connection = connection;
    const build = (route) => (route.page === "block" ? this.#block(route) : this.#transaction(route));
    this.#refreshItem = addBuiltPages(itemRoute, build, onError);
    addPages(listRoute);
    addEventListener("hashchange", () => {
      this.#listed = undefined;
      this.#showList().catch(onError);
    });
  }

  async refresh() {
    await Promise.all([this.#refreshItem(), this.#showList()]);
  }

  async #showList() {
    const address = location.hash;
    const route = listRoute();
    if (route === undefined) return;
    // A link must not move away while somebody aims at it.
    const isAimedAt = document.querySelector("#blocks tbody a:hover, #blocks tbody a:focus") !== null;
    if (address === this.#listed && isAimedAt) return;
    const isNewest = route.to === undefined;
    const [{ blocks, next }, { transactions }] = await Promise.all([
      this.#connection.call("chain.blocks", { limit: BLOCKS, toHeight: route.to }),
      isNewest ? this.#connection.call("tx.list", { newestFirst: true, limit: RECENT }) : { transactions: [] },
    ]);
    if (address !== location.hash) return; // the user has moved on
    this.#listed = address;
    showRows(byId("recent-blocks"), blocks, blockRow);
    offerLink("newest-blocks", !isNewest, "#blocks");
    offerLink("newer-blocks", !isNewest && blocks[0]?.height === route.to, `#blocks?to=${route.to + BLOCKS}`);
    offerLink("older-blocks", next !== undefined, `#blocks?to=${next}`);
    byId("recent-transactions").hidden = !isNewest;
    showRows(byId("recent-transactions"), transactions, (one) => transactionRow(blockLink(one.height), one));
  }

  async #block(route) {
    const { title, height, cursor } = route;
    const header = await this.#connection.find("chain.block", { height, limit: 0 });
    if (header.missing) return { sections: [section(title, note(`The node answers: ${header.missing}.`))] };
    if (height === 0) {
      const genesis = note("The genesis block has no leader, transactions or certificate.");
      return { sections: [headerSection(title, header), section("Genesis", genesis)], complete: true };
    }
    const [certificate, page] = await Promise.all([
      this.#connection.find("chain.certificate", { height }),
      this.#connection.find("tx.list", { fromHeight: height, toHeight: height, cursor, limit: PAGE }),
    ]);
    const leader = memberLink(label(certificate.set?.[header.proposer] ?? { index: header.proposer }));
    const receipt = receiptOffer(this.#connection, header, page.transactions?.[0]);
    return {
      sections: [
        headerSection(title, header, leader),
        certificateSection(certificate, receipt),
        bodySection(header, page),
      ],
      complete: !certificate.missing,
    };
  }

  async #transaction(route) {
    const { title, id } = route;
    const found = await this.#connection.find("tx.inspect", { id, text: true });
    if (!found.missing) {
      return { sections: transactionSections(title, found, this.#connection), complete: !found.withheld };
    }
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

function blockRow({ height, id, timeMillis, leader, signers, validators, transactionCount }) {
  const names = html("span", { class: "quiet wide signers" }, ...memberLinks(signers?.map(label) ?? []));
  const signed =
    signers === undefined ? [tone("plain", "of a later block")] : [`${signers.length} of ${validators}`, names];
  const line = tableRow([
    blockLink(height),
    html("code", { title: id }, id.slice(0, 8), html("span", { class: "wide" }, id.slice(8, 16))),
    instant(timeMillis),
    wrapping(memberLink(label(leader))),
    html("div", { class: "signed", title: names.textContent }, ...signed),
    whole(transactionCount),
  ]);
  line.cells[2].className = "wide";
  line.cells[5].className = "number";
  return line;
}

function headerSection(title, header, leader) {
  const part = section(
    title,
    facts({
      Id: code(header.id),
      Time: instant(header.timeMillis),
      Epoch: whole(header.epoch),
      Leader: leader,
      Size: header.height === 0 ? undefined : bytes(header.bodyBytes),
      Parent: header.height === 0 ? undefined : blockLink(header.height - 1, code(header.parentId)),
      "State root": code(header.stateRoot),
    }),
  );
  const previous = header.height === 0 ? [] : [blockLink(header.height - 1, "Previous")];
  part.firstChild.append(...previous, blockLink(header.height + 1, "Next"));
  return part;
}

/** A receipt is about a transaction or a key, and has the header and the certificate of its block. */
function receiptOffer(connection, { height }, transaction) {
  if (transaction === undefined) return "";
  const file = `block-${height}.receipt`;
  return html(
    "div",
    { class: "receipt" },
    receiptButton(connection, { tx: transaction.id }, file),
    note(
      `It proves this block and the outcome of its transaction ${transaction.id.slice(0, 8)}: `,
      code(`quorate verify ${file} --chain FILE`),
    ),
  );
}

/** A post-quantum signature has thousands of digits, so each is folded. */
const signature = (digits) =>
  html("details", { class: "signature" }, html("summary", {}, code(`${digits.slice(0, 16)}…`)), code(digits));

function certificateSection({ missing, height, certifiedHeight, view, signers, signatures, set }, receipt) {
  if (missing) return section("Certificate", note(`The node answers: ${missing}.`));
  const signed = (validator) => signers.includes(validator.index);
  const power = (validators) => whole(validators.reduce((sum, validator) => sum + validator.power, 0));
  const through =
    certifiedHeight === height ? [] : [" through its descendant, block ", blockLink(certifiedHeight), ","];
  const weight = set === undefined ? "" : ` with power ${power(set.filter(signed))} of ${power(set)}`;
  const rows = set?.map((one) =>
    tableRow([
      wrapping(memberLink(label(one))),
      whole(one.power),
      signed(one) ? signature(signatures[signers.indexOf(one.index)]) : tone("plain", "not in the certificate"),
    ]),
  );
  return section(
    "Certificate",
    html("p", {}, "Finalized", ...through, ` in view ${whole(view)}${weight}.`),
    rows === undefined
      ? note("The node lacks the validators of this epoch.")
      : table(["Validator", "Power", "Signature"], rows),
    note(
      "A certificate needs only a quorum, so it can leave out a validator that voted. This page trusts its node, ",
      "and checks no signature. ",
      code(`quorate block ${height} --chain FILE`),
      " checks them against the genesis.",
    ),
    receipt,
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
  return tableRow([position, transactionLink(id), wrapping(memberLink(member ?? "–")), calls]);
}

function outcome({ failure, slashed }) {
  return [
    failure === undefined ? tone("good", "succeeded") : tone("bad", `failed with ${failure.code}`),
    ...slashed.map(({ name, reason, epoch, view, penalty, stakeLeft }) =>
      html(
        "p",
        {},
        html("span", { "data-tone": "bad" }, "Slashed ", memberLink(name), ` for ${reason}`),
        ` in epoch ${whole(epoch)}, view ${whole(view)}: penalty ${whole(penalty)}, stake left ${whole(stakeLeft)}. `,
        html("a", { href: "#evidence" }, "Evidence"),
      ),
    ),
  ];
}

function transactionSections(title, transaction, connection) {
  const { id, height, timeMillis, member, sender, failure, calls, withheld } = transaction;
  const summary = section(
    title,
    facts({
      Id: code(id),
      Outcome: html("div", {}, ...outcome(transaction)),
      Failure: failure && `Call ${failure.operation + 1} failed, so no call took effect: ${failure.message}`,
      Block: blockLink(height),
      Time: instant(timeMillis),
      Member: member && memberLink(member),
      Sender: code(sender),
    }),
    html(
      "div",
      { class: "receipt" },
      receiptButton(connection, { tx: id }, `${id.slice(0, 8)}.receipt`),
      note("This page trusts its node. With the receipt, ", code("quorate verify"), " proves the outcome offline."),
    ),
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

/** JSON that a member has shaped, with its invisible characters as escapes. */
function json(value) {
  return html("pre", { tabindex: "0" }, JSON.stringify(value, null, 2).replace(/[^\n -~]+/gu, escaped));
}
