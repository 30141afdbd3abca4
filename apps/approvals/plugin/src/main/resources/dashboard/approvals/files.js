// Compares the approver's own files with the subjects of a request. The files do not leave the browser.

import { byId, code, html, mark, setText } from "../dom.js";
import { bytes, count, whole } from "../format.js";
import { addressOf } from "./request.js";
import { inline } from "../text.js";

const WORKER = "./digest.js";
const scripts = globalThis.trustedTypes?.createPolicy("worker", {
  createScriptURL: () => new URL(WORKER, import.meta.url).href,
});

export class FileComparison {
  #address;
  #subjects = [];
  /** The names of the subjects that a file has matched. */
  #matched = new Set();
  /** The names of the files whose last comparison has failed. */
  #unmatched = new Set();
  #pending = 0;
  #onChange;
  #queue = Promise.resolve();
  #abort = new AbortController();

  constructor(onChange) {
    this.#onChange = onChange;
    byId("files").addEventListener("change", ({ target }) => {
      this.#add(target.files);
      target.value = "";
    });
    // The whole page takes a file, because a browser would leave the page to show one that is dropped beside the target.
    for (const type of ["dragover", "dragleave", "drop"]) {
      addEventListener(type, (/** @type {DragEvent} */ event) => {
        if (!event.dataTransfer.types.includes("Files")) return;
        event.preventDefault();
        mark(byId("drop"), "over", type === "dragover" ? "yes" : "no");
        if (type === "drop" && byId("drop").offsetParent !== null) this.#add(event.dataTransfer.files);
      });
    }
  }

  /** Why the approver cannot approve now; undefined if their files do not prevent it. */
  get obstacle() {
    if (this.#pending > 0) return "You cannot approve while your files are being compared.";
    if (this.#unmatched.size === 0) return undefined;
    return (
      "You cannot approve while a file does not match. Find out why, or reject. " +
      "If you chose the wrong file, reload the page."
    );
  }

  /** Forgets the files if this is another attempt. */
  update({ summary, subjects }) {
    if (addressOf(summary) !== this.#address) {
      this.#address = addressOf(summary);
      this.#subjects = subjects;
      this.#abort.abort();
      this.#abort = new AbortController();
      this.#pending = 0;
      this.#matched.clear();
      this.#unmatched.clear();
      byId("file-results").replaceChildren();
    }
    this.#show();
  }

  #add(files) {
    const { signal } = this.#abort;
    for (const file of files) {
      const progress = html("progress", { max: Math.max(1, file.size), value: 0, "aria-label": "Hashing" });
      const result = html("p", { class: "foreign", role: "status" });
      byId("file-results").append(
        html(
          "li",
          {},
          html("p", { class: "foreign quiet" }, inline(file.name), ` (${bytes(file.size)})`),
          progress,
          result,
        ),
      );
      this.#pending++;
      this.#queue = this.#queue.then(async () => {
        const digest = await digestOf(file, signal, (done) => {
          progress.value = done;
        });
        if (signal.aborted) return;
        this.#pending--;
        const { matched, good, sentence } = compare(file.name, digest, this.#subjects, this.#matched);
        for (const { name } of matched) this.#matched.add(name);
        if (good) this.#unmatched.delete(file.name);
        else this.#unmatched.add(file.name);
        progress.remove();
        result.append(...sentence);
        mark(result, "tone", good ? "good" : "bad");
        this.#show();
        this.#onChange();
      });
    }
    this.#onChange();
  }

  #show() {
    for (const item of byId("subject-list").children)
      mark(item, "matched", this.#matched.has(item.dataset.key) ? "yes" : "no");
    const all = this.#subjects.length;
    const wrong = this.#unmatched.size;
    byId("compared").hidden = all === 0;
    setText(
      byId("compared"),
      `${wrong === 0 ? "" : `${count(wrong, "file does", "files do")} not match. `}Subjects matched by your files: ${whole(this.#matched.size)} of ${whole(all)}.`,
    );
    mark(byId("compared"), "tone", wrong > 0 ? "bad" : this.#matched.size === all ? "good" : "open");
  }
}

/**
 * The subjects that a file matches by name and digest, and the parts of a sentence that says so. A gate, too, compares both. The browser does
 * not tell the file's directory, so a subject of that name in any directory is compared, and each that differs is named.
 * A file that matches one of them need not match those that other files have `settled`.
 */
function compare(fileName, digest, subjects, settled) {
  if (digest === undefined) return { matched: [], good: false, sentence: ["The browser cannot read this file."] };
  const named = subjects.filter(({ name }) => name.split("/").pop() === fileName);
  const matched = named.filter(({ sha256 }) => sha256 === digest);
  const differing = named.filter(({ name, sha256 }) => sha256 !== digest && !(matched.length > 0 && settled.has(name)));
  if (differing.length > 0) {
    const rest = matched.length > 0 ? ["It matches only ", ...namesOf(matched), "."] : [`Its digest is ${digest}.`];
    return { matched, good: false, sentence: ["It differs from ", ...namesOf(differing), ". ", ...rest] };
  }
  if (matched.length > 0) return { matched, good: true, sentence: ["It matches ", ...namesOf(matched), "."] };
  const other = subjects.find(({ sha256 }) => sha256 === digest);
  const sentence =
    other === undefined
      ? [`No subject has its name or its digest, which is ${digest}.`]
      : [
          "It has the digest of ",
          ...namesOf([other]),
          ", but another name. If that is the right name, rename your file.",
        ];
  return { matched, good: false, sentence };
}

/** Each name has a frame, so that none can pass for several, or for a part of the sentence. */
const namesOf = (subjects) => subjects.flatMap(({ name }, index) => [index === 0 ? "" : ", ", code(name)]);

/** The file's SHA-256 digest in hex; undefined if it cannot be read, or the signal has aborted. */
async function digestOf(file, signal, onProgress) {
  if (signal.aborted) return undefined;
  const worker = new Worker(scripts?.createScriptURL("") ?? new URL(WORKER, import.meta.url), { type: "module" });
  const digest = await new Promise((resolve) => {
    signal.onabort = worker.onerror = () => resolve(undefined);
    worker.onmessage = ({ data }) => (data.done === undefined ? resolve(data.digest) : onProgress(data.done));
    worker.postMessage(file);
  });
  worker.terminate();
  return digest;
}
