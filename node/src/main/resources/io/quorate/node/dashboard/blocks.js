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
  singleOut,
  table,
  tableRow,
  tone,
  wrapping,
} from "./dom.js";
import { bytes, count, instant, label, misbehaviour, whole } from "./format.js";
import { addBuiltPages } from "./pages.js";
import { receiptButton, verifierLink } from "./receipts.js";
import { fieldsOf, inline } from "./text.js";

const BLOCKS = 20;
const RECENT = 10;
const PAGE = 50;
const UNFOLDED_CALLS = 5;
const LINK = "to-blocks";

/** The list, block or transaction that the address names, if any. */
function route() {
  const list = /^#blocks(?:\?to=(\d{1,15}))?$/.exec(location.hash);
  if (list !== null) return { page: "blocks", link: LINK, title: "Blocks", to: list[1] && Number(list[1]) };
  const block = /^#block\/(\d{1,15})(?:\?from=(\d{1,9}))?$/.exec(location.hash);
  if (block !== null) {
    const height = Number(block[1]);
    return { page: "block", link: LINK, title: `Block ${whole(height)}`, height, from: Number(block[2] ?? 0) };
  }
  // An address may single out one call, and a field within it, such as batch.entries.7.
  const [, id, call, field] =
    /^#tx\/([0-9a-fA-F]{64})(?:\?call=(\d{1,9})(?:&field=([\w.]+))?)?$/.exec(location.hash) ?? [];
  const marked = call && { index: Number(call) - 1, path: field?.split(".") ?? [] };
  return id && { page: "transaction", link: LINK, title: `Transaction ${id.slice(0, 8)}`, id, marked };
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
    const [page, recent, head] = await Promise.all([
      this.#connection.call("chain.blocks", { limit: BLOCKS, toHeight: to }),
      to === undefined ? this.#connection.call("tx.list", { newestFirst: true, limit: RECENT }) : undefined,
      this.#connection.call("chain.head"),
    ]);
    return { sections: [blockList(page, to, head), recent ? recentTransactions(recent) : ""] };
  }

  async #block({ title, height, from }) {
    const head = await this.#connection.call("chain.head");
    if (height > head.height) return { sections: [futureSection(title, height, head)] };
    const header = await this.#connection.find("chain.block", { height, limit: 0 });
    if (header.missing) return { sections: [section(title, html("p", {}, ...pruned(head)))] };
    const receipt = receiptOffer(this.#connection, height);
    if (height === 0) {
      const genesis = note("The genesis block has no leader, transactions or certificate.");
      const offer = head.oldestHeight > 1 ? "" : receipt; // only its descendants prove it
      return { sections: [headerSection(title, header), section("Genesis", genesis, offer)], complete: true };
    }
    const range = { fromHeight: height, toHeight: height, cursor: `${height}:${from}`, limit: PAGE };
    const [certificate, page] = await Promise.all([
      this.#connection.find("chain.certificate", { height }),
      this.#connection.find("tx.list", range),
    ]);
    const leader = memberLink(label(certificate.set?.[header.proposer] ?? { index: header.proposer }));
    return {
      sections: [
        headerSection(title, header, leader),
        certificateSection(certificate, receipt),
        bodySection(header, page, from, head),
      ],
      complete: !certificate.missing,
    };
  }

  async #transaction({ title, id, marked }) {
    const found = await this.#connection.find("tx.inspect", { id, text: true });
    if (!found.missing) {
      return { sections: transactionSections(title, found, marked, this.#connection), complete: !found.withheld };
    }
    const [report, head] = await Promise.all([
      this.#connection.call("tx.get", { id, consistency: "stale" }),
      this.#connection.call("chain.head"),
    ]);
    if (report.height !== undefined) return this.#transaction({ title, id, marked }); // it has just become final
    return { sections: [section(title, facts({ Id: code(id), Status: html("div", {}, ...status(report, head)) }))] };
  }
}

/** A node that began with a snapshot cannot be told from one that has pruned. */
const pruned = ({ oldestHeight }) => [
  "This node has pruned or never had the blocks below ",
  blockLink(oldestHeight),
  ". An archive node has them.",
];

/** What the node knows of a transaction that is in none of its blocks. */
function status({ id, status, reason }, head) {
  const lacking = head.oldestHeight > 1 ? html("p", {}, ...pruned(head)) : "";
  switch (status) {
    case "PENDING":
      return [tone("open", "Pending"), `: ${reason} in block time. Its calls appear here when it is final.`];
    case "EXPIRED":
      return [tone("bad", "Expired"), ": it was not executed, and never will be."];
    case "EXECUTED":
      return ["Executed, in a block that this node lacks. Its outcome is unknown here.", lacking];
    default:
      return [
        "Unknown: it is in none of the blocks that this node has. It may be pending at another node, or may have expired. ",
        "To tell, the node needs its expiry: ",
        code(`quorate tx ${id} --expiry TIME`),
        lacking,
      ];
  }
}

function futureSection(title, height, head) {
  const newest = ["The newest block at this node is ", blockLink(head.height), "."];
  return section(
    title,
    html("p", {}, `Block ${whole(height)} is not final yet. `, ...newest),
    note("This page shows the block as soon as it is final."),
  );
}

function blockList({ blocks, next }, to, head) {
  const transactions = html("span", {}, html("span", { class: "wide" }, "Transactions"));
  transactions.append(html("abbr", { class: "slim", title: "Transactions" }, "Txs"));
  const list = table(["Height", "Id", "Time", "Leader", "Signers", transactions], blocks.map(blockRow));
  for (const { cells } of list.rows) {
    cells[2].className = "wide";
    cells[5].className = "number";
  }
  const end = head.oldestHeight > 1 ? pruned(head) : ["The chain begins with the ", blockLink(0, "genesis block"), "."];
  const part = section("Blocks", blocks.length === 0 ? "" : list, next === undefined ? note(...end) : "");
  part.id = "recent-blocks";
  part.firstChild.append(
    to === undefined ? "" : link("#blocks", "Newest"),
    to < head.height ? link(`#blocks?to=${Math.max(to, head.oldestHeight - 1) + BLOCKS}`, "Newer") : "",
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

function receiptOffer(connection, height) {
  const file = `block-${height}.receipt`;
  return html(
    "div",
    { class: "receipt" },
    receiptButton(connection, { height }, file),
    note("It proves offline that this block is final: ", code(`quorate verify ${file} --chain FILE`)),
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

function bodySection({ height, transactionCount }, { missing, transactions, next }, from, head) {
  if (transactionCount === 0) return section("Transactions", note("This block has none."));
  const title = count(transactionCount, "transaction", "transactions");
  if (missing) return section(title, note("Only the header of this block was kept. ", ...pruned(head)));
  const rows = transactions.map((one) => transactionRow(whole(one.index), one));
  const earlier = Math.max(0, Math.min(from, transactionCount) - PAGE);
  const pager = html(
    "p",
    { class: "pager" },
    from === 0 ? "" : link(`#block/${height}?from=${earlier}`, "Earlier transactions"),
    next === undefined ? "" : link(`#block/${height}?from=${from + rows.length}`, "Later transactions"),
  );
  if (rows.length === 0) return section(title, note(`It has none from index ${whole(from)} on.`), pager);
  const list = table(["Index", "Id", "Member", "Calls and outcome"], rows);
  return pager.childElementCount === 0 ? section(title, list) : section(title, pager, list, pager.cloneNode(true));
}

function transactionRow(position, transaction) {
  const { id, member, callNames } = transaction;
  const calls = wrapping(`${callNames.join(", ") || "no calls"}: `, ...outcome(transaction));
  return tableRow([position, transactionLink(id), wrapping(memberLink(member ?? "–")), calls], id);
}

/** For the caveat of a transaction, or the meaning of one call. */
const verdict = ({ outcome = "succeeded", refused = false } = {}) => tone(refused ? "bad" : "good", outcome);

function outcome({ failure, caveat, slashed }) {
  return [
    failure === undefined ? verdict(caveat) : tone("bad", `failed with ${failure.code}`),
    ...slashed.map(({ name, reason, epoch, view, penalty, stakeLeft }) =>
      html(
        "p",
        {},
        html("span", { "data-tone": "bad" }, "Slashed ", memberLink(name), ` for ${misbehaviour(reason)}`),
        ` in epoch ${whole(epoch)}, view ${whole(view)}: penalty ${whole(penalty)}, stake left ${whole(stakeLeft)}. `,
        html("a", { href: "#evidence" }, "Evidence"),
      ),
    ),
  ];
}

function transactionSections(title, transaction, marked, connection) {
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
      note(
        "This page trusts its node. With the receipt, ",
        code("quorate verify"),
        " or the ",
        verifierLink(),
        " proves the outcome.",
      ),
    ),
  );
  if (withheld)
    return [summary, section("Calls", note("They are withheld, because they may disclose a secret early."))];
  const all = calls.map((call, index) => ({ ...call, title: `Call ${index + 1}: ${call.name}` }));
  const chosen = all[marked?.index];
  const unfolded = (call) =>
    call === chosen ? markedCall(call, marked.path, all) : section(call.title, callFacts(call));
  if (all.length <= UNFOLDED_CALLS) return [summary, ...all.map(unfolded)];
  // Among many calls, those that the reader is likely to look for come first.
  const notable = all.filter(
    (call, index) => call !== chosen && (call.meaning?.outcome !== undefined || index === failure?.operation),
  );
  const others = all.filter((call) => call !== chosen && !notable.includes(call));
  return [
    summary,
    chosen === undefined ? "" : unfolded(chosen),
    ...(notable.length <= UNFOLDED_CALLS
      ? notable.map(unfolded)
      : [foldedCalls(notable, "that the module refused or found repeated")]),
    others.length === 0 ? "" : foldedCalls(others, failure === undefined ? "that succeeded" : "that took no effect"),
  ];
}

/** Marks the field that the address names. Without one, it marks the call, unless that is the only one. */
function markedCall(call, path, all) {
  const part = section(call.title, callFacts(call, path));
  return all.length === 1 || part.querySelector("[aria-current]") ? part : singleOut(part);
}

function foldedCalls(calls, which) {
  const folded = calls.map((call) => {
    const { outcome, page } = call.meaning ?? {};
    const about = outcome !== undefined ? verdict(call.meaning) : page && inline(page.title);
    const line = html("summary", {}, call.title, ...(about ? [" · ", about] : []));
    return html("details", { class: "call" }, line, callFacts(call));
  });
  return section(`${count(calls.length, "call", "calls")} ${which}`, ...folded);
}

function callFacts({ call, result, meaning }, path = []) {
  const { explanation, page } = meaning ?? {};
  return facts({
    Outcome: explanation && html("span", {}, verdict(meaning), `. ${explanation}`),
    See: page && link(`#${page.address}`, inline(page.title)),
    Call: call === undefined ? "It is too long to show." : fieldsOf(call, undefined, path),
    Result: result === undefined ? undefined : fieldsOf(result),
  });
}
