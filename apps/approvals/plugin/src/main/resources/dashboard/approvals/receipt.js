// Saves the receipt of a request or amendment as a file for quorate verify.

import { byId, setText } from "../dom.js";
import { saveReceipt } from "../receipts.js";

export async function downloadReceipt(connection, { summary: { name, amendment }, version }) {
  setText(byId("receipt-error"), "");
  // The name is another member's text, and may end up in a shell.
  const file = `${name.replace(/[^A-Za-z0-9._-]/g, "_").replace(/^[.-]/, "_")}.receipt`;
  try {
    await saveReceipt(connection, { policy: version, [amendment ? "amendment" : "request"]: name }, file);
  } catch (failure) {
    setText(byId("receipt-error"), `The node gave no receipt: ${failure.message}`);
  }
}
