// The pages that read the chain: the blocks with the recent transactions, one block, and one transaction.

import {
  code,
  facts,
  html,
  link,
  memberLink,
  memberLinks,
  note,
  section,
  table,
  tableRow,
  tone,
  wrapping,
} from "./dom.js";
import { bytes, count, instant, label, whole } from "./format.js";
import { addBuiltPages } from "./pages.js";
import { receiptButton } from "./receipts.js";
import { fieldsOf, inline } from "./text.js";

const BLOCKS = 20;
const RECENT = 10;
const PAGE = 50;
const LINK = "to-blocks";

/** The list, block or transaction that the address names, if any. */
function route() {
  const list = /^#blocks(?:\?to=(\d{1,15}))?$/.exec(location.hash);
  if (list !== null) return { page: "blocks", link: LINK, title: "Blocks", to: list[1] && Number(list[1]) };
  const block = /^#block\/(\d{1,15})(?:\?cursor=(\d+:\d+))?$/.exec(location.hash);
  if (block !== null) {
    const height = Number(block[1]);
    return { page: "block", link: LINK, title: `Block ${whole(height)}`, height, cursor: block[2] };
  }
  const id = /^#tx\/([0-9a-fA-F]{64})$/.exec(location.hash)?.[1];
  return id === undefined ? undefined : { page: "transaction", link: LINK, title: `Transaction ${id.slice(0, 8)}`, id };
}

export const blockLink = (height, text = whole(height)) => link(`#block/${height}`, text);
export const transactionLink = (id) => link(`#tx/${id}`, code(id.slice(0, 8)));

export class ChainPages {
  #connection;

  constructor(connection, onError) {
    this.#connection = connection;
    const build = (wanted) =>
      wanted.page === "blocks"
        ? this.#list(wanted)
        : wanted.page === "block"
          ? this.#block(wanted)
          : this.#transaction(wanted);
    this.refresh = addBuiltPages(route, build, onError);
  }

  async #list({ to }) {
    const [{ blocks, next }, recent] = await Promise.all([
      this.#connection.call("chain.blocks", { limit: BLOCKS, toHeight: to }),
      to === undefined ? this.#connection.call("tx.list", { newestFirst: true, limit: RECENT }) : undefined,
    ]);
    return { sections: [blockList(blocks, to, next), recent ? recentTransactions(recent) : ""] };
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

function blockList(blocks, to, next) {
  const transactions = html("span", {}, html("span", { class: "wide" }, "Transactions"));
  transactions.append(html("abbr", { class: "slim", title: "Transactions" }, "Txs"));
  const list = table(["Height", "Id", "Time", "Leader", "Signers", transactions], blocks.map(blockRow));
  for (const { cells } of list.rows) {
    cells[2].className = "wide";
    cells[5].className = "number";
  }
  const part = section("Blocks", blocks.length === 0 ? note("This node has no final block here.") : list);
  part.id = "recent-blocks";
  part.firstChild.append(
    to === undefined ? "" : link("#blocks", "Newest"),
    to !== undefined && blocks[0]?.height === to ? link(`#blocks?to=${to + BLOCKS}`, "Newer") : "",
    next === undefined ? "" : link(`#blocks?to=${next}`, "Older"),
  );
  return part;
}

function recentTransactions({ transactions }) {
  const rows = transactions.map((one) => transactionRow(blockLink(one.height), one));
  const part = section(
    "Recent transactions",
    rows.length === 0
      ? note("The recent blocks have none. ", code("quorate tx list"), " searches older ones.")
      : table(["Block", "Id", "Member", "Calls and outcome"], rows),
  );
  part.id = "recent-transactions";
  return part;
}

function blockRow({ height, id, timeMillis, leader, signers, validators, transactionCount }) {
  const names = html("span", { class: "quiet wide signers" }, ...memberLinks(signers?.map(label) ?? []));
  const signed =
    signers === undefined ? [tone("plain", "of a later block")] : [`${signers.length} of ${validators}`, names];
  return tableRow([
    blockLink(height),
    blockLink(height, html("code", { title: id }, id.slice(0, 8), html("span", { class: "wide" }, id.slice(8, 16)))),
    instant(timeMillis),
    wrapping(memberLink(label(leader))),
    html("div", { class: "signed", title: names.textContent }, ...signed),
    whole(transactionCount),
  ]);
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
  return tableRow([position, transactionLink(id), wrapping(memberLink(member ?? "–")), calls], id);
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
      Failure:
        failure &&
        html("span", {}, `Call ${failure.operation + 1} failed, so no call took effect: `, inline(failure.message)),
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
          Call: call === undefined ? "It is too long to show." : fieldsOf(call),
          Result: result === undefined ? undefined : fieldsOf(result),
        }),
      ),
    ),
  ];
}
