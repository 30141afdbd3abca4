import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { toHex } from "@quorate/client";
import { schemeNamed } from "#internal/keys";
import { env, judge, summary, type Case } from "./support.js";

// Mutants share most of their signatures. Verifying each distinct one once saves minutes.
for (const scheme of ["ed25519", "ml-dsa-65"].map(schemeNamed)) {
  const { verify } = scheme;
  const known = new Map<string, boolean>();
  scheme.verify = (...inputs) => {
    const id = inputs.map(toHex).join();
    if (!known.has(id)) known.set(id, verify(...inputs));
    return known.get(id)!;
  };
}

test("every case gets the other verifier's verdict", async () => {
  const disagreements = [];
  let count = 0;
  for await (const line of createInterface(createReadStream(env("QUORATE_CASES")))) {
    const given: Case = JSON.parse(line);
    const actual = summary(judge(given));
    if (actual !== summary(given)) disagreements.push(`${given.name}: expected ${summary(given)}, got ${actual}`);
    count++;
  }
  assert.ok(count > 0, "the file has no cases");
  assert.ok(disagreements.length === 0, `${disagreements.length} of ${count} differ:\n${disagreements.join("\n")}`);
  console.log(`${count} cases agree`);
});
