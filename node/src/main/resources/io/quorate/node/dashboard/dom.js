// All DOM changes go through these functions. Data from the network is always treated as text: it is
// never parsed as markup, and never becomes the name of an attribute or a style. It becomes a URL only
// in the fragment of one of the dashboard's own pages, and as a link whose scheme the caller has checked.

import { arrange, keyed, patch } from "./patch.js";

const SVG = "http://www.w3.org/2000/svg";

/** @type {(id: string) => any} The kind of element follows from the markup, which the compiler does not see. */
export const byId = (id) => document.getElementById(id);

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

export function html(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

/** Sets the text only if it changed, so that selections and screen readers are not disturbed. */
export function setText(element, text) {
  const wanted = String(text);
  if (element.textContent !== wanted) element.textContent = wanted;
}

/** A link to one of the dashboard's pages. */
export const link = (href, ...content) => html("a", { href }, ...content);

const MEMBER = /^[\w.-]{1,64}$/;

/** A link to the page of a member or validator. What cannot be a member's name, such as an index, stays text. */
export function memberLink(name, text = name) {
  return MEMBER.test(name) ? link(`#member/${name}`, text) : html("bdi", {}, text);
}

/** Links to several members, with commas between them. */
export const memberLinks = (names) => names.flatMap((name, index) => [index === 0 ? "" : ", ", memberLink(name)]);

/** Shows the link of a member in a cell. */
export function showMember(cell, name, shown, title = name) {
  patch(cell, memberLink(name, shown));
  if (cell.title !== title) cell.title = title;
}

/** Two texts in one cell, the second of which is hidden on narrow screens. */
export function pair(element, first, second) {
  if (element.childElementCount !== 2) element.replaceChildren(html("span"), html("span", { class: "wide" }));
  setText(element.firstElementChild, first);
  setText(element.lastElementChild, second);
}

export function mark(element, name, value) {
  if (element.dataset[name] !== value) element.dataset[name] = value;
}

/** Renders one child per item, matched by key; existing children are updated in place. */
export function each(parent, items, key, make, update) {
  const old = new Map(Array.from(parent.children, (child) => [child.dataset.key, child]));
  const all = Array.from(items);
  const children = all.map((item) => {
    const name = String(key(item));
    const child = old.get(name) ?? make(item);
    old.delete(name);
    mark(child, "key", name);
    return child;
  });
  arrange(parent, children);
  children.forEach((child, index) => update(child, all[index]));
}

/** A button that copies the text of an element, or the `text` for which that stands. `what` names it for screen readers. */
export function copyButton(source, what, { text = undefined, beforeSelecting = () => {} } = {}) {
  const button = html("button", { type: "button", class: "small", "aria-label": `Copy ${what}` }, "Copy");
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(text ?? source.textContent);
      setText(button, "Copied");
    } catch {
      // Pages on plain HTTP have no clipboard.
      beforeSelecting();
      getSelection().selectAllChildren(source);
      setText(button, "Selected");
    }
    setTimeout(() => setText(button, "Copy"), 2000);
  });
  return button;
}

/** A table row with a cell per column; the first is the row header. */
export function row(columns) {
  const cells = columns.map((kind, index) =>
    html(index === 0 ? "th" : "td", { ...(index === 0 ? { scope: "row" } : {}), ...(kind ? { class: kind } : {}) }),
  );
  return html("tr", {}, ...cells);
}

/** Fills the list of a section with lines, each a text or an array of texts and nodes. It hides the section if there are none. */
export function showLines(section, lines) {
  section.hidden = lines.length === 0;
  patch(section.querySelector("ul"), ...lines.map((line) => html("li", {}, ...[line].flat())));
}

/** Marks the part of a page that its address names. The page opens there. */
export const singleOut = (element) => fill(element, { "aria-current": "true", tabindex: "-1" }, []);

export const code = (text) => html("code", {}, text);
export const note = (...parts) => html("p", { class: "quiet" }, ...parts);

export function section(title, ...content) {
  return keyed(title, html("section", {}, html("div", { class: "head" }, html("h2", {}, title)), ...content));
}

/** A list of the values that are defined, with their names. */
export function facts(values) {
  return html(
    "dl",
    {},
    ...Object.entries(values)
      .filter(([, value]) => value !== undefined)
      .flatMap(([name, value]) =>
        [html("dt", {}, name), html("dd", { class: "foreign" }, value)].map((part) => keyed(name, part)),
      ),
  );
}

export const wrapping = (...parts) => html("div", { class: "name" }, ...parts);
export const tone = (name, text) => html("span", { "data-tone": name }, text);

/** Its first cell tells it from the other rows, unless there is a `key`. */
export function tableRow(cells, key = cells[0].textContent ?? cells[0]) {
  return keyed(key, html("tr", {}, ...cells.map((cell) => html("td", {}, cell))));
}

export function table(headings, rows) {
  const head = html("tr", {}, ...headings.map((text) => html("th", { scope: "col" }, text)));
  return html("table", {}, html("thead", {}, head), html("tbody", {}, ...rows));
}
