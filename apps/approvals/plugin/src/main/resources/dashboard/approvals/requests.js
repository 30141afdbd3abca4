// The pages of requests: their addresses, the two lists, and the polling of whichever is shown.

import { DISCONNECTED } from "../connection.js";
import { demonstrationSigners } from "./demo.js";
import { byId, each, html, mark, memberLink, setText } from "../dom.js";
import { FileComparison } from "./files.js";
import { deadline, whole } from "../format.js";
import { addPages, markCurrent, offer } from "../pages.js";
import { patch } from "../patch.js";
import { downloadReceipt } from "./receipt.js";
import { addressOf, LIST, policyName, showRequest, showStatus, titleOf } from "./request.js";
import { addFinder, withoutWord } from "../search.js";
import { SigningForm } from "./signing.js";
import { quote } from "../text.js";

const PAGE = 24;
const MAX_PAGE = 100;
const SEARCHED = 1_000;
const ADDRESS = new RegExp(`^${LIST}/([^/]+/[^/]+)/(request|amendment)/([^?]+)(?:[?]attempt=([0-9]+))?$`);
const NAME = /^[ -~]{1,128}$/;
const STALE = { consistency: "stale" };

/**
 * What the address names, if it is one of these pages. An attempt has the `wanted` parameters of approvals.get.
 *
 * @returns {{ page: string, link: string, title: string, wanted?: any } | undefined}
 */
function route() {
  if (location.hash === "#passkey") return { page: "passkey", link: "to-passkey", title: "Passkey" };
  const list = { page: "requests", link: "to-requests", title: "Requests" };
  if ([LIST, `${LIST}/`].includes(location.hash)) return list;
  const match = ADDRESS.exec(location.hash);
  if (match === null) return undefined;
  const [, policy, kind, name, attempt] = match;
  try {
    return {
      ...list,
      page: "request",
      wanted: {
        policy,
        amendment: kind === "amendment",
        name: decodeURIComponent(name),
        attempt: attempt && Number(attempt),
      },
    };
  } catch {
    return undefined;
  }
}

const namesIn = (texts) => withoutWord(texts, "request|amendment").filter((name) => NAME.test(name));
const matchOf = (line) => ({ href: addressOf(line), text: `${titleOf(line)}, under the policy ${line.policy}` });

export class Requests {
  #connection;
  #session;
  #form;
  #files = new FileComparison(() => this.#form.onFilesChanged());
  #shown;
  #pages = { waiting: 1, other: 1 };
  #refreshes = 0;

  /** `onError` gets the failures of refreshes that the user has caused, and `onDenied` is told that a token lacks a scope. */
  constructor(connection, session, { onError, onDenied }) {
    const refresh = () => this.refresh().catch(onError);
    this.#connection = connection;
    this.#session = session;
    byId("receipt").addEventListener("click", () => downloadReceipt(connection, this.#shown));
    this.#form = new SigningForm(connection, this.#files, { onSent: refresh, onDenied });
    for (const name of Object.keys(this.#pages)) {
      byId(`${name}-requests`)
        .querySelector("button")
        .addEventListener("click", () => {
          this.#pages[name]++;
          refresh();
        });
    }
    addPages(() => {
      // The previous request must not appear under the address of another, nor be there while the position is restored.
      byId("request-body").hidden = true;
      for (const id of ["request-problem", "receipt-error"]) setText(byId(id), "");
      return route();
    });
    addEventListener("hashchange", refresh);
    addFinder((texts) => this.#named(namesIn(texts)));
    addFinder((texts) => this.#namedAlike(namesIn(texts)), { isCostly: true });
  }

  async refresh() {
    const turn = ++this.#refreshes;
    const { page, wanted } = route() ?? {};
    const [{ member, development }, person] = await Promise.all([
      this.#connection.call("system.identity"),
      this.#session.identify(this.#connection),
    ]);
    const inbox = await this.#connection.call("approvals.waiting", {
      ...(person === undefined ? { member } : { person }),
      ...STALE,
    });
    const others = page === "requests" ? await this.#lists(inbox.policies) : undefined;
    const found = page === "request" ? await this.#find(wanted) : undefined;
    const demonstration = await demonstrationSigners(development ? (found?.attempt?.voters ?? []) : []);
    if (turn !== this.#refreshes) return; // the user has moved on, or has voted since

    const waiting = (person ?? member) === undefined ? [] : inbox.attempts;
    const attention = waiting.length === 0 ? "" : `${whole(waiting.length)}${inbox.complete ? "" : "+"} waiting`;
    setText(byId("waiting-count"), attention);
    // An invited person creates a passkey before there is a policy.
    const isInUse = person !== undefined || page !== undefined || inbox.policies.length + inbox.unknownPins.length > 0;
    offer("to-requests", isInUse, attention);
    offer("to-passkey", isInUse);
    if (others !== undefined) {
      showPins(inbox, person, member);
      showLists(waiting, this.#pages.waiting, others, inbox.asOf.timeMillis);
      markCurrent(byId("requests"));
    }
    if (found === undefined) return;
    setText(byId("request-problem"), found.problem ?? "");
    byId("request-body").hidden = found.problem !== undefined;
    if (found.problem !== undefined) return;
    // Without a number, the next refresh could replace what she has read with a later attempt, which she would then sign.
    if (wanted.attempt === undefined) history.replaceState(history.state, "", addressOf(found.attempt.summary));
    byId("not-pinned").hidden = inbox.policies.includes(found.attempt.summary.policy);
    this.#shown = found.attempt;
    showRequest(found, found.last);
    this.#files.update(found.attempt);
    this.#form.update(found.attempt, found.related, person, demonstration);
  }

  /** One policy after the other, so that many pins do not fill the node's queue of calls. */
  async #lists(policies) {
    const lists = [];
    for (const policy of policies)
      lists.push(await this.#list(policy, true, this.#pages.other), await this.#list(policy, false, this.#pages.other));
    return lists;
  }

  /** The first pages of a policy's requests or amendments, and whether it has `more`. */
  async #list(policy, amendments, pages, limit = PAGE) {
    const lines = [];
    let after;
    for (let page = 0; page < pages && (page === 0 || after !== undefined); page++) {
      const { attempts, next } = await this.#connection.call("approvals.list", {
        policy,
        amendments,
        after,
        limit,
        ...STALE,
      });
      lines.push(...attempts);
      after = next;
    }
    return { lines, more: after !== undefined };
  }

  /** Each pinned policy, once for its amendments and once for its requests. */
  async #searchedLists() {
    const { policies } = await this.#connection.call("approvals.waiting", STALE);
    return policies.flatMap((policy) => [true, false].map((amendments) => ({ policy, amendments })));
  }

  /** The requests and amendments that have exactly one of these names. */
  async #named(names) {
    const found = [];
    for (const list of await this.#searchedLists()) {
      for (const prefix of names) {
        found.push(
          ...(await this.#connection.call("approvals.list", { ...list, prefix, limit: 1, ...STALE })).attempts,
        );
      }
    }
    return found.filter(({ name }) => names.includes(name)).map(matchOf);
  }

  /** The same in other capitals, which the node cannot look up. */
  async #namedAlike(names) {
    const wanted = names.map((name) => name.toLowerCase());
    const found = [];
    for (const { policy, amendments } of await this.#searchedLists()) {
      const { lines, more } = await this.#list(policy, amendments, SEARCHED / MAX_PAGE, MAX_PAGE);
      found.push(...lines.filter(({ name }) => wanted.includes(name.toLowerCase())).map(matchOf));
      if (more)
        found.push({
          remark: `Only the first ${whole(SEARCHED)} names of ${policy} were searched for other capitals.`,
        });
    }
    return found;
  }

  /** The attempt with the `last` one of its name and those `related` to it by a renewal, or the `problem` why there is none to show. */
  async #find(wanted) {
    try {
      const get = (attempt) => this.#connection.call("approvals.get", { ...wanted, attempt, ...STALE });
      const [found, last] = await Promise.all([get(wanted.attempt), get(undefined)]);
      const approved = last.earlier.map(({ summary }) => summary).filter(({ status }) => status === "APPROVED");
      const renewal = [...approved, last.attempt.summary].map(({ attempt }) => attempt);
      const { attempt: shown } = found.attempt.summary;
      const related = await Promise.all(
        (renewal.includes(shown) ? renewal.filter((number) => number !== shown) : []).map(get),
      );
      return { ...found, last: last.attempt.summary, related: related.map(({ attempt }) => attempt) };
    } catch (failure) {
      if (failure.code === DISCONNECTED) throw failure;
      return { problem: `The node cannot show this request: ${failure.message}` };
    }
  }
}

function showPins({ policies, unknownPins, complete }, person, member) {
  byId("no-policy").hidden = policies.length > 0;
  byId("no-pins").hidden = policies.length + unknownPins.length > 0;
  byId("unknown-pins").hidden = unknownPins.length === 0;
  setText(
    byId("unknown-pins"),
    `The chain has no policy ${unknownPins.join(" and no policy ")}. Publish it, or correct the node's setting policies.`,
  );
  byId("waiting-requests").hidden = (person ?? member) === undefined || policies.length === 0;
  byId("other-requests").hidden = policies.length === 0;
  byId("incomplete").hidden = complete;
  const whom = () => (person === undefined ? memberLink(member ?? "") : "you");
  patch(byId("waiting-title"), "Waiting for ", whom());
  patch(byId("waiting-requests").querySelector(".empty"), "Nothing waits for ", whom(), ".");
}

function showLists(waiting, pages, others, now) {
  // Each signer has a page of their own, so that one's flood of requests leaves room for those of the others.
  const counts = new Map();
  const shown = waiting.filter(({ policy, signer }) => {
    const key = `${policy} ${signer}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return counts.get(key) <= pages * PAGE;
  });
  showList(byId("waiting-requests"), { lines: shown, more: shown.length < waiting.length, waits: "yes", now });
  const above = new Set(waiting.map(addressOf));
  const lines = others.flatMap((list) => list.lines).filter((line) => !above.has(addressOf(line)));
  showList(byId("other-requests"), { lines, more: others.some((list) => list.more), waits: "no", now });
}

function showList(section, { lines, more, waits, now }) {
  section.querySelector(".empty").hidden = lines.length > 0 || more;
  section.querySelector("button").hidden = !more;
  each(section.querySelector("ul"), lines, addressOf, card, (item, line) => {
    mark(item, "waits", waits);
    fillCard(item, line, now);
  });
}

function card(line) {
  return html(
    "li",
    {},
    html("h3", {}, html("a", { href: addressOf(line), class: "foreign" })),
    html("p", { class: "status" }),
    html("p", { class: "foreign summary" }),
    html("p", { class: "quiet rules" }),
    html("p", { class: "more asked" }),
  );
}

function fillCard(item, line, now) {
  const [title, status, summary, rules, asked] = item.children;
  const waits = line.status === "WAITING";
  quote(title.firstElementChild, titleOf(line), "");
  showStatus(status, line);
  quote(summary, line.title, "");
  patch(
    rules,
    policyName(line.policy),
    ` · opened by ${line.signer}`,
    waits ? ` · deadline ${deadline(line.deadlineMillis, now)}` : "",
  );
  setText(asked, waits ? `Missing: ${line.missing.join(", ")}` : "");
}
