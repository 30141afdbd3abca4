// The form of the verifier's web page. scripts/page.ts bundles this directory into one HTML file.
import { byId } from "./dom.js";
import type { Inputs, Reply } from "./messages.js";
import { hideResult, showResult } from "./result.js";

const form = byId<HTMLFormElement>("inputs");
const progress = byId<HTMLProgressElement>("progress");
const source = URL.createObjectURL(new Blob([byId("worker").textContent], { type: "text/javascript" }));
let worker: Worker | undefined;

function readForm(): Inputs {
  const file = (id: string): File => byId<HTMLInputElement>(id).files![0]!;
  const text = (id: string): string => byId<HTMLInputElement>(id).value.trim();
  return {
    genesis: file("genesis"),
    file: file("file"),
    chainId: text("chain-id"),
    trusted: text("trusted"),
    log: text("log"),
    from: text("from"),
    to: text("to"),
  };
}

/** A verdict must never stand beside inputs that it is not about. */
function reset(): void {
  if (worker) {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  }
  byId("busy").hidden = true;
  hideResult();
}

function receive(reply: Reply): void {
  if ("progress" in reply) {
    progress.value = reply.progress;
    return;
  }
  byId("busy").hidden = true;
  void showResult(reply.verdict);
}

function start(): void {
  reset();
  progress.removeAttribute("value");
  byId("busy").hidden = false;
  worker = new Worker(source);
  worker.onmessage = ({ data }: MessageEvent<Reply>) => receive(data);
  worker.onerror = () => {
    const statement = "The browser could not run the verifier. Open this file in a current browser.";
    receive({ verdict: { kind: "unchecked", title: "Not checked", statement, remarks: [] } });
  };
  worker.postMessage(readForm());
}

form.addEventListener("input", reset);
form.addEventListener("submit", (event) => {
  event.preventDefault();
  start();
});
byId("stop").addEventListener("click", () => {
  reset();
  byId("check").focus();
});
byId("inert").hidden = true;
form.hidden = false;
