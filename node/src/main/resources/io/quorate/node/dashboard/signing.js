// The form in which an approver of this node's member gets a statement, and hands back its signature.

import { byId, each, html, setText } from './dom.js';

const PERMISSION_DENIED = -32007;
const WITHDRAW = 'withdraw';

/** Only the approver changes what was typed and the statement that is shown. A refresh changes neither. */
export class SigningForm {
  #connection;
  #handlers;
  #choice = byId('choice');
  #signing = byId('signing');
  #decision;
  /** The parameters of the statement that is shown, or is being fetched. Its signature is sent with exactly these. */
  #draft;

  constructor(connection, handlers) {
    this.#connection = connection;
    this.#handlers = handlers;
    this.#choice.addEventListener('input', () => {
      this.#discardDraft();
      this.#offerActions();
    });
    byId('voter').addEventListener('input', () => {
      for (const action of this.#choice.elements.action) action.checked = false;
    });
    onSubmit(this.#choice, () => this.#showStatement());
    onSubmit(this.#signing, () => this.#send());
  }

  /** Offers the form for the current state of a decision. */
  update(decision, member) {
    if (decision.topic !== this.#decision?.topic) this.#reset();
    this.#decision = decision;
    const voters = decision.electors.map(({ instanceId }) => instanceId).filter((name) => name.split('/')[0] === member);
    byId('sign').hidden = voters.length === 0;
    each(byId('voter'), ['', ...voters], (name) => name, (name) => html('option', { value: name }, name || 'Choose your name'), () => {});
    this.#offerActions();
  }

  #reset() {
    this.#choice.reset();
    this.#discardDraft();
  }

  #discardDraft() {
    this.#draft = undefined;
    this.#signing.reset();
    this.#signing.hidden = true;
    URL.revokeObjectURL(byId('download').href);
    for (const id of ['choice-error', 'signing-error', 'sent']) setText(byId(id), '');
  }

  #offerActions() {
    const voter = byId('voter').value;
    const { ballots, takesVotes } = this.#decision.signed;
    const ballot = ballots.find(({ instanceId }) => instanceId === voter);
    const mayVote = voter !== '' && ballot === undefined && takesVotes;
    const mayWithdraw = ballot !== undefined && ballot.withdrawal === undefined;
    for (const action of this.#choice.elements.action) {
      action.disabled = !action.checked && !(action.value === WITHDRAW ? mayWithdraw : mayVote);
    }
    byId('choice-actions').hidden = Array.from(this.#choice.elements.action).every((action) => action.disabled);
    setText(byId('voter-note'), voter === '' ? '' : standing(ballot, this.#decision));
  }

  async #showStatement() {
    const action = this.#choice.elements.action.value;
    const draft = {
      instanceId: byId('voter').value,
      decision: this.#decision.topic,
      value: action === WITHDRAW ? undefined : action,
      comment: byId('comment').value.trim(),
    };
    this.#discardDraft();
    this.#draft = draft;
    try {
      const [{ statement }, { instance }] = await Promise.all([
        this.#connection.call('system.quorum.statement', draft),
        this.#connection.call('system.get_state', { instanceId: draft.instanceId }),
      ]);
      if (draft !== this.#draft) return;
      // The key that signed a vote can always withdraw it.
      const revokedVote = instance.revoked && action === WITHDRAW
        ? this.#decision.signed.ballots.find(({ instanceId }) => instanceId === draft.instanceId)
        : undefined;
      if ((instance.revoked && revokedVote === undefined) || !instance.ssh) {
        setText(byId('choice-error'), instance.revoked
          ? 'Your key is revoked: ask your operator to register a new one.'
          : 'Your key is not an SSH key: use quorate approve, quorate reject or quorate withdraw.');
        return;
      }
      byId('statement').replaceChildren(...statement.match(/[^\n]*\n/g).map((line) => html('span', {}, line)));
      setText(byId('fingerprint'), (revokedVote ?? instance).fingerprint);
      byId('download').href = URL.createObjectURL(new Blob([statement], { type: 'text/plain;charset=utf-8' }));
      setText(byId('send'), `Send the ${noun(draft)}`);
      this.#signing.hidden = false;
      byId('statement').focus();
    } catch (failure) {
      if (draft === this.#draft) setText(byId('choice-error'), `The node gave no statement: ${failure.message}`);
    }
  }

  async #send() {
    const draft = this.#draft;
    const method = draft.value === undefined ? 'system.quorum.relay_withdrawal' : 'system.quorum.relay_vote';
    setText(byId('signing-error'), '');
    try {
      await this.#connection.call(method, { ...draft, signature: byId('signature').value });
      if (draft === this.#draft) {
        this.#reset();
        setText(byId('sent'), `The ${noun(draft)} of ${draft.instanceId} is recorded.`);
        byId('sent').focus();
      }
      this.#handlers.onSent();
    } catch (failure) {
      if (draft === this.#draft) setText(byId('signing-error'), explain(failure));
      if (failure.code === PERMISSION_DENIED) this.#handlers.onDenied();
    }
  }
}

const noun = (draft) => (draft.value === undefined ? 'withdrawal' : 'vote');

function standing(ballot, { status, signed }) {
  if (ballot?.withdrawal !== undefined) return 'Your vote is withdrawn. You cannot vote again.';
  if (ballot !== undefined) return 'You have voted. If you withdraw your vote, you cannot vote again.';
  if (!signed.takesVotes) return 'This request takes no more votes.';
  return status === 'OPEN' ? '' : 'The request is decided. A late vote does not change that, but policies count it.';
}

function explain({ code, message }) {
  if (code === 0) return 'The connection to the node was lost. If the votes do not change once it is back, send again.';
  if (code === PERMISSION_DENIED) return 'Nothing was sent: this needs a token with the scope submit. Enter one at the top of the page, and send again.';
  return `The node answered: ${message}`;
}

/** Runs one submission at a time. The button is not disabled meanwhile, because it would lose the focus. */
function onSubmit(form, work) {
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (form.ariaBusy === 'true') return;
    form.ariaBusy = 'true';
    try {
      await work();
    } finally {
      form.ariaBusy = 'false';
    }
  });
}
