// What the dashboard says in words: whether blocks become final, how far a view has come, and who does not take part.

import { label, millis, whole } from './format.js';

const SLOW_MILLIS = 5_000;

const sentence = (reason = 'it is catching up') => `${reason[0].toUpperCase()}${reason.slice(1)}.`;

/** The level, the headline and its reason, for an answer of consensus.health and the current view. */
export function summarizeHealth(health, view) {
  const wrongKey = (health.wrongKey ?? []).map(label);
  const absent = health.notConnected.map(label).filter((name) => !wrongKey.includes(name)).join(', ');
  const missing = (absent === '' ? '' : ` Not connected: ${absent}.`) + (wrongKey.length === 0 ? '' : ` With a wrong key: ${wrongKey.join(', ')}.`);
  if (health.signing === 'SILENCED') {
    return { level: 'bad', verdict: 'This validator is not voting', why: 'Another node is using its key. Run quorate diagnose.' };
  }
  if (health.signing === 'WRONG_KEY') {
    return { level: 'bad', verdict: 'This validator is not voting', why: 'Its consensus key is missing. Run quorate diagnose.' };
  }
  if (health.signing?.startsWith('SIGNER_')) {
    return { level: 'bad', verdict: 'This validator is not voting', why: 'It gets no signatures from its signer. Run quorate diagnose.' };
  }
  if (health.signing === 'STOPPED') {
    return { level: 'warn', verdict: 'This node is stopped', why: 'Its data is served read-only. Ask a running node about the chain.' };
  }
  const disk = (health.disk ?? []).map(({ problem }) => sentence(problem)).join(' ');
  if (health.progress === 'DISK_STALLED') {
    return { level: 'bad', verdict: 'Disk stalled', why: disk };
  }
  if (disk !== '' && !health.healthy && (health.progress === 'FINALIZING' || health.progress === 'CATCHING_UP')) {
    return { level: 'bad', verdict: 'Database damaged', why: `${disk} Run quorate diagnose.` };
  }
  if (health.progress === 'UPGRADE_REQUIRED') {
    return { level: 'bad', verdict: 'This node needs an upgrade', why: sentence(health.reason) };
  }
  // A node that is behind knows only an old validator set, and nothing of today's blocks.
  if (health.progress === 'LEFT_BEHIND' || health.progress === 'BEHIND') {
    const why = [health.reason, ...(health.remedy === undefined ? [] : [health.remedy])].map((text) => sentence(text)).join(' ');
    return { level: health.progress === 'BEHIND' ? 'warn' : 'bad', verdict: 'This node is behind', why };
  }
  if (health.healthy && health.syncTarget !== undefined) {
    return { level: 'warn', verdict: 'Catching up', why: `At block ${whole(health.finalizedHeight)} of ${whole(health.syncTarget)}.` };
  }
  // Blocks may reach a node through others, however few validators it is connected to.
  if (!health.quorumConnected && (!health.healthy || health.sinceFinalizedMillis > SLOW_MILLIS)) {
    return {
      level: 'bad',
      verdict: 'No quorum: too little voting power is connected',
      why: `Connected power is ${whole(health.connectedPower)} of ${whole(health.totalPower)}; a quorum is ${whole(health.quorumPower)}.${missing}`,
    };
  }
  if (health.progress === 'STARTING') {
    return { level: 'warn', verdict: 'This node has just started', why: 'Waiting for the first finalized block.' };
  }
  if (!health.healthy) {
    return { level: 'bad', verdict: 'Finality has stalled', why: sentence(health.reason) };
  }
  if (health.sinceFinalizedMillis > SLOW_MILLIS) {
    return { level: 'warn', verdict: 'Finality is delayed', why: `View ${whole(view)} waits for ${health.waitingFor}.${missing}` };
  }
  const silent = health.notVoting.map(label).join(', ');
  const clocks = health.wrongClocks.map(label).join(', ');
  const flooding = health.flooding.map(label).join(', ');
  const offenders = health.offenders.map((offender) => offender.member).join(', ');
  const warnings = [
    missing.trim(),
    disk,
    silent === '' ? '' : `Connected, but not voting: ${silent}.`,
    flooding === '' ? '' : `Flooding this node: ${flooding}.`,
    offenders === '' ? '' : `Throttled or faulty in the last minute: ${offenders}.`,
    clocks === '' ? '' : `Clock skew: ${clocks}.`,
  ].filter((warning) => warning !== '');
  return warnings.length === 0
    ? { level: 'good', verdict: 'Finalizing blocks', why: 'All validators are connected and voting.' }
    : { level: 'fair', verdict: 'Finalizing blocks', why: warnings.join(' ') };
}

/** The phase and outcome of a round of consensus.recent, and a note on its votes. `state` is an answer of consensus.state. */
export function summarizeRound(round, state, validators) {
  const after = (kind) => round.certificates.find((certificate) => certificate.kind === kind)?.afterMicros;
  const silent = validators.filter(({ index }) => !round.votes.some((vote) => vote.index === index)).map(label).join(', ');
  // The node does not verify or record votes that come after their quorum.
  const votes = (absent) => (silent === '' ? 'Every validator has voted.' : `${absent} ${silent}.`);
  if (after('finalize') !== undefined) {
    const took = Math.max(0, after('finalize') - (round.proposedMicros ?? 0));
    return { phase: 'FINALIZED', outcome: `final after ${millis(took / 1000)}`, note: votes('Final without waiting for') };
  }
  const note = votes('No vote counted from');
  if (after('nullify') !== undefined) return { phase: undefined, outcome: 'skipped', note };
  if (after('notarize') !== undefined) return { phase: 'COMMITTING', outcome: 'notarized', note };
  // The state comes from another call and may be older than the round, so it is used only if the round has no certificate.
  const waiting = round.epoch === state.epoch && round.view === state.view ? `Waiting for ${state.waitingFor}. ` : '';
  return { phase: round.proposedMicros === undefined ? 'PROPOSING' : 'VOTING', outcome: 'voting', note: waiting + note };
}
