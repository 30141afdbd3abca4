import assert from 'node:assert/strict';
import test from 'node:test';
import { unseen } from './unseen.js';

const shown = (text, isBlock) => unseen(text, isBlock).map((part) => (part.codes ? `[${part.codes}]` : part)).join('');

test('what people write stays as it is', () => {
  for (const text of ['{"path": "C:\\\\new", "q": "“x”"}', 'naïve, e\u0301, 日本語, עברית', '❤️ 👩‍👩‍👧 👍🏽 🏴󠁧󠁢󠁳󠁣󠁴󠁿 1️⃣', '\\u202e', '']) {
    assert.deepEqual(unseen(text, false), text === '' ? [] : [text]);
  }
});

test('what cannot be seen is named', () => {
  assert.equal(shown('a\u202eb\u200b\u200dc\u00a0d\u001b\r\ufeff\u3164\ud800', true), 'a[U+202E]b[U+200B U+200D]c[U+00A0]d[U+001B U+000D U+FEFF U+3164 U+D800]');
  assert.equal(shown('\u0301a\n\u0301', true), '[U+0301]a\n[U+0301]');
});

test('an emoji hides nothing', () => {
  assert.equal(shown('👍\u{e0041}\u{e0042}', true), '👍[U+E0041 U+E0042]');
  assert.equal(shown('👍\u200d👍 a\ufe0f', true), '👍[U+200D]👍 a[U+FE0F]');
});

test('line feeds and tabs are visible only in a block', () => {
  assert.equal(shown('a\n\tb', true), 'a\n\tb');
  assert.equal(shown('a\n\tb', false), 'a[U+000A U+0009]b');
});
