// The dashboard of one node: it polls the node over a WebSocket.
// The scripts of applications run after this one, and use what it exports.

import { ChainPages } from "./blocks.js";
import { drawVotes, LatencyPlot, RatePlot } from "./charts.js";
import { Connection, DISCONNECTED } from "./connection.js";
import { byId, each, html, link, mark, memberLink, setText } from "./dom.js";
import { addEvidencePage, showSlashings } from "./evidence.js";
import { findingItems, linked } from "./findings.js";
import { ago, bytes, count, label, millis, percent, short, whole } from "./format.js";
import { addProposals, showHaltHeight, showMembers, showPending, showUpgrade } from "./governance.js";
import { History } from "./history.js";
import { addMemberPage } from "./member.js";
import { markCurrent, markOutdated, showPage } from "./pages.js";
import { addProposalPage } from "./proposal.js";
import { addSearch } from "./search.js";
import { Session } from "./session.js";
import { showPeers, showStorage, showValidators } from "./tables.js";
import { summarizeHealth, summarizeMargin, summarizeRound, summarizeTolerance } from "./verdict.js";
import { patch } from "./patch.js";

const TOKEN = "quorate.token";
const ROUNDS = 4;
const SLASHINGS = 4;
const SLOW_MILLIS = 5_000;

const history = new History();
const latencyPlot = new LatencyPlot(byId("latency-plot"), byId("latency-read"));
const ratePlot = new RatePlot(byId("rate-plot"), byId("rate-read"));

let set; // the last answers
let state;
let shown; // the round whose votes are shown
let begunBefore = ""; // the newest one that had begun when last asked
let chain = "";
let identity; // the last answer of consensus.state on any page
let lastBlock; // the height and id of the newest one that was seen
let final = { height: 0, millis: 0 };

/** Increases whenever a transaction may have changed the state: with each block that has one, and each connection. */
export let changes = 0;

// ---- connection

export const connection = new Connection({ onState: showLink, onOpen: opened, onEvent, onProgress }, storedToken());

export const session = new Session(() => {
  storeToken(null); // it would take the place of the session
  connection.useToken(null);
});

function storeToken(token) {
  try {
    if (token === null) sessionStorage.removeItem(TOKEN);
    else sessionStorage.setItem(TOKEN, token);
  } catch {
    // as below
  }
}

function storedToken() {
  try {
    return sessionStorage.getItem(TOKEN);
  } catch {
    return null; // a browser may forbid it: then the token is asked for again
  }
}

async function opened() {
  changes++;
  try {
    await requireSameChain();
    await connection.call("subscribe", { topic: "blocks" });
    await connection.call("subscribe", { topic: "evidence" });
  } catch (failure) {
    showError(failure);
  }
  for (const job of jobs) job.atOnce();
}

/**
 * Loads the page again if the node has come back without the last block that was seen, since all that any script remembers may be
 * of another chain. The chain's id does not tell: a devnet that starts anew has the same one.
 */
async function requireSameChain() {
  if (lastBlock !== undefined) {
    const { id } = await connection.find("chain.block", { height: lastBlock.height, limit: 0 });
    if (id !== lastBlock.id) location.reload();
  }
  lastBlock = await connection.call("chain.head");
}

function onEvent({ topic, height, event }) {
  if (topic === "evidence") {
    evidence.now();
    return;
  }
  lastBlock = { height, id: event.id };
  finalized(height, event.timeMillis);
  if (event.transactionCount > 0) changes++;
  live.now();
}

/** An open connection alone does not make the page live: a node that is cut off answers, but has no new blocks. */
function onProgress({ stale }) {
  markLink(stale ? "stale" : "open");
}

function finalized(height, timeMillis) {
  if (height >= final.height) final = { height, millis: timeMillis };
  setText(byId("height"), whole(final.height));
}

function markLink(what) {
  const texts = {
    connecting: "connecting",
    open: "live",
    stale: "no recent block",
    waiting: "disconnected, reconnecting",
    token: "not logged in",
    paused: "paused",
  };
  setText(byId("link"), texts[what]);
  mark(document.body, "link", what);
}

function showLink(what, { known = false } = {}) {
  // Announce a disconnect once, not at each reconnect attempt.
  if (what === "connecting" && document.body.dataset.link === "waiting") return;
  markLink(what);
  byId("token").hidden = what !== "token";
  if (what === "token") {
    session.end();
    byId("token-text").focus();
  }
  setText(byId("token-answer"), known ? "Authentication failed: invalid token." : "");
  markOutdated(byId("main"));
  if (what === "waiting") {
    const why = "What is shown may be out of date. The dashboard reconnects by itself.";
    showVerdict({ level: "bad", verdict: "Disconnected from the node", why });
  } else {
    showVerdict({ level: "unknown", verdict: "waiting for the node" });
  }
}

// Without TLS and outside loopback, the browser submits the form only once the box is ticked.
byId("unencrypted").hidden = window.isSecureContext;
byId("trusted-network").required = !window.isSecureContext;

byId("token").addEventListener("submit", (event) => {
  event.preventDefault();
  const text = byId("token-text").value.trim();
  byId("token-text").value = "";
  storeToken(text);
  connection.useToken(text);
});

// ---- polling

let troubled; // the job whose failure is shown

/** Shows the failure of a call in the footer. That of a `job` stays until the same job succeeds. */
export function showError(failure, job = undefined) {
  // The connection indicator shows this one.
  if (failure.code === DISCONNECTED) return;
  troubled = job;
  setText(byId("trouble"), failure.message);
}

function clearError(job) {
  if ([undefined, job].includes(troubled)) setText(byId("trouble"), "");
}

const jobs = [];

/**
 * Runs a job periodically while connected, never concurrently, and backs off if the node is slow. A job of the node's
 * page rests while that is hidden, which spares a phone.
 */
export function every(period, work, { onAllPages = false } = {}) {
  let busy = false;
  let next = 0;
  let earliest = 0;
  const run = async () => {
    const begin = performance.now();
    if (busy || begin < next || !connection.isOpen) return;
    if (byId("main").hidden && !onAllPages) {
      if (troubled === job) clearError(job);
      return;
    }
    busy = true;
    try {
      await work();
      clearError(job);
    } catch (failure) {
      showError(failure, job);
    } finally {
      busy = false;
      const done = performance.now();
      earliest = Math.max(begin + period, done + 3 * (done - begin)) - 10;
      next = earliest;
    }
  };
  setInterval(run, Math.min(period, 250));
  const job = {
    now() {
      // Run early, but respect the backoff.
      next = Math.min(next, Math.max(earliest, performance.now() + 100));
    },
    atOnce() {
      next = 0;
      run();
    },
  };
  jobs.push(job);
  return job;
}

const live = every(250, async () => {
  const [recent, latest] = await Promise.all([
    connection.call("consensus.recent", { fromHeight: history.next, rounds: ROUNDS }),
    connection.call("consensus.state"),
  ]);
  history.add(recent);
  state = latest;
  shown = roundToShow(recent.rounds.filter((round) => round.epoch === state.epoch)) ?? shown;
  showRound();
});

async function askHealth() {
  try {
    return await connection.call("consensus.health");
  } catch (failure) {
    if (failure.code !== DISCONNECTED)
      showVerdict({ level: "warn", verdict: "The node's health is unknown", why: failure.message });
    throw failure;
  }
}

// Every page tells of a halt, and the verdict is current from the moment that the user returns to the node's page.
const status = every(1000, async () => (byId("main").hidden ? showHealth(await askHealth()) : refreshStatus()), {
  onAllPages: true,
});
addEventListener("hashchange", () => {
  showTitle();
  if (!byId("main").hidden) status.atOnce();
});

async function refreshStatus() {
  const [health, validators, network, { self }] = await Promise.all([
    askHealth(),
    connection.call("consensus.validators", { participation: true }),
    connection.call("net.peers"),
    connection.call("consensus.state"),
  ]);
  set = validators;
  showHealth(health);
  showHaltHeight(health);
  showValidators(set, { self, health, peers: network.peers });
  showPending(set, history.now());
  showPeers(network);
  if (state !== undefined) showRound();
  showFigures(health);
  if (!byId("main").hidden) markCurrent(byId("main"));
}

const evidence = every(
  SLOW_MILLIS,
  async () => showSlashings(await connection.call("consensus.evidence", { limit: SLASHINGS }), history.now()),
  { onAllPages: true },
);

every(SLOW_MILLIS, async () => {
  const stale = { consistency: "stale" };
  showMembers(await connection.call("member.list", stale));
  showUpgrade(await connection.call("chain.upgrade", stale));
});

every(SLOW_MILLIS, addProposals(connection, showError));

every(SLOW_MILLIS, async () =>
  showStorage(await connection.call("chain.storage"), await connection.call("consensus.health")),
);

every(1000, () => session.identify(connection), { onAllPages: true });

every(
  SLOW_MILLIS,
  async () => {
    identity = await connection.call("consensus.state");
    showWho();
    showTitle();
  },
  { onAllPages: true },
);

const chainPages = new ChainPages(connection, showError);
every(1000, () => chainPages.refresh(), { onAllPages: true });
every(1000, addEvidencePage(connection, showError), { onAllPages: true });
every(2000, addMemberPage(connection, showError), { onAllPages: true });
every(2000, addProposalPage(connection, showError), { onAllPages: true });
every(SLOW_MILLIS, addSearch(connection, showError), { onAllPages: true });

// ---- rendering

/**
 * The newest round with a proposal or vote, if it is complete or slow; else the newest complete one: where rounds take
 * milliseconds, one that has just begun says nothing yet.
 */
function roundToShow(rounds) {
  const begun = rounds.filter((round) => round.proposedMicros !== undefined || round.votes.length > 0);
  const newest = begun[begun.length - 1];
  if (newest === undefined) return rounds[rounds.length - 1];
  const name = `${newest.epoch}/${newest.view}`;
  const slow = name === begunBefore;
  begunBefore = name;
  const isOver = (round) => round.certificates.some(({ kind }) => kind !== "notarize");
  return slow || isOver(newest) ? newest : (begun.filter(isOver).pop() ?? newest);
}

/** Names the chain in the header. No method of the platform returns that name. */
export function setChainName(name) {
  chain = name;
  showWho();
}

function showWho() {
  const role = identity === undefined ? "" : identity.self ? memberLink(label(identity.self)) : "a full node";
  patch(byId("who"), chain && `chain ${chain}`, chain && role && " · ", role);
}

function nameOf(index) {
  const validator = set?.validators.find((each) => each.index === index);
  return validator === undefined ? `#${index}` : label(validator);
}

function showRound() {
  finalized(state.finalizedHeight, final.height === state.finalizedHeight ? final.millis : 0);
  if (set !== undefined && state.epoch !== set.epoch) status.now();
  // Votes name validators by their index in their own epoch's set: keep the last view until set and round match.
  if (set === undefined || shown?.epoch !== set.epoch) return;
  const { phase, outcome, note } = summarizeRound(shown, state);
  for (const step of byId("phases").children) mark(step, "now", step.dataset.phase === phase ? "yes" : "no");
  patch(byId("waiting"), ...linked(note, validatorNames()));
  setText(byId("round-title"), `View ${whole(shown.view)}`);
  patch(
    byId("round-place"),
    `epoch ${whole(shown.epoch)} · led by `,
    memberLink(nameOf(shown.leader)),
    ` · ${outcome}`,
  );
  const kinds = ["notarize", "finalize", "nullify"].filter(
    (kind) => kind !== "nullify" || shown.votes.some((vote) => vote.kind === kind),
  );
  each(
    byId("quorums"),
    kinds,
    (kind) => kind,
    () => html("div", {}, html("span"), html("span", { class: "track" }, html("i")), html("span", { class: "number" })),
    (line, kind) => {
      const voters = new Set(shown.votes.filter((vote) => vote.kind === kind).map((vote) => vote.index));
      const power = set.validators.filter((each) => voters.has(each.index)).reduce((sum, each) => sum + each.power, 0);
      const [name, track, amount] = line.children;
      mark(line, "kind", kind);
      setText(name, kind);
      track.style.setProperty("--share", power / set.totalPower);
      track.style.setProperty("--quorum", set.quorumPower / set.totalPower);
      // The certificate of another node can arrive before the votes in it.
      const isReceived = power < set.quorumPower && shown.certificates.some((one) => one.kind === kind);
      setText(amount, isReceived ? "certificate" : `${whole(power)} of ${whole(set.totalPower)}`);
      amount.title = isReceived ? "another node has formed the certificate" : `a quorum is ${set.quorumPower}`;
    },
  );
  setText(
    byId("votes-caption"),
    shown.proposedMicros === undefined
      ? "Vote arrival times since the start of the view"
      : "Vote arrival times since the proposal",
  );
  drawVotes(
    byId("votes"),
    shown,
    set.validators.map((validator) => ({ index: validator.index, label: label(validator) })),
  );
}

function showHealth(health) {
  setText(byId("version"), `This node runs Quorate ${health.version}+${health.commit}.`);
  final = { height: health.finalizedHeight, millis: health.finalizedTimeMillis };
  showVerdict({ ...summarizeHealth(health), margin: summarizeMargin(health), findings: health.findings });
}

/** Shows the banner of the node's page, and if it is bad, a line above all other pages. */
function showVerdict({ level, verdict, why = "", margin = "", findings = [] }) {
  mark(byId("health"), "level", level);
  setText(byId("verdict"), verdict);
  setText(byId("why"), why);
  setText(byId("margin"), margin);
  patch(byId("findings"), ...findingItems(findings, validatorNames()));
  byId("alarm").hidden = level !== "bad";
  const more = findings.length === 0 ? why : link("#node", "See the findings");
  patch(byId("alarm"), ...(level === "bad" ? [html("b", {}, `${verdict}.`), " ", more] : []));
  showTitle();
}

function showTitle() {
  if (byId("main").hidden) return;
  const name = identity === undefined ? "" : `${identity.self ? label(identity.self) : "full node"} · `;
  document.title = `${byId("health").dataset.level === "bad" ? "⚠ " : ""}${name}Quorate`;
}

const validatorNames = () => set?.validators.map(label) ?? [];

function showFigures(health) {
  const minute = history.figures(60);
  setText(byId("latency"), minute.median === undefined ? "–" : millis(minute.median));
  setText(
    byId("latency-note"),
    minute.worst === undefined ? "none in the last minute" : `max ${millis(minute.worst)} in a minute`,
  );
  const lately = history.figures(10);
  setText(byId("transactions"), short(lately.transactionRate));
  setText(byId("height-note"), `${short(lately.blockRate)} blocks/s`);
  setText(
    byId("transactions-note"),
    state === undefined ? "" : `${whole(state.pendingTransactions)} pending, ${bytes(state.pendingBytes)}`,
  );
  for (const [id, faults] of [
    ["crashes", health.toleratedCrashes],
    ["byzantine", health.toleratedByzantine],
  ]) {
    setText(byId(id), whole(faults));
    mark(byId(id), "level", faults === 0 ? "warn" : "good");
  }
  setText(byId("tolerance-note"), summarizeTolerance(health));
  mark(byId("power"), "level", health.quorumConnected ? "good" : "bad");
  setText(byId("power"), percent(health.connectedPower, health.totalPower));
  setText(
    byId("power-note"),
    `quorum ${percent(health.quorumPower, health.totalPower)}, ${count(health.peers, "peer", "peers")}`,
  );
  drawPlots(minute);
}

function drawPlots(minute) {
  const seconds = history.seconds();
  latencyPlot.draw(seconds, minute);
  ratePlot.draw(seconds, minute);
}

// Redraw when the width changes.
let width = 0;
new ResizeObserver(([{ contentRect }]) => {
  if (byId("main").hidden || Math.round(contentRect.width) === width) return;
  width = Math.round(contentRect.width);
  drawPlots(history.figures(60));
  if (state !== undefined) showRound();
}).observe(byId("main"));

setInterval(() => {
  if (final.height > 0 && final.millis > 0) {
    setText(byId("age"), `last block ${ago(Math.max(0, history.now() - final.millis))}`);
  }
}, 500);

// By this event, the scripts of all applications have added their pages and jobs.
document.addEventListener("DOMContentLoaded", () => {
  showPage();
  // A hidden tab does not poll.
  document.addEventListener("visibilitychange", () => (document.hidden ? connection.pause() : connection.resume()));
  if (!document.hidden) connection.resume();
});
