// Brings a part of the page up to date, and touches only what has changed, so that focus, selection and position stay.

const keys = new WeakMap();
const stateful = new WeakSet();

/** Names an element among its siblings. Without a name, it counts as the same as the one of its kind in its place. */
export function keyed(key, element) {
  keys.set(element, key);
  return element;
}

/** Like `keyed`, for an element that the user changes. While its key stays the same, no refresh touches it. */
export function withState(key, element) {
  stateful.add(element);
  return keyed(key, element);
}

/** A link must never change its target under the focus or the pointer. */
const identity = (node) => `${node.nodeName} ${keys.get(node) ?? node.getAttribute?.("href") ?? ""}`;

/** Gives an element these children in this order. One that is already in its place is not moved, which would take its focus. */
export function arrange(parent, children) {
  const wanted = new Set(children);
  for (const child of Array.from(parent.childNodes)) if (!wanted.has(child)) child.remove();
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}

/**
 * Makes the children of an element equal to these texts and new nodes. An old node that stays keeps its listeners, so
 * an element that has any must be `withState`.
 */
export function patch(parent, ...parts) {
  const old = new Map();
  for (const child of parent.childNodes) {
    const name = identity(child);
    if (old.has(name)) old.get(name).push(child);
    else old.set(name, [child]);
  }
  const children = parts
    .map((part) => (part instanceof Node ? part : new Text(part)))
    .map((fresh) => {
      const kept = old.get(identity(fresh))?.shift();
      if (kept !== undefined) update(kept, fresh);
      return kept ?? fresh;
    });
  arrange(parent, children);
}

function update(kept, fresh) {
  if (kept instanceof Text) {
    if (kept.data !== fresh.data) kept.data = fresh.data;
  } else if (!stateful.has(kept)) {
    // The user has opened or closed it.
    if (kept instanceof HTMLDetailsElement) fresh.open = kept.open;
    for (const name of kept.getAttributeNames()) if (!fresh.hasAttribute(name)) kept.removeAttribute(name);
    for (const { name, value } of fresh.attributes) {
      if (kept.getAttribute(name) === value) continue;
      // The page's policy forbids setting this one as an attribute.
      if (name === "style") kept.style.cssText = value;
      else kept.setAttribute(name, value);
    }
    patch(kept, ...fresh.childNodes);
  }
}
