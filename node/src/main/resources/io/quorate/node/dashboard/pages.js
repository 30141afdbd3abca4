// Shows the page that the address names. Each page is a <main> element, and the node's own is the default.

import { byId, mark } from "./dom.js";

const routes = [];

/**
 * Adds pages. If the address names one of them, `route` returns the id of that `page`, its `title`, and the id of the
 * `link` in the header that it belongs to, if any. Otherwise it returns undefined.
 */
export function addPages(route) {
  routes.push(route);
}

/** Shows the page that the address names, and returns it. */
export function showPage() {
  const { page, title, link } = routes.map((route) => route()).find(Boolean) ?? { page: "main", link: "to-node" };
  for (const main of document.querySelectorAll("main")) main.hidden = main.id !== page;
  mark(document.body, "page", page);
  if (title !== undefined) document.title = `${title} · Quorate`;
  for (const each of document.querySelectorAll("nav a")) each.ariaCurrent = each.id === link ? "page" : null;
  return byId(page);
}

addEventListener("hashchange", () => {
  showPage().focus({ preventScroll: true });
  scrollTo(0, 0);
});
