// What the dashboard says and draws, without a browser. node --test verdict.test.mjs, beside the page's files.
import assert from 'node:assert/strict';
import test from 'node:test';
import { describeView, outlines, tally } from './participation.js';
import { connectionOf, recentFaults, summarizeHealth, summarizeMargin, summarizeRound, summarizeUplink, takesEffect } from './verdict.js';

test('the banner has the headline of the node, and the colour of its most important finding', () => {
  const banner = (...levels) => summarizeHealth({ summary: 'Said by the node', findings: levels.map((level) => ({ level })) });

  assert.deepEqual(banner(), { level: 'good', verdict: 'Said by the node', why: 'The node has found no problem.' });
  assert.deepEqual(banner('critical', 'warning'), { level: 'bad', verdict: 'Said by the node', why: '' });
  assert.equal(banner('warning', 'info').level, 'warn');
  assert.equal(banner('info').level, 'good');
});

test('the banner says when the chain tolerates no further failure', () => {
  const margin = (toleratedCrashes, ...notVoting) => summarizeMargin({ toleratedCrashes, notVoting, notConnected: [] });

  assert.equal(margin(0, { index: 3 }), 'One more failure can halt the chain.');
  assert.equal(margin(0), 'The failure of one validator can halt the chain.');
  assert.deepEqual([margin(1, { index: 3 }), margin(undefined, { index: 3 })], ['', '']);
});

test('only a view without a certificate is said to be waiting, even if the state is older than the round', () => {
  const state = { epoch: 2, view: 7, waitingFor: 'notarize votes of bob' };
  const summary = (...kinds) => summarizeRound({
    epoch: 2,
    view: 7,
    proposedMicros: 1000,
    votes: [{ index: 0, kind: 'notarize' }],
    certificates: kinds.map((kind) => ({ kind, afterMicros: 13_000 })),
  }, state);

  const note = 'Votes that come after their quorum may be left out here.';
  assert.equal(summary().note, 'Waiting for notarize votes of bob.');
  assert.equal(summary('notarize').note, note);
  assert.deepEqual(summary('nullify'), { phase: undefined, outcome: 'skipped', note });
  assert.deepEqual(summary('notarize', 'finalize'), { phase: 'FINALIZED', outcome: 'final after 12.0 ms', note });
});

test('each mark of a strip has a shape of its own, and the newest view is at the right end', () => {
  const shapes = Object.values(outlines('LVlMF?-'));
  assert.equal(new Set(shapes.map((path) => path.replace(/^M\d+/, ''))).size, 6);
  assert.match(outlines('VM').missing, /^M59 /);
  assert.equal(outlines(`${'V'.repeat(100)}${'M'.repeat(200)}`).missing, 'M100 15h200V23h-200z');
  assert.deepEqual(tally('LVVlMMMF?-'), { led: 1, voted: 2, late: 1, missing: 3, failed: 1, unknown: 1 });
});

test('a place in a strip names its view, across epochs', () => {
  const views = [{ epoch: 3, firstView: 9, count: 2 }, { epoch: 4, firstView: 1, count: 1 }];
  assert.deepEqual([-1, 0, 1, 2, 3].map((position) => describeView('-lM', views, position)),
    ['', 'epoch 3, view 9: not in the set', 'epoch 3, view 10: voted after the quorum', 'epoch 4, view 1: missing', '']);
});

test('a validator is connected, relayed, silent or not connected, as the node says', () => {
  const health = { notConnected: [{ index: 3 }], notVoting: [{ index: 4, silentMillis: 20_000 }], wrongKey: [], banned: [] };
  const peers = [{ consensusKey: 'key 1' }, { consensusKey: 'key 4' }];
  assert.deepEqual([0, 1, 2, 3, 4].map((index) => connectionOf({ index, publicKey: `key ${index}` }, { index: 0 }, health, peers).text),
    ['this node', 'connected', 'relayed', 'not connected', 'silent for 20 s']);
});

test('a link has a share only if its capacity is stated', () => {
  assert.equal(summarizeUplink(undefined).text, '');
  assert.deepEqual(summarizeUplink({ bitsPerSecond: 2e6, full: false }),
    { text: 'Sending 2.00 Mbit/s · capacity not stated (--uplink)', share: undefined, level: 'good' });
  assert.deepEqual(summarizeUplink({ bitsPerSecond: 40e6, statedBitsPerSecond: 50e6, full: true }),
    { text: 'Sending 40.0 Mbit/s, 80 % of 50 Mbit/s · the link is full', share: 0.8, level: 'warn' });
});

test('the top of the page names the proven faults, and the slashings of the last day', () => {
  const fault = { reason: 'Equivocation', epoch: 2, view: 7 };
  const penalty = (name, timeMillis) => ({ ...fault, name, timeMillis, penalty: 5, stakeLeft: 95 });
  const faults = { pending: [{ ...fault, validators: [{ index: 1 }] }], penalties: [penalty('dave', 86_400_000), penalty('eve', 0)] };
  globalThis.document = { createElement: (tag) => ({ setAttribute() {}, append(text) { this.toString = () => (tag === 'a' ? `[${text}]` : text); } }) };
  assert.deepEqual(recentFaults(faults, 86_520_000).map((line) => line.join('')), [
    'Evidence of equivocation by #1 in epoch 2, view 7 is not on the chain yet.',
    '[dave] was slashed 2 min ago for equivocation in epoch 2, view 7, and lost 5 of its stake of 100.',
  ]);
});

test('a pending change says when it takes effect', () => {
  const set = { epoch: 4, endMillis: 600_000 };
  assert.deepEqual([5, 7, undefined].map((epoch) => takesEffect(epoch, set, 0)),
    ['From epoch 5, at 1970-01-01 00:10 UTC (in 10 min)', 'From epoch 7', 'From a later epoch']);
  assert.match(takesEffect(5, set, 700_000), /\(due now\)$/);
});
