// The headline of the dashboard: whether blocks become final, and who does not take part.

import { label, whole } from './format.js';

const SLOW_MILLIS = 5_000;

const sentence = (reason = 'it catches up') => `${reason[0].toUpperCase()}${reason.slice(1)}.`;

/** The level, the headline and its reason, for an answer of consensus.health and the current view. */
export function judged(health, view) {
  const wrongKey = (health.wrongKey ?? []).map(label);
  const absent = health.notConnected.map(label).filter((name) => !wrongKey.includes(name)).join(', ');
  const missing = (absent === '' ? '' : ` Not connected: ${absent}.`) + (wrongKey.length === 0 ? '' : ` With a wrong key: ${wrongKey.join(', ')}.`);
  if (health.signing === 'SILENCED') {
    return { level: 'bad', verdict: 'This validator does not vote', why: 'Another node runs with its key: quorate diagnose says what to do.' };
  }
  if (health.signing === 'WRONG_KEY') {
    return { level: 'bad', verdict: 'This validator does not vote', why: 'It lacks its key: quorate diagnose says what to do.' };
  }
  if (health.signing === 'STOPPED') {
    return { level: 'warn', verdict: 'This node is stopped', why: 'Its data are only read. Ask a running node about the chain.' };
  }
  const disk = (health.disk ?? []).map(({ problem }) => sentence(problem)).join(' ');
  if (health.progress === 'DISK_STALLED') {
    return { level: 'bad', verdict: 'This node waits for its disk', why: disk };
  }
  if (disk !== '' && !health.healthy && (health.progress === 'FINALIZING' || health.progress === 'CATCHING_UP')) {
    return { level: 'bad', verdict: 'This node cannot read all its data', why: `${disk} quorate diagnose says what to do.` };
  }
  // A node that is behind knows only an old validator set, and nothing of today's blocks.
  if (health.progress === 'LEFT_BEHIND' || health.progress === 'BEHIND') {
    return { level: health.progress === 'BEHIND' ? 'warn' : 'bad', verdict: 'This node is behind', why: sentence(health.reason) };
  }
  if (health.healthy && health.syncTarget !== undefined) {
    return { level: 'warn', verdict: 'Catching up', why: `At block ${whole(health.finalizedHeight)} of ${whole(health.syncTarget)}.` };
  }
  // Blocks may reach a node through others, however few validators it is connected to.
  if (!health.quorumConnected && (!health.healthy || health.sinceFinalizedMillis > SLOW_MILLIS)) {
    return {
      level: 'bad',
      verdict: 'No block can become final here: too little voting power is connected',
      why: `${whole(health.connectedPower)} of ${whole(health.totalPower)} are, and a quorum is ${whole(health.quorumPower)}.${missing}`,
    };
  }
  if (health.progress === 'STARTING') {
    return { level: 'warn', verdict: 'This node has just started', why: 'It does not see yet whether blocks become final.' };
  }
  if (!health.healthy) {
    return { level: 'bad', verdict: 'No block becomes final', why: sentence(health.reason) };
  }
  if (health.sinceFinalizedMillis > SLOW_MILLIS) {
    return { level: 'warn', verdict: 'Finality is late', why: `View ${whole(view)} waits for ${health.waitingFor}.${missing}` };
  }
  const silent = health.notVoting.map(label).join(', ');
  const clocks = health.wrongClocks.map(label).join(', ');
  const flooding = health.flooding.map(label).join(', ');
  const troubles = [
    missing.trim(),
    disk,
    silent === '' ? '' : `Connected, but not voting: ${silent}.`,
    flooding === '' ? '' : `Flooding this node: ${flooding}.`,
    clocks === '' ? '' : `Wrong clock: ${clocks}.`,
  ].filter((trouble) => trouble !== '');
  return troubles.length === 0
    ? { level: 'good', verdict: 'Blocks become final', why: 'All validators are connected and vote.' }
    : { level: 'fair', verdict: 'Blocks become final', why: troubles.join(' ') };
}
