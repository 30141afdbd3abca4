// One request: what is asked, who has voted, and who is missing. Its texts come from other members.

import { byId, each, html, mark, quote, setText } from './dom.js';
import { count, deadline, time, whole, words } from './format.js';

const WITHDRAWN = {
  VOTER: 'withdrawn by the voter',
  OPERATOR: 'withdrawn by an operator',
  STOLEN_KEY: 'withdrawn because the key was reported stolen',
};

const tone = (value) => (value === 'approve' ? 'good' : value === 'reject' ? 'bad' : 'plain');

export function showStatus(element, { status, result }) {
  quote(element, result === undefined ? words(status) : `decided: ${result}`, '');
  mark(element, 'tone', status === 'OPEN' ? 'open' : tone(result));
}

export function showRequest(decision, now) {
  const { request } = decision.signed;
  const { deadlineMillis } = decision.rules;
  quote(byId('request-topic'), decision.topic, '');
  showStatus(byId('request-status'), decision);
  byId('request-text').hidden = request.description === undefined && request.link === undefined;
  setText(byId('request-author'), `Written by ${decision.openerMember}`);
  setText(byId('request-description'), request.description ?? '');
  showLink(byId('request-link'), request.link ?? '');
  setText(byId('request-opened'), `${time(decision.openedTimeMillis)} by ${decision.openerMember}`);
  setText(byId('request-deadline'), deadlineMillis === undefined ? 'none' : deadline(deadlineMillis, now));
  setText(byId('request-validity'), request.validUntilMillis === undefined ? 'without an end' : deadline(request.validUntilMillis, now));
  setText(byId('request-rule'), rule(decision.rules));
  showSubjects(request.subjects);
  showVotes(decision);
}

function rule({ quorum, required, groups, perGroup, totalInstances }) {
  return quorum === 'groups'
    ? `${whole(required)} of ${count(groups, 'group', 'groups')}, with ${count(perGroup, 'vote', 'votes')} from each`
    : `${whole(required)} of ${count(totalInstances, 'vote', 'votes')}`;
}

/** Shows the address as the browser resolves it, so that it cannot pass for that of another host. */
function showLink(element, text) {
  if (element.dataset.shown === text) return;
  element.dataset.shown = text;
  const url = webAddress(text);
  if (url !== undefined) {
    const link = html('a', { href: url.href, target: '_blank', rel: 'noopener noreferrer' }, url.href);
    element.replaceChildren(link, ' ', html('span', { class: 'quiet' }, `(opens ${url.host})`));
  } else {
    element.replaceChildren(...(text === '' ? [] : [html('bdi', {}, text), ' ', html('span', { class: 'quiet' }, '(not a safe link)')]));
  }
}

/** A user name in an address is refused, because it is the usual way to disguise the host. */
function webAddress(text) {
  try {
    const url = new URL(text);
    return ['http:', 'https:'].includes(url.protocol) && url.username === '' && url.password === '' ? url : undefined;
  } catch {
    return undefined;
  }
}

function showSubjects(subjects) {
  byId('subjects').hidden = subjects.length === 0;
  const make = () => html('li', {}, html('p', { class: 'foreign' }), html('code'));
  each(byId('subjects').querySelector('ul'), subjects, (subject) => subject.name, make, (item, { name, sha256 }) => {
    quote(item.firstElementChild, name, '');
    setText(item.lastElementChild, sha256);
  });
}

function showVotes({ electors, signed: { ballots, takesVotes } }) {
  const groups = new Map(electors.map(({ instanceId, group }) => [instanceId, group]));
  const missing = electors.filter((elector) => !ballots.some((ballot) => ballot.instanceId === elector.instanceId));
  setText(byId('ballots-note'), `${whole(ballots.length)} of ${whole(electors.length)} have voted`);
  byId('withdrawn-later').hidden = !ballots.some(({ withdrawal }) => withdrawal?.whileOpen === false);
  each(byId('ballots').querySelector('ul'), [...ballots, ...missing], (entry) => entry.instanceId, ballotLine, (item, entry) => {
    const { instanceId, value, timeMillis, late, comment, withdrawal } = entry;
    const [voter, vote, when, remark, end, reason] = item.children;
    setText(voter, instanceId);
    mark(voter, 'tag', groups.get(instanceId) === undefined ? '' : `group ${groups.get(instanceId)}`);
    quote(vote, value ?? '', '');
    mark(vote, 'tone', withdrawal === undefined ? tone(value) : 'withdrawn');
    mark(when, 'tone', value === undefined && takesVotes ? 'open' : 'plain');
    setText(when, value === undefined ? (takesVotes ? 'missing' : 'did not vote') : `${time(timeMillis)}${late ? ', late' : ''}`);
    showComment(remark, comment);
    setText(end, withdrawal === undefined ? '' : `${WITHDRAWN[withdrawal.cause]}, ${time(withdrawal.timeMillis)}`);
    showComment(reason, withdrawal?.comment);
  });
}

function ballotLine() {
  return html('li', {},
    html('p', { class: 'name' }),
    html('p', { class: 'foreign vote' }),
    html('p', { class: 'when' }),
    html('blockquote', { class: 'foreign' }),
    html('p', { class: 'more withdrawal' }),
    html('blockquote', { class: 'foreign' }));
}

function showComment(element, comment) {
  element.hidden = comment === undefined;
  quote(element, comment ?? '', '');
}
