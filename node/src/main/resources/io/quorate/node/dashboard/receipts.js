// Saves receipts as files for quorate verify.

import { html, setText } from "./dom.js";
import { withState } from "./patch.js";

/** The receipt of a block is its proof, as JSON. */
async function fetchReceipt(connection, parameters) {
  if ("height" in parameters) return JSON.stringify(await connection.call("chain.proof", parameters));
  const { receipt } = await connection.call("chain.receipt", parameters);
  return Uint8Array.from(receipt.match(/../g), (pair) => parseInt(pair, 16));
}

/** Saves the receipt that these parameters of chain.receipt or chain.proof name. Rejects if the node gives none. */
export async function saveReceipt(connection, parameters, file) {
  const content = await fetchReceipt(connection, parameters);
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  html("a", { href, download: file }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** A button that saves a receipt, and shows beside itself why it could not. */
export function receiptButton(connection, parameters, file) {
  const button = html("button", { type: "button" }, "Download receipt");
  const error = html("span", { role: "alert" });
  button.addEventListener("click", () => {
    setText(error, "");
    saveReceipt(connection, parameters, file).catch((failure) =>
      setText(error, ` The node gave no receipt: ${failure.message}`),
    );
  });
  return withState(JSON.stringify(parameters), html("p", {}, button, error));
}
