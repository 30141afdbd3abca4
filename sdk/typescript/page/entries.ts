// The table of proven entries, one sheet at a time.
import { byId, element } from "./dom.js";
import type { Row, Sheet } from "./messages.js";

let sheets: Sheet[] = [];
let current = 0;

export async function showEntries(all: Sheet[]): Promise<void> {
  sheets = all;
  byId("entries").hidden = all.length === 0;
  byId("pager").hidden = all.length < 2;
  byId("rows").replaceChildren();
  await turnTo(0);
}

async function turnTo(number: number): Promise<HTMLElement[]> {
  const sheet = sheets[number];
  if (!sheet) return [];
  current = number;
  const rows: Row[] | undefined = await sheet.rows.text().then(JSON.parse, () => undefined);
  if (sheet !== sheets[current]) return [];
  const shown = rows?.map(tableRow) ?? [];
  byId("rows").replaceChildren(...shown);
  const place = sheets.length > 1 ? `Page ${number + 1} of ${sheets.length}` : "";
  byId("shown").textContent = rows
    ? place
    : "The browser had no room for these entries. Read them with quorate verify.";
  // A disabled button would lose the keyboard's focus.
  byId("earlier").ariaDisabled = `${number === 0}`;
  byId("later").ariaDisabled = `${number === sheets.length - 1}`;
  return shown;
}

function tableRow({ index, time, member, data, labels }: Row): HTMLElement {
  const content = [element("pre", data), ...labels.map((label) => element("small", label))];
  const row = element("tr", ...[index, time, member].map((text) => element("td", text)), element("td", ...content));
  row.dataset.index = index;
  row.tabIndex = -1;
  return row;
}

async function goTo(field: HTMLInputElement): Promise<void> {
  const index = BigInt(field.value.replace(/\D/g, ""));
  const rows = await turnTo(sheets.findLastIndex(({ first }) => first <= index));
  const row = rows.find(({ dataset }) => dataset.index === `${index}`);
  if (row) row.focus();
  else byId("shown").textContent = `The file has no entry ${index}.`;
}

byId("earlier").addEventListener("click", () => turnTo(current - 1));
byId("later").addEventListener("click", () => turnTo(current + 1));
byId("pager").addEventListener("submit", (event) => {
  event.preventDefault();
  void goTo(byId("index"));
});
