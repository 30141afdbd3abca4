// The pages of requests: their addresses, the two lists, and the polling of whichever is shown.

import { byId, each, html, mark, quote, setText } from './dom.js';
import { count, deadline, whole } from './format.js';
import { showRequest, showStatus } from './request.js';
import { SigningForm } from './signing.js';

const LIST = '#requests';
const PAGE = 24;
// So that one member's flood of requests leaves room for those of the others.
const PER_OPENER = 12;
// One call examines a bounded number of decisions, most of which may not be signed.
const CALLS_PER_PAGE = 4;
const STALE = { consistency: 'stale' };

/** What the address names: the `page`, and for a single request its `topic`. */
function route() {
  if (!location.hash.startsWith(`${LIST}/`)) return { page: location.hash === LIST ? 'requests' : 'main' };
  try {
    return { page: 'request', topic: decodeURIComponent(location.hash.slice(LIST.length + 1)) };
  } catch {
    return { page: 'requests' };
  }
}

const addressOf = (topic) => `${LIST}/${encodeURIComponent(topic).replaceAll('%2F', '/')}`;

export class Requests {
  #connection;
  #form;
  #pages = { waiting: 1, latest: 1 };
  #refreshes = 0;

  /** `onError` gets the failures of refreshes that the user has caused, and `onDenied` is told that a token lacks a scope. */
  constructor(connection, { onError, onDenied }) {
    const refresh = () => this.refresh().catch(onError);
    this.#connection = connection;
    this.#form = new SigningForm(connection, { onSent: refresh, onDenied });
    for (const name of Object.keys(this.#pages)) {
      byId(`${name}-requests`).querySelector('button').addEventListener('click', () => {
        this.#pages[name]++;
        refresh();
      });
    }
    addEventListener('hashchange', () => {
      showPage().focus({ preventScroll: true });
      scrollTo(0, 0);
      refresh();
    });
    showPage();
  }

  async refresh() {
    const turn = ++this.#refreshes;
    const { page, topic } = route();
    const { member } = await this.#connection.call('system.identity');
    const [waiting, latest, found] = await Promise.all([
      member === undefined ? { lines: [], more: false } : this.#list({ waitingFor: member, perOpener: PER_OPENER * this.#pages.waiting }, this.#pages.waiting),
      page === 'requests' ? this.#list({ signed: true }, this.#pages.latest) : undefined,
      page === 'request' ? this.#find(topic) : undefined,
    ]);
    if (turn !== this.#refreshes) return; // the user has moved on, or has voted since

    setText(byId('waiting-count'), waiting.lines.length === 0 ? '' : `${whole(waiting.lines.length)}${waiting.more ? '+' : ''} waiting`);
    if (latest !== undefined) showLists(member, waiting, latest);
    if (found === undefined) return;
    setText(byId('request-problem'), found.problem ?? '');
    byId('request-body').hidden = found.problem !== undefined;
    if (found.problem !== undefined) return;
    showRequest(found.decision, found.now);
    this.#form.update(found.decision, member);
  }

  /** One line for each topic, with all the instances that it waits for. */
  async #list(filter, pages) {
    const lines = new Map();
    let after;
    let now;
    let skipped = false;
    for (let calls = 0; calls < pages * CALLS_PER_PAGE && lines.size < pages * PAGE; calls++) {
      const { decisions, skippedOpeners, next, asOf } = await this.#connection.call('system.quorum.list', { ...filter, after, limit: Math.min(100, pages * PAGE), ...STALE });
      for (const line of decisions) {
        if (!lines.has(line.topic)) lines.set(line.topic, { ...line, voters: [] });
        if (line.waitingFor !== undefined) lines.get(line.topic).voters.push(line.waitingFor);
      }
      now = asOf.timeMillis;
      after = next;
      skipped ||= skippedOpeners.length > 0;
      if (next === undefined) break;
    }
    return { lines: [...lines.values()], more: skipped || after !== undefined, now };
  }

  /** The signed decision with this topic, or the `problem` why there is none to show. */
  async #find(topic) {
    try {
      const { decision, asOf } = await this.#connection.call('system.get_state', { decision: topic, ...STALE });
      if (decision.signed !== undefined) return { decision, now: asOf.timeMillis };
      return { problem: decision.pruned ? 'This decision has been pruned.' : 'This decision is not signed, so it has no request.' };
    } catch (failure) {
      if (failure.code === 0) throw failure;
      return { problem: `The node cannot show this request: ${failure.message}` };
    }
  }
}

/** Shows the page that the address names, and returns it. */
function showPage() {
  const { page } = route();
  for (const main of document.querySelectorAll('main')) main.hidden = main.id !== page;
  byId('to-node').ariaCurrent = page === 'main' ? 'page' : null;
  byId('to-requests').ariaCurrent = page === 'main' ? null : 'page';
  // The previous request must not appear under the address of another.
  byId('request-body').hidden = true;
  setText(byId('request-problem'), '');
  return byId(page);
}

function showLists(member, waiting, latest) {
  byId('waiting-requests').hidden = member === undefined;
  setText(byId('waiting-title'), `Waiting for ${member}`);
  showList(byId('waiting-requests'), waiting);
  const above = new Set(waiting.lines.map((line) => line.topic));
  showList(byId('latest-requests'), { ...latest, lines: latest.lines.filter((line) => !above.has(line.topic)) });
}

function showList(section, { lines, more, now }) {
  section.querySelector('.empty').hidden = lines.length > 0 || more;
  section.querySelector('button').hidden = !more;
  each(section.querySelector('ul'), lines, (line) => line.topic, card, (item, line) => fillCard(item, line, now));
}

function card({ topic }) {
  return html('li', {},
    html('h3', {}, html('a', { href: addressOf(topic), class: 'foreign' })),
    html('p', { class: 'status' }),
    html('p', { class: 'foreign summary' }),
    html('p', { class: 'quiet rules' }),
    html('p', { class: 'more asked' }));
}

function fillCard(item, line, now) {
  const [title, status, summary, rules, asked] = item.children;
  quote(title.firstElementChild, line.topic, '');
  showStatus(status, line);
  mark(item, 'waits', line.voters.length > 0 ? 'yes' : 'no');
  quote(summary, line.title ?? '', '');
  setText(rules, [
    `opened by ${line.openerMember}`,
    `${whole(line.ballotCount)} of ${whole(line.totalInstances)} have voted`,
    ...(line.status === 'OPEN' && line.deadlineMillis !== undefined ? [`deadline ${deadline(line.deadlineMillis, now)}`] : []),
  ].join(' · '));
  setText(asked, line.voters.length === 0 ? '' : `Waits for ${line.voters.join(', ')}`);
}
