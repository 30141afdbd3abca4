// The form in which an approver of any member gets a statement, and hands back its signature.

import { byId, each, html, setText } from './dom.js';
import { escaped } from './format.js';
import { addressOf } from './request.js';

const PERMISSION_DENIED = -32007;
const NOUNS = { APPROVE: 'approval', REJECT: 'rejection', WITHDRAW: 'withdrawal' };

/** Only the approver changes what was typed and the statement that is shown. A refresh changes neither. */
export class SigningForm {
  #connection;
  #handlers;
  #choice = byId('choice');
  #signing = byId('signing');
  #attempt;
  /** The statement that is shown, or is being fetched. Its signature is sent with exactly its `call`. */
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

  /** Offers the form for the current state of an attempt. */
  update(attempt) {
    const { summary, voters } = attempt;
    if (this.#attempt === undefined || addressOf(summary) !== addressOf(this.#attempt.summary)) this.#reset();
    this.#attempt = attempt;
    // The choice is of a key, because in an amendment two keys of one name can belong to different versions.
    const option = ({ key, name }) => html('option', { value: key }, key === '' ? 'Choose your name and key' : `${name} (${key})`);
    each(byId('voter'), [{ key: '' }, ...voters], ({ key, name }) => `${key} ${name}`, option, () => {});
    this.#offerActions();
  }

  #voter() {
    return this.#attempt.voters.find(({ key }) => key === byId('voter').value);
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
    const voter = this.#voter();
    const { actions, note } = voter === undefined ? { actions: [], note: '' } : offer(this.#attempt, voter);
    for (const action of this.#choice.elements.action) action.disabled = !action.checked && !actions.includes(action.value);
    byId('choice-actions').hidden = Array.from(this.#choice.elements.action).every((action) => action.disabled);
    setText(byId('voter-note'), note);
  }

  async #showStatement() {
    const voter = this.#voter();
    const { policy, name, amendment, attempt } = this.#attempt.summary;
    const choice = this.#choice.elements.action.value;
    const comment = byId('comment').value.replaceAll('\t', '    ').trim();
    const cast = {
      attempt: { name: { policy, name, amendment }, number: attempt },
      vote: { signer: voter.name, number: voter.nextNumber, choice, comment },
    };
    const draft = { call: choice === 'APPROVE' ? { approve: cast } : { oppose: cast }, noun: NOUNS[choice], signer: voter.name };
    this.#discardDraft();
    this.#draft = draft;
    try {
      const { statement } = await this.#connection.call('approvals.statement', { call: draft.call });
      if (draft !== this.#draft) return;
      // Only a comment can have characters outside ASCII.
      const lines = statement.split('\n').slice(0, -1).map((line) => (line.startsWith('comment: ') ? escaped(line) : line));
      byId('statement').replaceChildren(...lines.map((line) => html('span', {}, `${line}\n`)));
      setText(byId('fingerprint'), voter.key);
      byId('download').href = URL.createObjectURL(new Blob([statement], { type: 'text/plain;charset=utf-8' }));
      setText(byId('send'), `Send the ${draft.noun}`);
      this.#signing.hidden = false;
      byId('statement').focus();
    } catch (failure) {
      if (draft === this.#draft) setText(byId('choice-error'), `The node gave no statement: ${failure.message}`);
    }
  }

  async #send() {
    const draft = this.#draft;
    setText(byId('signing-error'), '');
    try {
      await this.#connection.call('approvals.relay', { call: draft.call, signature: byId('signature').value });
      if (draft === this.#draft) {
        this.#reset();
        setText(byId('sent'), `The ${draft.noun} of ${draft.signer} is recorded.`);
        byId('sent').focus();
      }
      this.#handlers.onSent();
    } catch (failure) {
      if (draft === this.#draft) setText(byId('signing-error'), explain(failure));
      if (failure.code === PERMISSION_DENIED) this.#handlers.onDenied();
    }
  }
}

/** The actions that make sense for a key, and a note for its holder. The node has the last word. */
function offer({ summary: { status }, votes }, { name, key, revoked }) {
  if (status === 'IN_EFFECT' || status === 'SUPERSEDED') return { actions: [], note: 'This amendment takes no more votes.' };
  if (!key.startsWith('SHA256:')) return { actions: [], note: 'This is not an SSH key: use quorate approve, quorate reject or quorate withdraw.' };
  const standing = votes.filter((vote) => vote.signer === name && vote.standing === 'STANDS' && vote.choice !== 'WITHDRAW');
  const own = standing.find((vote) => vote.key === key);
  if (revoked) {
    return own === undefined
      ? { actions: [], note: 'This key is revoked: use another one, or have the policy amended.' }
      : { actions: ['WITHDRAW'], note: 'This key is revoked, and can only withdraw its vote.' };
  }
  const takesApprovals = ['WAITING', 'APPROVED', 'REJECTED'].includes(status);
  const actions = [...(takesApprovals ? ['APPROVE'] : []), 'REJECT', ...(standing.length > 0 ? ['WITHDRAW'] : [])];
  return {
    actions: actions.filter((action) => action !== own?.choice),
    note: standing.length > 0 ? `Your ${NOUNS[(own ?? standing[0]).choice]} stands. A new statement replaces it.` : '',
  };
}

function explain({ code, message }) {
  if (code === 0) return 'The connection to the node was lost. If the votes do not change once it is back, send again.';
  if (code === PERMISSION_DENIED) return 'Nothing was sent: this needs a token with the scope relay. Enter one at the top of the page, and send again.';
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
