/** Control, format and invisible characters, and all spaces but the ordinary one. */
const UNPRINTABLE = /[\p{C}\p{Default_Ignorable_Code_Point}\u2800]|[^\P{Z} ]/gu;
/** Characters that look like a double quote, and a combining mark that would be drawn over the opening one. */
const QUOTE_LOOKALIKES =
  /[\u02ba\u02dd\u02ee\u02f6\u05f4\u1cd3\u201c-\u201f\u2033\u2036\u275d\u275e\u3003\u301d-\u301f\uff02]|(?<=^")\p{M}+/gu;

function escape(characters: string): string {
  return characters.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Escapes whatever could control a terminal or begin another line. */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE, escape);
}

/** Quotes untrusted text as a JSON string, so that it can neither control a terminal nor pass for a part of a sentence. */
export function quoted(text: string): string {
  return printable(JSON.stringify(text)).replace(QUOTE_LOOKALIKES, escape);
}
