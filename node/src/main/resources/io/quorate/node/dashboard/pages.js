// Shows the page that the address names. Each page is a <main> element, and the node's own is the default.

import { byId, mark, setText } from "./dom.js";

const routes = [];
const menu = byId("applications");
const offered = new Map();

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
  menu.open = false;
  showMenu();
  return byId(page);
}

/**
 * Says whether a link of the menu of applications is of use at this node. `attention` is a few words for what waits behind it,
 * which the closed menu shows too.
 */
export function offer(link, isInUse, attention = "") {
  offered.set(link, { isInUse, attention });
  showMenu();
}

function showMenu() {
  const links = Array.from(menu.querySelectorAll("a"));
  for (const link of links) link.hidden = !offered.get(link.id)?.isInUse && link.ariaCurrent === null;
  menu.hidden = links.every((link) => link.hidden);
  setText(
    byId("attention"),
    Array.from(offered.values(), ({ attention }) => attention)
      .filter(Boolean)
      .join(", "),
  );
}

addEventListener("click", ({ target }) => {
  if (!menu.firstElementChild.contains(target)) menu.open = false;
});
menu.addEventListener("keydown", ({ key }) => {
  if (key !== "Escape") return;
  menu.open = false;
  menu.firstElementChild.focus();
});

/**
 * Adds pages whose content is built from the node's answers. For a result of `route`, `build` returns the `sections`, and
 * whether they are `complete`: final, so that no further call is needed. Returns a function that refreshes the one that is shown.
 */
export function addBuiltPages(route, build, onError) {
  let refreshes = 0;
  let isComplete = false;
  const refresh = async () => {
    const turn = ++refreshes;
    const wanted = route();
    if (wanted === undefined || isComplete) return;
    const { sections, complete } = await build(wanted);
    if (turn !== refreshes) return; // the user has moved on
    isComplete = complete;
    const page = byId(wanted.page);
    if (page.textContent !== sections.map((part) => part.textContent).join("")) page.replaceChildren(...sections);
  };
  addPages(route);
  addEventListener("hashchange", () => {
    isComplete = false;
    if (route() !== undefined) byId(route().page).replaceChildren();
    refresh().catch(onError);
  });
  return refresh;
}

addEventListener("hashchange", () => {
  showPage().focus({ preventScroll: true });
  scrollTo(0, 0);
});
