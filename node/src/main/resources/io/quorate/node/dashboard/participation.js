// The strips that show what each validator did in the last views. The node has judged each view; this only draws.

import { html, svg } from "./dom.js";
import { whole } from "./format.js";

const HEIGHT = 24;
/** A few views do not fill the strip, so that it does not pass for a long record. */
const MIN_COLUMNS = 60;
/** With more columns than this, gaps between them would be thinner than a pixel. */
const MAX_SEPARATE_COLUMNS = 100;

/** The letters of consensus.validators. Each has a shape of its own: what is good rises from one line, and faults hang below it. */
const MARKS = {
  L: { name: "led", text: "led", top: 1, bottom: 15 },
  V: { name: "voted", text: "voted", top: 6, bottom: 15 },
  l: { name: "late", text: "voted after the quorum", top: 10, bottom: 15 },
  M: { name: "missing", text: "missing", top: 15, bottom: 23 },
  F: { name: "failed", text: "led a view that failed", top: 1, bottom: 23 },
  "?": { name: "unknown", text: "this node cannot know", top: 14, bottom: 15 },
};

/** How many views have each mark, by its name. */
export function tally(letters) {
  return Object.fromEntries(
    Object.entries(MARKS).map(([letter, { name }]) => [name, letters.split(letter).length - 1]),
  );
}

/** Says what a validator did in one view. `views` are the ranges that the letters describe. */
export function describeView(letters, views, position) {
  let rest = position;
  for (const { epoch, firstView, count } of views) {
    if (rest >= 0 && rest < count) {
      return `epoch ${whole(epoch)}, view ${whole(firstView + rest)}: ${MARKS[letters[position]]?.text ?? "not in the set"}`;
    }
    rest -= count;
  }
  return "";
}

const columnsOf = (letters) => Math.max(MIN_COLUMNS, letters.length);

/** The outline of each mark, by its name. The newest view is at the right end. */
export function outlines(letters, columns = columnsOf(letters)) {
  const isSeparate = columns <= MAX_SEPARATE_COLUMNS;
  const paths = Object.fromEntries(Object.values(MARKS).map(({ name }) => [name, ""]));
  for (const { 0: run, index } of letters.matchAll(isSeparate ? /./g : /(.)\1*/g)) {
    if (!Object.hasOwn(MARKS, run[0])) continue;
    const { name, top, bottom } = MARKS[run[0]];
    const width = isSeparate ? 0.8 : run.length;
    paths[name] += `M${columns - letters.length + index} ${top}h${width}V${bottom}h-${width}z`;
  }
  return paths;
}

const shapes = (paths) => Object.entries(paths).map(([name, d]) => svg("path", { class: name, d }));

/** One validator's strip. */
export class Strip {
  element = svg("svg", { class: "strip", role: "img", preserveAspectRatio: "none" });
  #letters;
  #views = [];

  /** `onPoint` is told what is under the pointer, or an empty text. */
  constructor(onPoint) {
    this.element.addEventListener("pointermove", ({ clientX }) => {
      const { right, width } = this.element.getBoundingClientRect();
      const back = Math.ceil(((right - clientX) / width) * columnsOf(this.#letters));
      onPoint(describeView(this.#letters, this.#views, this.#letters.length - back));
    });
    this.element.addEventListener("pointerleave", () => onPoint(""));
  }

  draw(letters, views) {
    this.#views = views;
    if (letters === this.#letters) return;
    this.#letters = letters;
    const counts = tally(letters);
    const label = Object.values(MARKS).map(({ name, text }) => `${text}: ${counts[name]}`);
    this.element.setAttribute("viewBox", `0 0 ${columnsOf(letters)} ${HEIGHT}`);
    this.element.setAttribute("aria-label", label.join(", "));
    // The node cannot know what happened before it started.
    this.element.replaceChildren(...shapes(outlines(letters.padStart(MIN_COLUMNS, "?"))));
  }
}

/** A sample of each mark with its meaning. */
export function legend() {
  return Object.entries(MARKS).map(([letter, { text }]) => {
    const box = { class: "strip", viewBox: `0 0 2 ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" };
    return html("span", {}, svg("svg", box, ...shapes(outlines(letter.repeat(2), 2))), text);
  });
}
