// The pages on which approvers read requests, create passkeys, and have the node relay their signed statements.

import { byId, copyButton } from "../dom.js";
import { connection, every, session, showError } from "../main.js";
import { offerPasskeys } from "./passkey.js";
import { LIST } from "./request.js";
import { Requests } from "./requests.js";

session.setHome(LIST, "approve requests");

const requests = new Requests(connection, session, {
  onError: showError,
  onDenied() {
    byId("token").hidden = false;
  },
});
every(1000, () => requests.refresh(), { onAllPages: true });

offerPasskeys();
for (const text of document.querySelectorAll("[data-copy]"))
  text.after(copyButton(text, text.getAttribute("data-copy")));
