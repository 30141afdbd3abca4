// Saves the receipt of a request or amendment as a file for quorate verify.

import { byId, html, setText } from "../dom.js";

export async function downloadReceipt(connection, { summary: { name, amendment }, version }) {
  setText(byId("receipt-error"), "");
  try {
    const { receipt } = await connection.call("chain.receipt", {
      policy: version,
      [amendment ? "amendment" : "request"]: name,
    });
    const content = Uint8Array.from(receipt.match(/../g), (pair) => parseInt(pair, 16));
    // The name is another member's text, and may end up in a shell.
    const download = `${name.replace(/[^A-Za-z0-9._-]/g, "_").replace(/^[.-]/, "_")}.receipt`;
    const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
    html("a", { href, download }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  } catch (failure) {
    setText(byId("receipt-error"), `The node gave no receipt: ${failure.message}`);
  }
}
