// The dashboard's headline, without a browser. node --test verdict.test.mjs, beside the page's files.
import assert from 'node:assert/strict';
import test from 'node:test';
import { summarizeHealth, summarizeRound } from './verdict.js';

test('the banner has the headline of the node, and the colour of its most important finding', () => {
  const banner = (...levels) => summarizeHealth({ summary: 'Said by the node', findings: levels.map((level) => ({ level })) });

  assert.deepEqual(banner(), { level: 'good', verdict: 'Said by the node', why: 'The node has found no problem.' });
  assert.deepEqual(banner('critical', 'warning'), { level: 'bad', verdict: 'Said by the node', why: '' });
  assert.equal(banner('warning', 'info').level, 'warn');
  assert.equal(banner('info').level, 'good');
});

test('only a view without a certificate is said to be waiting, even if the state is older than the round', () => {
  const validators = [{ index: 0, name: 'alice' }, { index: 1, name: 'bob' }];
  const state = { epoch: 2, view: 7, waitingFor: 'notarize votes of bob' };
  const summary = (...kinds) => summarizeRound({
    epoch: 2,
    view: 7,
    proposedMicros: 1000,
    votes: [{ index: 0, kind: 'notarize' }],
    certificates: kinds.map((kind) => ({ kind, afterMicros: 13_000 })),
  }, state, validators);

  assert.equal(summary().note, 'Waiting for notarize votes of bob. No vote counted from bob.');
  assert.equal(summary('notarize').note, 'No vote counted from bob.');
  assert.deepEqual(summary('nullify'), { phase: undefined, outcome: 'skipped', note: 'No vote counted from bob.' });
  assert.deepEqual(summary('notarize', 'finalize'), { phase: 'FINALIZED', outcome: 'final after 12.0 ms', note: 'Final without waiting for bob.' });
});
