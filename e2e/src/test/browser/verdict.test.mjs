// The dashboard's headline, without a browser. node --test verdict.test.mjs, beside the page's files.
import assert from 'node:assert/strict';
import test from 'node:test';
import { judged } from './verdict.js';

const WELL = {
  healthy: true, progress: 'FINALIZING', signing: 'SIGNING', quorumConnected: true, sinceFinalizedMillis: 400,
  connectedPower: 1, totalPower: 4, quorumPower: 3, notConnected: [], notVoting: [], wrongClocks: [], flooding: [],
};
const said = (changes) => Object.values(judged({ ...WELL, ...changes }, 7)).join(' | ');

test('connected and voting are told apart', () => {
  assert.equal(said({}), 'good | Blocks become final | All validators are connected and vote.');
  assert.equal(
    said({ notConnected: [{ name: 'bob' }], notVoting: [{ index: 2 }] }),
    'fair | Blocks become final | Not connected: bob. Connected, but not voting: #2.');
});

test('a flooding validator is named', () => {
  assert.equal(said({ flooding: [{ name: 'bob' }] }), 'fair | Blocks become final | Flooding this node: bob.');
});

test('a validator that does not sign says why', () => {
  assert.match(said({ healthy: false, signing: 'SILENCED' }), /^bad \| This validator does not vote \| Another node runs/);
  assert.match(said({ healthy: false, signing: 'WRONG_KEY' }), /^bad \| This validator does not vote \| It lacks its key/);
});

test('a node that is behind or has just started says nothing of the chain', () => {
  const behind = { healthy: false, progress: 'LEFT_BEHIND', quorumConnected: false, reason: 'its peers have pruned' };
  assert.equal(said(behind), 'bad | This node is behind | Its peers have pruned.');
  assert.match(said({ healthy: false, progress: 'STARTING', reason: 'it has just started' }), /^warn \| This node has just started/);
});

test('a bad disk is named, and not taken for a halt of the chain', () => {
  const bad = { healthy: false, disk: [{ problem: 'it is bad' }] };
  assert.equal(said({ ...bad, progress: 'DISK_STALLED' }), 'bad | This node waits for its disk | It is bad.');
  assert.match(said({ ...bad, progress: 'FINALIZING' }), /^bad \| This node cannot read all its data \| It is bad/);
});

test('blocks that come through others count, however little power is connected', () => {
  const relayed = { quorumConnected: false, notConnected: [{ name: 'bob' }] };
  assert.match(said(relayed), /^fair \| Blocks become final/);
  assert.match(said({ ...relayed, sinceFinalizedMillis: 6_000 }), /^bad \| No block can become final here/);
});
