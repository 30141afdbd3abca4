// Logging in with an invitation, and logging out. The session's secret is in a cookie, which this script cannot read.

import { byId, setText } from "./dom.js";
import { addPages } from "./pages.js";

const INVITATION = "#invitation=";

export class Session {
  #home = "#node";

  /** `onChange` is called when the cookie has changed. */
  constructor(onChange) {
    addPages(() => (location.hash.startsWith(INVITATION) ? { page: "invitation", title: "Invitation" } : undefined));
    // Only a click redeems the invitation, so that a program that previews the link does not use it up.
    byId("log-in").addEventListener("click", async () => {
      if (!(await post(byId("log-in"), "login", location.hash.slice(INVITATION.length), byId("invitation-error"))))
        return;
      location.replace(this.#home);
      onChange();
    });
    byId("log-out").addEventListener("click", async () => {
      if (!(await post(byId("log-out"), "logout", "", byId("session-error")))) return;
      // Nothing that the session has read stays on the page.
      location.reload();
    });
  }

  /** Sets the address that a person sees first after logging in, and the words that follow "You are invited to". */
  setHome(address, purpose) {
    this.#home = address;
    for (const text of document.querySelectorAll(".purpose")) setText(text, purpose);
  }

  /** Shows and returns the name of who has logged in, if anybody has. */
  async identify(connection) {
    const { token } = await connection.call("session.get");
    const person = token?.person;
    show(person);
    if (person !== undefined && location.hash === "") location.replace(this.#home);
    return person;
  }

  /** The node has refused the cookie, if there is one. */
  end() {
    show(undefined);
  }
}

function show(person) {
  byId("session").hidden = person === undefined;
  setText(byId("person"), person ?? "");
  byId("replaces").hidden = person === undefined;
  setText(
    byId("replaces"),
    `You are logged in as ${person}. This link ends that session, so use it only if you have asked for it.`,
  );
}

/** Returns whether the node has agreed. A second click while it waits does nothing. */
async function post(button, path, body, error) {
  if (button.ariaBusy === "true") return false;
  button.ariaBusy = "true";
  try {
    const answer = await fetch(path, { method: "POST", body });
    setText(error, answer.ok ? "" : `The node answered: ${await answer.text()}`);
    return answer.ok;
  } catch {
    setText(error, "The node cannot be reached. Try again.");
    return false;
  } finally {
    button.ariaBusy = "false";
  }
}
