// Puts the scroll position and the focus where the user expects them after the address has changed: where they were after Back or
// Forward, and on the pager after paging. The browser cannot, because the content arrives later.

import { CONTROLS, isUsable } from "./focus.js";

const PAGERS = ".pager :is(a, button, input), section > .head > a";

/** Stands for the part of a page that its address names. */
const MARKED = { selector: '[aria-current="true"]' };

const places = new Map();
let visit = begin();
let address = location.href;

/** Where to scroll once the page is long enough, unless the user scrolls first. */
let wantedTop;
/** What to focus once the page has it, unless the user goes elsewhere first. */
let wantedControl = MARKED;
/** The last control of the page that had the focus. A browser may take the focus away before it reports the new address. */
let lastControl;

history.scrollRestoration = "manual";

/** The id of the entry of the browser's history that is shown. */
function begin() {
  if (history.state === null) history.replaceState(Math.random(), "");
  return history.state;
}

// A link to the address that is shown erases that id. Firefox does not report it, so the next action of the user repairs it.
for (const event of ["popstate", "click", "keydown"]) {
  addEventListener(event, () => {
    if (history.state === null && location.href === address) history.replaceState(visit, "");
  });
}

/** The target of a pager differs from page to page, but its words do not. */
const labelOf = (control) =>
  (control.matches(PAGERS) ? null : control.getAttribute("href")) ?? control.ariaLabel ?? control.textContent;

const within = (page, selector) => Array.from(page.querySelectorAll(selector)).filter(isUsable);

/** Enough to find a control again after its page has been built anew. */
function describe(control) {
  const page = control?.closest("main");
  if (!page) return undefined;
  const selector = control.matches(PAGERS) ? PAGERS : CONTROLS;
  const label = labelOf(control);
  const alike = within(page, selector).filter((one) => labelOf(one) === label);
  return { page, selector, label, number: alike.indexOf(control) };
}

/** The last page has no link that goes on, so there another link of the pager takes its place. */
function find(page, { selector, label = undefined, number = 0 }) {
  const all = within(page, selector);
  const alike = all.filter((one) => label === undefined || labelOf(one) === label);
  return alike[number] ?? alike.at(-1) ?? (selector === PAGERS ? all.findLast((one) => one.matches("a")) : undefined);
}

/** Call it when the address has changed. `show` replaces the old page, and returns the new one. */
export function keepingPositions(show) {
  const control = describe(lastControl) ?? (wantedControl === MARKED ? undefined : wantedControl);
  places.set(visit, { top: wantedTop ?? scrollY, control });
  visit = begin();
  address = location.href;
  const page = show();
  page.focus({ preventScroll: true });
  const isPaging = control?.selector === PAGERS && control.page === page;
  const place = places.get(visit) ?? { top: 0, control: isPaging ? { ...control, isPaging } : MARKED };
  wantedTop = place.top;
  wantedControl = place.control;
  lastControl = undefined;
  restoreTop();
  restoreFocus();
}

function restoreTop() {
  if (wantedTop === undefined) return;
  scrollTo(0, wantedTop);
  if (Math.abs(scrollY - wantedTop) < 1) wantedTop = undefined;
}

function restoreFocus() {
  const wanted = wantedControl;
  const control = wanted && find(document.querySelector("main:not([hidden])"), wanted);
  if (!control) return;
  wantedControl = undefined;
  control.focus({ preventScroll: true });
  // Who pages with the pointer reads on at the top, but who uses the keyboard must see the focus.
  if (wanted === MARKED || (wanted.isPaging && control.matches(":focus-visible")))
    control.scrollIntoView({ block: "center" });
}

new ResizeObserver(restoreTop).observe(document.body);
new MutationObserver(restoreFocus).observe(document.body, {
  subtree: true,
  childList: true,
  attributeFilter: ["hidden"],
});
for (const action of ["wheel", "keydown", "pointerdown"]) {
  addEventListener(action, () => (wantedTop = undefined), { passive: true });
}
addEventListener("focusin", () => {
  if (!document.activeElement.matches(CONTROLS)) return;
  lastControl = document.activeElement;
  wantedControl = undefined;
});
