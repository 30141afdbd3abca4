// Shows the page that the address names. Each page is a <main> element.

import { byId, link, mark, note, section, setText } from "./dom.js";
import { patch } from "./patch.js";
import { keepingPositions } from "./position.js";

/** For how long after the pointer has moved onto a link its page does not change. */
const AIM_MILLIS = 3_000;

const routes = [];
const visits = [];
const menu = byId("applications");
const offered = new Map();

/**
 * Adds pages. If the address names one of them, `route` returns the id of that `page`, its `title`, and the id of the
 * `link` in the header that it belongs to, if any. Otherwise it returns undefined.
 */
export function addPages(route) {
  routes.push(route);
}

addPages(() => (["", "#node"].includes(location.hash) ? { page: "main", link: "to-node" } : undefined));

function unknownAddress() {
  const advice = note("Check the address, use the search field, or go to the ", link("#node", "page of the node"), ".");
  patch(byId("find"), section("There is no page at this address", advice));
  return { page: "find", title: "No such page" };
}

/** Shows the page that the address names, and returns it. */
export function showPage() {
  const { page, title, link } = routes.map((route) => route()).find(Boolean) ?? unknownAddress();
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

let pointedAt = -Infinity;
addEventListener("pointermove", ({ pointerType }) => {
  if (pointerType === "mouse") pointedAt = performance.now();
});

/** A link must not move away while somebody aims at it. A pointer that only rests on one holds nothing up. */
const isAimedAt = (page) => performance.now() - pointedAt < AIM_MILLIS && page.querySelector("a:hover") !== null;

/**
 * Adds pages whose content is built from the node's answers. For a result of `route`, `build` returns new `sections`, and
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
    const page = byId(wanted.page);
    if (turn !== refreshes || isAimedAt(page)) return;
    isComplete = complete;
    patch(page, ...sections);
  };
  addPages(route);
  visits.push(() => {
    isComplete = false;
    if (route() !== undefined) byId(route().page).replaceChildren();
    refresh().catch(onError);
  });
  return refresh;
}

addEventListener("hashchange", () =>
  keepingPositions(() => {
    for (const visit of visits) visit();
    return showPage();
  }),
);
