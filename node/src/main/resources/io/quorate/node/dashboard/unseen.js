// Finds the characters of a text that a reader would not see, or would take for others.

// Controls, formats, unassigned and private characters, spaces other than the usual one, and whatever else Unicode lets a font ignore.
// A combining mark that begins a line would be drawn over what comes before the text.
const HIDDEN = String.raw`(?:(?<=^|\n)\p{M}|(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800])`;

// An emoji may contain joiners, selectors and tags, but they show if the whole is one that Unicode recommends.
const PARTS = new RegExp(String.raw`(\p{RGI_Emoji})|(?:${HIDDEN})+`, "gv");

const codeOf = (character) => `U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, "0")}`;

/**
 * Divides a text into strings to show as they are, and objects with the `codes` of the characters between them. In a block,
 * line feeds and tabs count as visible.
 */
export function unseen(text, isBlock) {
  const parts = [];
  const add = (part) => {
    const last = parts.length - 1;
    if (typeof part === "string" && typeof parts[last] === "string") parts[last] += part;
    else if (part.codes && parts[last]?.codes) parts[last].codes += ` ${part.codes}`;
    else if (part !== "") parts.push(part);
  };
  let end = 0;
  for (const { 0: found, 1: emoji, index } of text.matchAll(PARTS)) {
    if (emoji !== undefined) continue;
    add(text.slice(end, index));
    for (const character of found)
      add(isBlock && "\n\t".includes(character) ? character : { codes: codeOf(character) });
    end = index + found.length;
  }
  add(text.slice(end));
  return parts;
}
