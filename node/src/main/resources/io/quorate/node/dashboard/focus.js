// Keeps the keyboard's focus in its place when a refresh removes, moves, hides or disables the element that has it.

export const CONTROLS = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';

/** Only what navigates inherits the focus, so that Enter never sends something that the user has not chosen. */
const HEIRS = 'a[href^="#"], summary, .pager button';

export const isUsable = (control) => control.checkVisibility() && !control.disabled;
const controlsOf = (part) => Array.from(part.querySelectorAll(CONTROLS));

/** The focused control of a page, and its position among the controls of each of its ancestors, the nearest first. */
let held;

function remember() {
  const control = document.activeElement;
  const page = control.closest("main");
  held = page !== null && control.matches(CONTROLS) ? { control, page, positions: [] } : undefined;
  for (let part = control.parentElement; held?.page.contains(part); part = part.parentElement) {
    held.positions.push({ part, index: controlsOf(part).indexOf(control) });
  }
}

function heir({ page, positions }) {
  for (const { part, index } of positions) {
    const controls = controlsOf(part);
    const nearestFirst = [...controls.slice(index), ...controls.slice(0, index).reverse()];
    const found = nearestFirst.find((control) => control.matches(HEIRS) && isUsable(control));
    if (found !== undefined) return found;
  }
  return page;
}

function recover(changes) {
  const { control } = held;
  if (![control, document.body].includes(document.activeElement)) return;
  const wasMoved = changes.some(({ removedNodes }) => Array.from(removedNodes).some((node) => node.contains(control)));
  if (!isUsable(control)) heir(held).focus({ preventScroll: true });
  else if (wasMoved) control.focus({ preventScroll: true });
}

addEventListener("focusin", remember);
new MutationObserver((changes) => {
  if (held !== undefined) recover(changes);
  remember();
}).observe(document.body, { subtree: true, childList: true, attributeFilter: ["hidden", "disabled"] });
