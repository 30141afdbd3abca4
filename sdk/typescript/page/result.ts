// Shows a verdict.
import { byId, element } from "./dom.js";
import { showEntries } from "./entries.js";
import type { Verdict } from "./messages.js";

export function hideResult(): void {
  byId("result").hidden = true;
  void showEntries([]);
}

export async function showResult(verdict: Verdict): Promise<void> {
  const { kind, title, statement, remarks, limits = [], facts = [], lines = [], sheets = [] } = verdict;
  byId("verdict").className = kind;
  byId("title").textContent = title;
  byId("statement").textContent = statement;
  byId("remarks").replaceChildren(...remarks.map((remark) => element("p", remark)));
  byId("facts").replaceChildren(...facts.flatMap(([name, value]) => [element("dt", name), element("dd", value)]));
  byId("lines").textContent = lines.join("\n");
  byId("limits").replaceChildren(...limits.map((limit) => element("li", limit)));
  byId("unproven").hidden = limits.length === 0;
  byId("result").hidden = false;
  byId("verdict").focus();
  await showEntries(sheets);
}
