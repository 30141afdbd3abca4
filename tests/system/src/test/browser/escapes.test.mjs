// The file quoted.txt has lines that the class Quoted wrote. Each is a JSON string.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { escaped } from './format.js';

test('every character is shown as the class Quoted shows it', () => {
  const lines = fs.readFileSync(new URL('quoted.txt', import.meta.url), 'utf8').split('\n').slice(0, -1);
  assert.ok(lines.length > 100_000);
  assert.deepEqual(lines.filter((line) => `"${escaped(JSON.parse(line))}"` !== line), []);
});
