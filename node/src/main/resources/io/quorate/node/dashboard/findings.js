// Shows the node's own words: its findings, and other texts that name members and heights.

import { blockLink } from "./blocks.js";
import { html, memberLink, note } from "./dom.js";
import { keyed } from "./patch.js";
import { inline } from "./text.js";

/** A text of the node, in which these names and all heights are links. */
export function linked(text, names) {
  const parts = [];
  let done = 0;
  for (const { 0: word, 1: height, index } of text.matchAll(/(?<=\bheight )(\d+)\b|[\w-]+(?:\.[\w-]+)*/g)) {
    if (height === undefined && !names.includes(word)) continue;
    parts.push(inline(text.slice(done, index)), height === undefined ? memberLink(word) : blockLink(height, word));
    done = index + word.length;
  }
  return [...parts, inline(text.slice(done))];
}

/** The items of a list of findings. `validators` are the names that a text may mention besides those that it is about. */
export function findingItems(findings, validators) {
  return findings.map(({ code, level, text, remedy, members = [] }, position) => {
    const names = [...members, ...validators];
    // Only the advice on the most important finding is unfolded, so that the rest of the page stays in sight.
    const details = html(
      "details",
      position === 0 ? { open: "" } : {},
      html("summary", {}, ...linked(text, names)),
      remedy === undefined ? note() : note("To do: ", ...linked(remedy, names)),
    );
    return keyed(code, html("li", { "data-level": level }, html("code", { title: level }, code), details));
  });
}
