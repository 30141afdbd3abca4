// Logging in with an invitation, and logging out. The session's secret is in a cookie, which this script cannot read.

import { byId, setText } from './dom.js';

export const INVITATION = '#invitation=';

export class Session {
  /** The name of who has logged in, if anybody has. */
  person;

  /** `onChange` is called when the cookie has changed. */
  constructor(onChange) {
    // Only a click redeems the invitation, so that a program that previews the link does not use it up.
    byId('log-in').addEventListener('click', async () => {
      if (!(await post(byId('log-in'), 'login', location.hash.slice(INVITATION.length), byId('invitation-error')))) return;
      location.replace('#requests');
      onChange();
    });
    byId('log-out').addEventListener('click', async () => {
      if (!(await post(byId('log-out'), 'logout', '', byId('session-error')))) return;
      // Nothing that the session has read stays on the page.
      location.reload();
    });
  }

  /** Shows the token of a result of session.get. */
  show(token) {
    this.person = token?.person;
    byId('session').hidden = token === undefined;
    setText(byId('person'), this.person ?? '');
    if (token !== undefined && location.hash === '') location.replace('#requests');
  }
}

/** Returns whether the node has agreed. A second click while it waits does nothing. */
async function post(button, path, body, error) {
  if (button.ariaBusy === 'true') return false;
  button.ariaBusy = 'true';
  try {
    const answer = await fetch(path, { method: 'POST', body });
    setText(error, answer.ok ? '' : `The node answered: ${await answer.text()}`);
    return answer.ok;
  } catch {
    setText(error, 'The node cannot be reached. Try again.');
    return false;
  } finally {
    button.ariaBusy = 'false';
  }
}
