'use strict';
// The dashboard of one of four validators, the last of which is Byzantine: node network.js URL CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { ask, inspect, open, until, untilSays, run } = require('./browser.js');

const [url, executable, profile] = process.argv.slice(2);
const HOSTILE = '<img src=x onerror="window.hit=1">';

async function call(method, params) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const answer = await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  assert.equal((await answer.json()).error, undefined);
}

async function checkLogs(page) {
  const visit = (address) => page.goto(new URL(address, url).href);
  const append = (log, entries) => Promise.all(entries.map((entry) => call('log.append', { log, ...entry })));
  const untilShows = (newest, oldest) => until(page,
    (expected) => Array.from(document.querySelectorAll('#log-entries b'), (name) => name.textContent).join() === expected,
    Array.from({ length: newest - oldest + 1 }, (_, i) => `Entry ${newest - i}`).join());

  // Entries appear by themselves. The large ones take more than one answer, and hostile ones stay text.
  await page.locator('#to-logs').click();
  await page.getByRole('link', { name: '@shared' }).click();
  await untilSays(page, '#log-note', 'Nothing has been appended');
  await append('@shared', Array(4).fill({ dataHex: 'ff'.repeat(61_440) }));
  await append('@shared', [{ data: `${HOSTILE}\n\u202e\u001b[2J`, id: `\u202e${HOSTILE}` }, { data: '' }, { data: '{"price": 42}' }]);
  await untilShows(7, 1);
  await page.reload();
  await untilShows(7, 1);
  await untilSays(page, '#log-entries', `${HOSTILE}\n\\u202e\\u001b[2J`);
  assert.doesNotMatch(await page.locator('#log').textContent(), /\u202e|f{301}/);
  assert.equal(await page.locator('main img, main script').count(), 0);
  await page.getByRole('button', { name: 'Show all' }).last().click();
  await untilSays(page, '#log-entries', 'ff'.repeat(61_440));
  await inspect(page, 'log');
  await page.locator('#log-entries a[href^="#block/"]').first().click();
  await untilSays(page, '#block', 'log.append');

  // The page moves on with the log, and leads back to older entries until they are trimmed.
  const own = `alice/${'w'.repeat(64)}`;
  await visit(`#log/${own}`);
  await append(own, Array(11).fill({ data: 'early' }));
  await untilShows(11, 1);
  await append(own, Array(12).fill({ data: 'late' }));
  await untilShows(23, 4);
  await page.getByRole('link', { name: 'Older entries' }).click();
  await untilShows(3, 1);
  await call('log.trim', { log: own, before: 3 });
  await untilShows(3, 3);
  await untilSays(page, '#log-note', 'This log has 21 entries. Those up to index 2 were trimmed.');
  assert.equal(await page.locator('#log-older').isVisible(), false);
  await inspect(page, 'trimmed');

  await page.locator('#to-logs').click();
  await untilSays(page, '#logs-rows', own);
  assert.deepEqual(await page.locator('#logs-rows tr', { hasText: own }).locator('td').allTextContents(), ['alice', '21', 'until trimmed']);
  await inspect(page, 'logs');
  await visit('#log/@unknown');
  await untilSays(page, '#log-note', 'The node answers: ');
}

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, url);
  const answer = await page.goto(url);
  assert.equal(answer.status(), 200);
  await untilSays(page, '#link', 'live');

  // The validators, each with its power and its last vote.
  await until(page, () => document.querySelectorAll('#validators tbody tr').length >= 3);
  const names = await page.locator('#validators tbody th').allTextContents();
  for (const name of ['alice', 'bob', 'charlie']) assert.ok(names.includes(name), `${name} is in ${names}`);
  await until(page, () => Array.from(document.querySelectorAll('#validators tbody tr'))
    .filter((row) => /(notarize|finalize) after /.test(row.cells[3].textContent)).length >= 3);
  await untilSays(page, '#validators tbody', 'this node');
  await untilSays(page, '#validators tbody', 'no faults');
  await untilSays(page, '#verdict', 'Finalizing blocks');
  await untilSays(page, '#who', 'chain local4 · alice');

  // The members, who have made no proposal.
  await until(page, () => Array.from(document.querySelectorAll('#members tbody th'), (cell) => cell.textContent).join() === 'alice,bob,charlie,dave');
  assert.equal(await page.locator('#upgrade').isVisible(), false);

  // Votes arrive: of one view, and later of another, with the quorum that they make.
  const viewShown = () => page.locator('#round-title').textContent();
  await until(page, () => document.querySelectorAll('#votes circle.notarize').length >= 3
    && document.querySelectorAll('#votes path.quorum').length >= 1);
  const before = await viewShown();
  await until(page, (known) => document.querySelector('#round-title').textContent !== known
    && document.querySelectorAll('#votes circle').length >= 3, before);
  assert.match(await viewShown(), /^View [\d,]+$/);
  assert.match(await page.locator('#votes').getAttribute('aria-label'), /^Votes of view \d+: \d of \d notarize/);

  // After every update over three views, the heading, the plot and the table are of one view.
  const updates = await page.evaluate(() => new Promise((resolve) => {
    const seen = [];
    const observer = new MutationObserver(() => {
      const text = ['#round-title', '#validators-title'].map((id) => document.querySelector(id).innerText).join(' ')
        + ' ' + document.querySelector('#votes').getAttribute('aria-label');
      seen.push({
        views: Array.from(text.matchAll(/view (\d[\d,]*)/gi), (match) => match[1].replaceAll(',', '')),
        plotted: new Set(Array.from(document.querySelectorAll('#votes circle.finalize'), (dot) => dot.getAttribute('cy'))).size,
        listed: document.querySelectorAll('#validators td[data-phase="finalized"]').length,
      });
      if (new Set(seen.map(({ views }) => views[0])).size > 3) {
        observer.disconnect();
        resolve(seen);
      }
    });
    observer.observe(document.querySelector('main'), { subtree: true, childList: true, characterData: true });
  }));
  for (const { views, plotted, listed } of updates) {
    assert.deepEqual(views, [views[0], views[0], views[0]]);
    assert.equal(listed, plotted);
  }

  // The plots have something in them.
  await until(page, () => document.querySelector('#latency-plot .dots')?.getAttribute('d').length > 0);
  await until(page, () => document.querySelector('#rate-plot .bars')?.getAttribute('d').length > 0);
  await until(page, () => / m?s$/.test(document.querySelector('#latency').textContent));

  // A decision, from its opening by a vote to its result; what others call it stays text.
  await ask('vote');
  const card = page.locator('#decisions > ul > li', { hasText: 'lunch' });
  await card.locator('.tally', { hasText: 'soup' }).waitFor();
  await untilSays(page, '#decisions', '1 of 3 voted');
  await ask('decide');
  await card.locator('.status', { hasText: 'decided: soup' }).waitFor();
  assert.equal(await card.locator('.tally .number').first().textContent(), '2');
  await page.locator('#decisions h3', { hasText: HOSTILE }).waitFor();
  await page.locator('#decisions .value', { hasText: '<script>window.hit=1</script>' }).waitFor();
  assert.equal(await page.locator('main img, main script').count(), 0);
  assert.equal(await page.evaluate(() => window.hit), undefined);

  // Who equivocated, and who is connected.
  await until(page, () => Array.from(document.querySelectorAll('#evidence tbody tr'))
    .some((row) => row.textContent.includes('dave') && row.textContent.includes('Equivocation')));
  await until(page, () => ['bob', 'charlie'].every((name) =>
    Array.from(document.querySelectorAll('#peers tbody th')).some((cell) => cell.textContent === name)));

  // On a phone, and in dark mode.
  await inspect(page, 'node');

  // The evidence leads to its block, and that to the transaction, whose address also works when it is opened anew.
  await page.locator('#evidence tbody tr', { hasText: 'Equivocation' }).locator('a').first().click();
  await untilSays(page, '#block', 'Slashed dave for Equivocation');
  assert.match(await page.locator('#block').textContent(), /Finalized.* in view \d+ with power \d+ of \d+/);
  await inspect(page, 'block');
  await page.locator('#block tr', { hasText: 'Slashed dave' }).locator('a').first().click();
  await untilSays(page, '#transaction', 'Call 1: slashing');
  await page.reload();
  await untilSays(page, '#transaction', 'Slashed dave');
  await inspect(page, 'transaction');

  // The recent blocks and transactions; what a member wrote in a call stays text.
  await page.locator('#to-blocks').click();
  await untilSays(page, '#recent-blocks tbody', 'alice');
  await untilSays(page, '#recent-transactions tbody', 'quorum.vote');
  await inspect(page, 'blocks');
  const votes = await page.locator('#recent-transactions tr', { hasText: 'quorum.vote' }).locator('a[href^="#tx/"]')
    .evaluateAll((links) => links.map((link) => link.href));
  let calls = '';
  for (const address of votes) {
    await page.goto(address);
    await untilSays(page, '#transaction', address.slice(-64));
    calls += await page.locator('#transaction').textContent();
    assert.equal(await page.locator('main img, main script').count(), 0);
  }
  assert.ok(calls.includes('<img src=x'), calls);
  for (const [address, text] of [['#block/0', 'The genesis block'], ['#block/999999', 'no finalized block at height'],
    [`#tx/${'0'.repeat(64)}`, 'in none of the blocks']]) {
    await page.goto(new URL(address, url).href);
    await untilSays(page, 'main:not([hidden])', text);
  }
  await checkLogs(page);
  await page.locator('#to-node').click();

  assert.deepEqual(complaints, []);

  // It says what is wrong, and who is missing.
  await ask('stop all others');
  await untilSays(page, '#verdict', 'No quorum: too little voting power is present');
  await untilSays(page, '#findings', 'bob, charlie');
  await untilSays(page, '#link', 'no recent block');
  assert.equal(await page.locator('#health').getAttribute('data-level'), 'bad');
  assert.deepEqual(complaints, []);

  // It comes back by itself.
  await page.evaluate(() => { window.same = true; });
  await ask('stop the node');
  await untilSays(page, '#link', 'disconnected');
  await untilSays(page, '#verdict', 'Disconnected from the node');
  await ask('start the node');
  await untilSays(page, '#link', 'no recent block');
  await untilSays(page, '#verdict', 'No quorum');
  assert.equal(await page.evaluate(() => window.same), true);
  // A browser itself complains of each connection that is refused.
  assert.deepEqual(complaints.filter((text) => !/ERR_CONNECTION_REFUSED|WebSocket connection to .* failed/.test(text)), []);
  assert.deepEqual(elsewhere, []);
  await context.close();
});
