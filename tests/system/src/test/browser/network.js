'use strict';
// The dashboard of one of four validators, the last of which stops and returns as a Byzantine one: node network.js URL CHROMIUM PROFILE RECEIPT
const assert = require('node:assert/strict');
const { ask, call, inspect, open, openApplication, search, until, untilFocused, untilSays, run } = require('./browser.js');

const [url, executable, profile, receipt] = process.argv.slice(2);
const NAMES = ['alice', 'bob', 'charlie', 'dave'];
const HOSTILE = '<img src=x onerror="window.hit=1">';

const says = (page, selector) => page.locator(selector).innerText();
const rowOf = (page, name) => page.locator('#validators tbody tr', { has: page.getByText(name, { exact: true }) });

/** Waits until a validator's strip has at least this many views with one of these marks, which are also drawn. */
function untilMarked(page, name, marks, least) {
  return until(page, ([who, classes, views]) => {
    const row = Array.from(document.querySelectorAll('#validators tbody tr')).find(({ cells }) => cells[0].textContent === who);
    const widths = Array.from(row?.querySelectorAll(classes) ?? [], (path) => Array.from(path.getAttribute('d').matchAll(/h([\d.]+)V/g)));
    return widths.flat().reduce((sum, [, width]) => sum + Math.ceil(width), 0) >= views;
  }, [name, marks, least]);
}

function untilTolerates(page, text) {
  return until(page, (expected) => document.querySelector('#tolerance').textContent === expected, text);
}

async function checkHealthy(page) {
  await untilSays(page, '#verdict', 'Finalizing blocks');
  await untilSays(page, '#who', 'chain local4 · alice');
  await untilTolerates(page, '1 crash 1 Byzantine');
  await untilSays(page, '#slashings-note', 'none on this chain');
  await until(page, () => Array.from(document.querySelectorAll('#validators .connection'), (cell) => cell.textContent).join()
    === 'this node,connected,connected,connected');
  assert.deepEqual(await page.locator('nav > :visible').allTextContents(), ['Node', 'Blocks', 'Evidence', 'Logs']);

  // Only three votes make a quorum, but all four validators are seen to vote.
  for (const name of NAMES) await untilMarked(page, name, '.led, .voted, .late', 3);
  const strip = rowOf(page, 'bob').locator('.strip');
  await strip.hover({ position: { x: (await strip.boundingBox()).width - 2, y: 10 } });
  assert.match(await says(page, '#views-title'), /^epoch \d+, view \d+: \w/);
  await page.mouse.move(0, 0);

  // The members, who have made no proposal, and the peers with their links.
  await until(page, (names) => Array.from(document.querySelectorAll('#members tbody th'), (cell) => cell.textContent).join() === names, NAMES.join());
  assert.equal(await page.locator('#upgrade:visible, #pending:visible, #slashed:visible').count(), 0);
  assert.deepEqual((await page.locator('#peers tbody th').allTextContents()).sort(), NAMES.slice(1));
  assert.match(await page.locator('#peers tbody tr').first().locator('td').nth(3).textContent(), /^[\d.]+ ms$/);
  assert.match(await says(page, '#uplink'), /^Sending [\d.]+ Mbit\/s, [\d.]+ % of 100 Mbit\/s$/);

  // The votes of a view arrive, with the quorum that they make, and the plots have something in them.
  await until(page, () => document.querySelectorAll('#votes circle.notarize').length >= 3
    && document.querySelectorAll('#votes path.quorum').length >= 1);
  assert.match(await says(page, '#round-title'), /^View [\d,]+$/);
  assert.match(await page.locator('#votes').getAttribute('aria-label'), /^Votes of view \d+: \d of \d notarize/);
  await until(page, () => document.querySelector('#latency-plot .dots')?.getAttribute('d').length > 0);
  await until(page, () => document.querySelector('#rate-plot .bars')?.getAttribute('d').length > 0);
  await until(page, () => / m?s$/.test(document.querySelector('#latency').textContent));
  await inspect(page, 'healthy');
}

/** The link is replaced with each new leader. */
async function checkTab(page) {
  await page.evaluate(() => {
    window.leader = document.querySelector('#round-place a');
    window.leader.focus();
  });
  await until(page, () => !window.leader.isConnected);
  await untilFocused(page, '#round-place a');
  // The validators whose votes a view waits for are links too.
  for (let presses = 0; await page.locator('#round :focus').count() > 0; presses++) {
    assert.ok(presses < 20, 'Tab does not leave the round');
    await page.keyboard.press('Tab');
  }
  await untilFocused(page, '#round ~ * a');
}

async function checkMargin(page) {
  await untilSays(page, '#margin', 'One more failure can halt the chain.');
  assert.equal(await page.locator('#margin').evaluate((line) => getComputedStyle(line).fontWeight), '600');
}

/** The page of the node was last seen before the halt. Not even its first frame may say what it said then. */
async function checkBackDuringHalt(page) {
  await untilSays(page, '#alarm', 'No quorum is in reach of this node');
  await inspect(page, 'halted-elsewhere');
  const first = await page.evaluate(() => new Promise((resolve) => {
    addEventListener('hashchange', () => resolve([document.querySelector('#verdict').textContent, document.querySelector('#main').ariaBusy]));
    location.hash = '#node';
  }));
  assert.deepEqual(first, ['No quorum is in reach of this node', 'true']);
  await page.locator('#main:not([aria-busy])').waitFor();
}

async function checkPagesWithoutNode(page) {
  for (const address of ['#blocks', '#block/1', `#tx/${'0'.repeat(64)}`, '#member/bob', '#evidence', '#find/bob', `#proposal/${'0'.repeat(64)}`,
    '#logs', '#log/@shared', '#decisions']) {
    await page.goto(new URL(address, url).href);
    await untilSays(page, 'main:not([hidden])', 'This page needs the node');
  }
  await inspect(page, 'disconnected');
  for (const address of ['#requests', '#requests/a/b/request/c']) {
    await page.goto(new URL(address, url).href);
    await page.locator('#alarm', { hasText: 'Disconnected from the node' }).waitFor();
  }
}

/** A decision, from its opening by a vote to its result; what others call it stays text. */
async function checkDecisions(page) {
  await ask('vote');
  await openApplication(page, '#to-decisions');
  assert.deepEqual(await page.locator('#applications a:not([hidden])').allTextContents(), ['Decisions']);
  const card = page.locator('#decisions .cards > li', { hasText: 'lunch' });
  await card.locator('.tally', { hasText: 'soup' }).waitFor();
  await untilSays(page, '#decisions', '1 of 3 voted');
  await ask('decide');
  await card.locator('.status', { hasText: 'decided: soup' }).waitFor();
  assert.equal(await card.locator('.tally .number').first().textContent(), '2');
  await page.locator('#decisions h3', { hasText: HOSTILE }).waitFor();
  await page.locator('#decisions .value', { hasText: '<script>window.hit=1</script>' }).waitFor();
  assert.equal(await page.locator('main img, main script').count(), 0);
  assert.equal(await page.evaluate(() => window.hit), undefined);
}

async function checkDegraded(page) {
  await untilMarked(page, 'dave', '.missing, .failed', 11);
  await untilTolerates(page, '0 crash 1 Byzantine');
  await untilSays(page, '#findings', 'no votes arrive from dave');
  assert.equal(await page.locator('#health').getAttribute('data-level'), 'warn');
  assert.equal(await rowOf(page, 'dave').locator('.connection').textContent(), 'not connected');
  assert.match(await rowOf(page, 'dave').getByRole('img').getAttribute('aria-label'), /missing: [1-9]/);
  await inspect(page, 'degraded');
}

/** The blocks and transactions; what a member wrote in a call stays text. */
async function checkBlocks(page) {
  await page.locator('#to-blocks').click();
  await untilSays(page, '#recent-blocks tbody', 'alice');
  await untilSays(page, '#recent-transactions tbody', 'quorum.vote');
  assert.match(await says(page, '#recent-blocks tbody'), /[0-9a-f]{16}.* UTC\s+\w+\s+3 of 4\s+alice, bob, charlie/);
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
  for (const [address, text] of [['#block/0', 'The genesis block'], ['#block/999999', 'is not final yet'],
    [`#tx/${'0'.repeat(64)}`, 'in none of the blocks']]) {
    await page.goto(new URL(address, url).href);
    await untilSays(page, 'main:not([hidden])', text);
  }

  // The pages of blocks end at the first one.
  await page.locator('#to-blocks').click();
  await page.goto(new URL('#blocks?to=21', url).href);
  const untilLists = (newest, rows) => until(page, (expected) => {
    const listed = document.querySelector('#recent-blocks tbody')?.rows;
    return `${listed?.[0].cells[0].textContent} ${listed?.length}` === expected;
  }, `${newest} ${rows}`);
  await untilLists(21, 20);
  await page.getByRole('link', { name: 'Older' }).click();
  await untilLists(1, 1);
  assert.equal(await page.getByRole('link', { name: 'Older' }).count(), 0);
  const id = await page.locator('#recent-blocks tbody code').getAttribute('title');
  await page.getByRole('link', { name: 'Newer' }).click();
  await untilLists(21, 20);

  // One field finds a height, a block and a transaction, and says what it has searched.
  await search(page, '2', '#block', 'Block 2');
  await search(page, id.toUpperCase(), '#block', 'Block 1');
  await search(page, votes[0].slice(-64), '#transaction', 'quorum.vote');
  await search(page, 'f'.repeat(64), '#find', "among this node's final blocks, from height 0 to ");

  // It also takes what the pages show shortened.
  await search(page, id.slice(0, 8), '#block', 'Block 1');
  await search(page, votes[0].slice(-64, -56), '#transaction', 'quorum.vote');
  await page.locator('#to-node').click();
  await search(page, await page.locator('#members tr', { hasText: 'bob' }).locator('bdi').textContent(), '#member', 'bob');
  await search(page, 'charlie', '#member', 'charlie');
}

async function checkSlashed(page) {
  await untilSays(page, '#slashed', 'dave was slashed');
  await untilSays(page, '#tolerance', '0 Byzantine');
  assert.match(await says(page, '#slashings'), /^[1-9]$/);
  assert.ok((await page.locator('#slashed').boundingBox()).y < 400);
  await inspect(page, 'slashed');
}

/** The evidence has both votes, and leads to its block, and that to the transaction, whose address also works when it is opened anew. */
async function checkEvidence(page) {
  await page.getByRole('link', { name: 'See the evidence' }).click();
  await untilSays(page, '#evidence', 'dave was slashed for equivocation');
  const votes = await page.locator('#evidence section', { hasText: 'was slashed' }).first().locator('li').allTextContents();
  assert.equal(new Set(votes.map((vote) => vote.split('Signature')[0])).size, 2, votes.join());
  for (const vote of votes) assert.match(vote, /^Vote to .*Signature[0-9a-f]{128}/);
  await inspect(page, 'evidence');
  await page.locator('#evidence dd', { hasText: 'by transaction' }).locator('a[href^="#block/"]').first().click();
  await untilSays(page, '#block', 'Slashed dave for equivocation');
  assert.match(await page.locator('#block').textContent(), /Finalized.* in view \d+ with power \d+ of \d+/);
  assert.match(await page.locator('#block .signature > code').first().textContent(), /^[0-9a-f]{128}$/);
  await page.locator('#block .signature summary').first().click();
  await inspect(page, 'block');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download receipt' }).click();
  await (await download).saveAs(receipt);
  await page.locator('#block tr', { hasText: 'Slashed dave' }).getByRole('link', { name: 'dave' }).last().click();
  await untilSays(page, '#member', 'equivocation');
  assert.match(await page.locator('#member').textContent(),
    /Validatortombstoned.*Stake\d+.*Of the last \d+ views, it led \d+.*It proposed \d+ of the last \d+ blocks.*consensus[0-9a-f]{64}.*operator/s);
  await inspect(page, 'member');
  await page.goBack();
  await page.locator('#block tr', { hasText: 'Slashed dave' }).locator('a').first().click();
  await untilSays(page, '#transaction', 'Call 1: slashing');
  await page.reload();
  await untilSays(page, '#transaction', 'Slashed dave');
  await inspect(page, 'transaction');
}

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, url);
  const answer = await page.goto(url);
  assert.equal(answer.status(), 200);
  await untilSays(page, '#link', 'live');
  await checkHealthy(page);
  await checkTab(page);

  // These blocks fill the strips, and more than a page of the list.
  await ask('stop dave');
  for (let number = 0; number < 21; number++) await call(url, 'log.append', { log: '@shared', data: 'a block' });
  await checkDecisions(page);
  await page.locator('#to-node').click();
  await checkDegraded(page);
  await checkMargin(page);

  await ask('let dave equivocate');
  await checkBlocks(page);
  await page.locator('#to-node').click();
  await checkSlashed(page);

  // The evidence can be read while the node comes to notice the halt. It then says what is wrong, and who is missing.
  await ask('stop all others');
  await checkEvidence(page);
  await checkBackDuringHalt(page);
  await page.locator('#to-node').click();
  await untilSays(page, '#verdict', 'No quorum is in reach of this node');
  await untilSays(page, '#findings', 'bob, charlie');
  await untilSays(page, '#link', 'no recent block');
  assert.equal(await page.locator('#health').getAttribute('data-level'), 'bad');
  await untilSays(page, '#tolerance-note', 'no quorum is connected');
  assert.equal(await page.locator('#margin').isVisible(), false);
  assert.equal(await says(page, '#crashes'), '–');
  assert.equal(await rowOf(page, 'bob').locator('.connection').textContent(), 'not connected');
  await inspect(page, 'halted');
  assert.deepEqual(complaints, []);

  // It comes back by itself.
  await page.evaluate(() => { window.same = true; });
  await ask('stop the node');
  await untilSays(page, '#link', 'disconnected');
  await untilSays(page, '#verdict', 'Disconnected from the node');
  await checkPagesWithoutNode(page);
  await page.goto(new URL('#block/1', url).href);
  await ask('start the node');
  await untilSays(page, '#block', 'State root');
  await page.locator('#to-node').click();
  await untilSays(page, '#link', 'no recent block');
  await untilSays(page, '#verdict', 'No quorum');
  assert.equal(await page.evaluate(() => window.same), true);
  await untilSays(page, '#views-title', 'No view has ended since this node started');
  // A browser itself complains of each connection that is refused.
  assert.deepEqual(complaints.filter((text) => !/ERR_CONNECTION_REFUSED|WebSocket connection to .* failed/.test(text)), []);
  assert.deepEqual(elsewhere, []);
  await context.close();
});
