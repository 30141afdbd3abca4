import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const unindented = (file: string) => readFileSync(file, "utf8").replace(/^ +/gm, "");

test("the manual's snippets are parts of the examples", () => {
  const example = ["release", "store", "log", "orders"].map((name) => unindented(`examples/${name}.ts`)).join("");
  for (const page of ["README.md", "../../apps/approvals/docs/approvals-in-typescript.md"]) {
    const snippets = [...unindented(page).matchAll(/```ts\n(.*?)```/gs)];
    assert.notEqual(snippets.length, 0);
    for (const [, snippet] of snippets) assert.ok(example.includes(snippet!), snippet);
  }
});
