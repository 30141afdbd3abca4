// Shows the page that the address names. Each page is a <main> element.

import { DISCONNECTED, PERMISSION_DENIED } from "./connection.js";
import { byId, code, html, link, mark, note, section, setText } from "./dom.js";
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
  markCurrent(byId("find"));
  patch(byId("find"), section("There is no page at this address", advice));
  return { page: "find", title: "No such page" };
}

/**
 * Greys out a page whose content may no longer be true. A page with the attribute `data-polled` keeps its content while it is
 * hidden, so it is marked whenever the user leaves it, and its script calls `markCurrent` after the next refresh.
 */
export function markOutdated(page) {
  page.ariaBusy = "true";
}

export function markCurrent(page) {
  page.ariaBusy = null;
}

/** Shows the page that the address names, and returns it. */
export function showPage() {
  const { page, title, link } = routes.map((route) => route()).find(Boolean) ?? unknownAddress();
  for (const main of document.querySelectorAll("main")) main.hidden = main.id !== page;
  for (const main of document.querySelectorAll("main[data-polled][hidden]")) markOutdated(main);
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

/** Takes the place of a page that cannot be built. */
function failureSection(title, { code: reason, message }) {
  if (reason === DISCONNECTED) {
    return section(title, html("p", {}, "This page needs the node. It appears as soon as the node is connected."));
  }
  const advice = ", which the dashboard needs. To enter another token, open the dashboard in a new tab.";
  return section(
    title,
    reason === PERMISSION_DENIED
      ? html("p", {}, "Your token lacks the scope ", code("read"), advice)
      : html("p", {}, "This page cannot be shown at the moment. The dashboard keeps trying."),
    note(`The reason is: ${message}.`),
  );
}

/**
 * Adds pages whose content is built from the node's answers. For a result of `route`, `build` returns new `sections`, and
 * whether they are `complete`: final, so that no further call is needed. It is also told whether the user already sees an
 * earlier result. Returns a function that refreshes the page that is shown.
 */
export function addBuiltPages(route, build, onError) {
  let refreshes = 0;
  let isShown = false;
  let isComplete = false;
  const refresh = async () => {
    const turn = ++refreshes;
    const wanted = route();
    if (wanted === undefined || isComplete) return;
    const page = byId(wanted.page);
    try {
      const { sections, complete } = await build(wanted, isShown);
      if (turn !== refreshes || isAimedAt(page)) return;
      isShown = true;
      isComplete = complete;
      patch(page, ...sections);
      markCurrent(page);
    } catch (failure) {
      if (turn === refreshes && isShown) markOutdated(page);
      else if (turn === refreshes) patch(page, failureSection(wanted.title, failure));
      throw failure;
    }
  };
  addPages(route);
  visits.push(() => {
    isShown = isComplete = false;
    const wanted = route();
    if (wanted !== undefined) {
      byId(wanted.page).replaceChildren();
      markCurrent(byId(wanted.page));
    }
    refresh().catch(onError);
  });
  return refresh;
}

/** Goes to an address. If that is the one shown, for which a browser does nothing, its page is built anew. */
export function go(address) {
  const before = location.href;
  location.hash = address;
  if (location.href === before) dispatchEvent(new HashChangeEvent("hashchange"));
}

addEventListener("hashchange", () =>
  keepingPositions(() => {
    for (const visit of visits) visit();
    return showPage();
  }),
);
