// The dashboard's headline, without a browser. node --test verdict.test.mjs, beside the page's files.
import assert from 'node:assert/strict';
import test from 'node:test';
import { summarizeHealth, summarizeRound } from './verdict.js';

const WELL = {
  healthy: true, progress: 'FINALIZING', signing: 'SIGNING', quorumConnected: true, sinceFinalizedMillis: 400,
  connectedPower: 1, totalPower: 4, quorumPower: 3, notConnected: [], notVoting: [], wrongClocks: [], flooding: [],
  offenders: [],
};
const headline = (changes) => Object.values(summarizeHealth({ ...WELL, ...changes }, 7)).join(' | ');

test('connected and voting are told apart', () => {
  assert.equal(headline({}), 'good | Finalizing blocks | All validators are connected and voting.');
  assert.equal(
    headline({ notConnected: [{ name: 'bob' }], notVoting: [{ index: 2 }] }),
    'fair | Finalizing blocks | Not connected: bob. Connected, but not voting: #2.');
});

test('a flooding validator is named', () => {
  assert.equal(headline({ flooding: [{ name: 'bob' }] }), 'fair | Finalizing blocks | Flooding this node: bob.');
});

test('a member that exceeds its share is named', () => {
  assert.equal(
    headline({ offenders: [{ member: 'mallory' }] }),
    'fair | Finalizing blocks | Throttled or faulty in the last minute: mallory.');
});

test('a validator that does not sign says why', () => {
  assert.match(headline({ healthy: false, signing: 'SILENCED' }), /^bad \| This validator is not voting \| Another node is using/);
  assert.match(headline({ healthy: false, signing: 'WRONG_KEY' }), /^bad \| This validator is not voting \| Its consensus key is missing/);
});

test('a node that is behind or has just started says nothing of the chain', () => {
  const behind = { healthy: false, progress: 'LEFT_BEHIND', quorumConnected: false, reason: 'its peers have pruned' };
  assert.equal(headline(behind), 'bad | This node is behind | Its peers have pruned.');
  assert.match(headline({ healthy: false, progress: 'STARTING', reason: 'it has just started' }), /^warn \| This node has just started/);
});

test('a node that lacks an upgrade says what to install', () => {
  const stopped = { healthy: false, progress: 'UPGRADE_REQUIRED', quorumConnected: false, reason: 'install version 2' };
  assert.equal(headline(stopped), 'bad | This node needs an upgrade | Install version 2.');
});

test('a bad disk is named, and not taken for a halt of the chain', () => {
  const bad = { healthy: false, disk: [{ problem: 'it is bad' }] };
  assert.equal(headline({ ...bad, progress: 'DISK_STALLED' }), 'bad | Disk stalled | It is bad.');
  assert.match(headline({ ...bad, progress: 'FINALIZING' }), /^bad \| Database damaged \| It is bad/);
});

test('blocks that come through others count, however little power is connected', () => {
  const relayed = { quorumConnected: false, notConnected: [{ name: 'bob' }] };
  assert.match(headline(relayed), /^fair \| Finalizing blocks/);
  assert.match(headline({ ...relayed, sinceFinalizedMillis: 6_000 }), /^bad \| No quorum/);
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
