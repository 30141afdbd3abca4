// Returns to where the user was on a page, after Back or Forward. The browser cannot, because the content arrives later.

const positions = new Map();
let visit = begin();

/** Where to scroll once the page is long enough, unless the user scrolls first. */
let wanted;

history.scrollRestoration = "manual";

/** The id of the entry of the browser's history that is shown. */
function begin() {
  if (history.state === null) history.replaceState(Math.random(), "");
  return history.state;
}

/** Call it when the address has changed, before `show` replaces the old page. */
export function keepingPositions(show) {
  positions.set(visit, wanted ?? scrollY);
  visit = begin();
  wanted = positions.get(visit) ?? 0;
  show();
  restore();
}

function restore() {
  if (wanted === undefined) return;
  scrollTo(0, wanted);
  if (Math.abs(scrollY - wanted) < 1) wanted = undefined;
}

new ResizeObserver(restore).observe(document.body);
for (const action of ["wheel", "keydown", "pointerdown"]) {
  addEventListener(action, () => (wanted = undefined), { passive: true });
}
