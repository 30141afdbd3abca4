// Shows users' text as it is. Only a character that is invisible or could deceive is replaced, by a mark with its code.

import { copyButton, html, singleOut } from "./dom.js";
import { clip } from "./format.js";
import { patch, withState } from "./patch.js";
import { unseen } from "./unseen.js";

const PREVIEW_LENGTH = 300;

function parts(text, isBlock) {
  return unseen(text, isBlock).map((part) =>
    typeof part === "string"
      ? part
      : html("mark", { title: "Characters that are invisible, or could deceive" }, part.codes),
  );
}

/** Text within a line. It cannot change the direction of what surrounds it. */
export const inline = (text) => html("bdi", { class: "text" }, ...parts(text, false));

/** Text of several lines, for an element of its own that keeps white space. */
export const lines = (text) => parts(text, true);

/** Shows a text within an element, with `whole` as its tooltip. */
export function quote(element, shown, whole = shown) {
  patch(element, inline(shown));
  if (element.title !== whole) element.title = whole;
}

/** A value in a box, which can be copied exactly and, if it is long, expanded. `what` names it for screen readers. */
export function valueBox(text, what) {
  if (text === "") return html("p", { class: "quiet" }, "It is empty.");
  const preview = clip(text, PREVIEW_LENGTH);
  const box = html("pre", { class: "foreign", tabindex: "0" }, ...lines(preview));
  const expand = () => {
    box.replaceChildren(...lines(text));
    more.hidden = true;
    box.focus({ preventScroll: true });
  };
  const more = html("button", { type: "button", class: "small" }, "Show all");
  more.hidden = preview === text;
  more.addEventListener("click", expand);
  const copy = copyButton(box, what, { text, beforeSelecting: expand });
  return withState(text, html("div", { class: "value-box" }, box, html("p", {}, more, copy)));
}

/**
 * The fields of a message. Each text stands by itself, so its quotes and line breaks need no escapes. The field at
 * the end of the `path` of names is singled out.
 */
export function fieldsOf(value, name = "the value", path = []) {
  if (typeof value === "string") {
    return value !== "" && value.length <= 80 && !value.includes("\n") ? inline(value) : valueBox(value, name);
  }
  if (typeof value !== "object" || value === null) return String(value);
  const fields = Array.isArray(value) ? value.map((item, index) => [String(index + 1), item]) : Object.entries(value);
  if (fields.length === 0) return html("span", { class: "quiet" }, "empty");
  return html(
    "dl",
    { class: "fields" },
    ...fields.flatMap(([field, item]) => {
      const rest = field === path[0] ? path.slice(1) : undefined;
      const content = html("dd", {}, fieldsOf(item, field, rest));
      return [html("dt", {}, inline(field)), rest?.length === 0 ? singleOut(content) : content];
    }),
  );
}
