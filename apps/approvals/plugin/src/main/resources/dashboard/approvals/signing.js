// The form in which an approver of any member votes: with a passkey, or by pasting the signature of a statement.

import { callOf, NOUNS, offer } from "./ballots.js";
import { byId, each, html, setText } from "../dom.js";
import { hasPasskeys, signWithPasskey } from "./passkey.js";
import { addressOf } from "./request.js";
import { lines } from "../text.js";

const PERMISSION_DENIED = -32007;
const ARMORED = /-----BEGIN SSH SIGNATURE-----[^-]*-----END SSH SIGNATURE-----/g;

/** Only the approver changes what was typed and the statement that is shown. A refresh changes neither. */
export class SigningForm {
  #connection;
  #files;
  #handlers;
  #choice = byId("choice");
  #signing = byId("signing");
  #buttons = Array.from(byId("choice-actions").querySelectorAll("button"));
  #attempt;
  #related;
  #person;
  /** The keys with which the page itself can sign, on a development chain. */
  #demonstration;
  /** The ballots that remain of the approver's choice. The first is shown, and its signature is sent with exactly its call. */
  #draft;

  constructor(connection, files, handlers) {
    this.#connection = connection;
    this.#files = files;
    this.#handlers = handlers;
    this.#choice.addEventListener("input", () => {
      this.#discardDraft();
      this.#offerActions();
    });
    // Enter in the comment must not choose a vote.
    this.#choice.addEventListener("submit", (event) => event.preventDefault());
    for (const button of this.#buttons) button.addEventListener("click", () => alone(() => this.#begin(button.value)));
    this.#signing.addEventListener("submit", (event) => {
      event.preventDefault();
      // A terminal's text has prompts and messages around the signature, and perhaps older signatures before it.
      const pasted = byId("signature").value;
      alone(() => this.#send(this.#draft, pasted.match(ARMORED)?.pop() ?? pasted));
    });
  }

  /** Offers the form for the current state of an attempt: to the person who has logged in, or else to anybody. */
  update(attempt, related, person, demonstration) {
    if (
      this.#attempt === undefined ||
      addressOf(attempt.summary) !== addressOf(this.#attempt.summary) ||
      person !== this.#person
    ) {
      byId("voter").replaceChildren();
      byId("comment").value = "";
      this.#discardDraft();
    }
    this.#attempt = attempt;
    this.#related = related;
    this.#person = person;
    this.#demonstration = demonstration;
    // The choice is of a key, because in an amendment two keys of one name can belong to different versions.
    const voters =
      person === undefined
        ? [{ key: "" }, ...attempt.voters]
        : attempt.voters
            .filter(({ name }) => name === person)
            .sort((one, other) => this.#rank(one) - this.#rank(other));
    const option = ({ key, name, host }) =>
      html(
        "option",
        { value: key },
        key === "" ? "Choose your name and key" : `${name} (${host === undefined ? "" : "passkey "}${key})`,
      );
    each(
      byId("voter"),
      voters,
      ({ key, name }) => `${key} ${name}`,
      option,
      () => {},
    );
    byId("voter-field").hidden = voters.length === 0;
    this.#offerActions();
  }

  /** An approval that was begun before a file was chosen must not be sent either. */
  onFilesChanged() {
    if (this.#isPrevented(this.#draft?.ballots[0]?.choice)) this.#discardDraft();
    this.#offerActions();
  }

  #isPrevented(choice) {
    return choice === "APPROVE" && this.#files.obstacle !== undefined;
  }

  #canSign(voter) {
    return voter.host === undefined ? voter.key.startsWith("SHA256:") : hasPasskeys && voter.host === location.hostname;
  }

  /** The key with the lowest rank is chosen at first. */
  #rank(voter) {
    if (voter.revoked || !this.#canSign(voter)) return 4;
    return (voter.nextVersionOnly ? 2 : 0) + (voter.host === undefined ? 1 : 0);
  }

  #voter() {
    return this.#attempt.voters.find(({ key }) => key === byId("voter").value);
  }

  #offer() {
    const voter = this.#voter();
    if (voter !== undefined) return offer(this.#attempt, this.#related, voter, (one) => this.#canSign(one));
    return {
      ballots: {},
      note: this.#person === undefined ? "" : `The policy gives ${this.#person} no vote on this attempt.`,
    };
  }

  #offerActions() {
    const { ballots, note } = this.#offer();
    for (const button of this.#buttons)
      button.hidden = !(ballots[button.value]?.length > 0) || this.#isPrevented(button.value);
    setText(byId("obstacle"), ballots["APPROVE"]?.length > 0 ? (this.#files.obstacle ?? "") : "");
    byId("choice-actions").hidden = this.#buttons.every((button) => button.hidden);
    setText(byId("voter-note"), note);
    byId("passkey-note").hidden = this.#voter()?.host === undefined;
    byId("demonstration-note").hidden = !this.#demonstration.has(this.#voter()?.key);
  }

  #discardDraft() {
    this.#draft = undefined;
    this.#hideStatement();
    for (const id of ["signing-error", "sent"]) setText(byId(id), "");
  }

  #hideStatement() {
    this.#signing.reset();
    this.#signing.hidden = true;
    URL.revokeObjectURL(byId("download").href);
  }

  #begin(choice) {
    this.#discardDraft();
    const ballots = this.#offer().ballots[choice];
    this.#draft = { ballots, total: ballots.length, comment: byId("comment").value.replaceAll("\t", "    ").trim() };
    return this.#next(this.#draft);
  }

  async #next(draft) {
    const [ballot] = draft.ballots;
    let statement;
    try {
      ({ statement } = await this.#connection.call("approvals.statement", { call: callOf(ballot, draft.comment) }));
    } catch (failure) {
      this.#fail(draft, `The node gave no statement: ${failure.message}`);
      return;
    }
    if (draft !== this.#draft) return;
    const sign =
      ballot.voter.host === undefined
        ? this.#demonstration.get(ballot.voter.key)
        : (text) => signWithPasskey(text, passkeysOf(ballot));
    if (sign === undefined) {
      this.#showStatement(draft, statement);
      return;
    }
    let signature;
    try {
      signature = await sign(statement);
    } catch (failure) {
      this.#fail(draft, `The ${NOUNS[ballot.choice]} was not signed: ${failure.message}`);
      return;
    }
    if (!this.#isPrevented(ballot.choice)) await this.#send(draft, signature);
  }

  #showStatement({ ballots, total }, statement) {
    const [{ attempt, voter, choice }] = ballots;
    byId("statement").replaceChildren(...statement.split(/(?<=\n)/).map((line) => html("span", {}, ...lines(line))));
    const which =
      total === 1 ? "" : ` on attempt ${attempt.summary.attempt} (${total - ballots.length + 1} of ${total})`;
    setText(byId("statement-title"), `Read and download your ${NOUNS[choice]}${which}`);
    setText(byId("fingerprint"), voter.key);
    byId("download").href = URL.createObjectURL(new Blob([statement], { type: "text/plain;charset=utf-8" }));
    setText(byId("send"), `Send the ${NOUNS[choice]}`);
    this.#signing.hidden = false;
    byId("statement").focus();
  }

  async #send(draft, signature) {
    const [ballot] = draft.ballots;
    setText(byId("signing-error"), "");
    try {
      // A phone may hide the page while it asks for a passkey, which closes the connection.
      await this.#connection.reopened();
      await this.#connection.call("approvals.relay", { call: callOf(ballot, draft.comment), signature });
    } catch (failure) {
      this.#fail(draft, explain(failure));
      if (failure.code === PERMISSION_DENIED) this.#handlers.onDenied();
      return;
    }
    await this.#handlers.onSent();
    if (draft !== this.#draft) return;
    this.#hideStatement();
    draft.ballots.shift();
    const recorded = `The ${NOUNS[ballot.choice]} of ${ballot.voter.name} is recorded`;
    if (draft.ballots.length > 0) {
      setText(
        byId("sent"),
        `${recorded} on attempt ${ballot.attempt.summary.attempt}. Attempt ${draft.ballots[0].attempt.summary.attempt} still needs your signature.`,
      );
      await this.#next(draft);
      return;
    }
    this.#draft = undefined;
    byId("comment").value = "";
    setText(byId("sent"), `${recorded}${draft.total === 1 ? "" : " on both attempts"}.`);
    byId("sent").focus();
  }

  #fail(draft, text) {
    if (draft === this.#draft) setText(byId("signing-error"), text);
  }
}

/** The public keys that can sign a ballot's statement, because a person's devices each have their own. */
function passkeysOf({ attempt, voter }) {
  return attempt.voters
    .filter(
      ({ name, host, nextNumber }) => name === voter.name && host === voter.host && nextNumber === voter.nextNumber,
    )
    .filter(({ nextVersionOnly }) => nextVersionOnly === voter.nextVersionOnly)
    .map(({ publicKey }) => publicKey);
}

function explain({ code, message }) {
  if (code === 0) return "The connection to the node was lost. If the votes do not change once it is back, send again.";
  if (code === PERMISSION_DENIED)
    return "Nothing was sent: this needs a token with the scope relay. Enter one at the top of the page, and send again.";
  return `The node answered: ${message}`;
}

/** Runs one action at a time. The buttons are not disabled meanwhile, because they would lose the focus. */
async function alone(work) {
  const form = byId("sign");
  if (form.dataset.busy === "yes") return;
  form.dataset.busy = "yes";
  try {
    await work();
  } finally {
    form.dataset.busy = "no";
  }
}
