// Saves receipts as files for quorate verify and the offline verifier.

import { html, link, setText } from "./dom.js";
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

/**
 * A button that saves a receipt, and shows beside itself why it could not.
 * @param {import("./connection.js").Connection} connection
 * @param {object} parameters
 * @param {string} file
 * @param {{ label?: string, small?: boolean }} [look]
 * @returns {HTMLElement}
 */
export function receiptButton(connection, parameters, file, { label = "Download receipt", small = false } = {}) {
  const button = html("button", { type: "button", ...(small && { class: "small" }) }, label);
  const error = html("span", { role: "alert" });
  button.addEventListener("click", () => {
    setText(error, "");
    saveReceipt(connection, parameters, file).catch((failure) =>
      setText(error, ` The node gave no receipt: ${failure.message}`),
    );
  });
  return withState(JSON.stringify(parameters), html(small ? "span" : "p", {}, button, error));
}

/** @returns {HTMLElement} */
export const verifierLink = () => link("dashboard/quorate-verify.html", "offline verifier");
