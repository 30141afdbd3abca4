'use strict';
// Somebody reads logs and blocks while the chain grows, at a node of its only validator: node reading.js URL CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { createHash } = require('node:crypto');
const { call, inspect, open, search, until, untilFocused, untilSays, run } = require('./browser.js');

const [url, executable, profile] = process.argv.slice(2);
const HOSTILE = '<img src=x onerror="window.hit=1">';
const PLAIN = '{"path": "C:\\\\new", "note": "“½” ❤️ 👩‍👩‍👧"}';
const OWN = `alice/${'w'.repeat(64)}`;

let ids = 0;
const append = (log, entries) => call(url, 'log.appendBatch', { log, entries: entries.map((entry) => ({ id: `${ids++}`, ...entry })) });
const visit = (page, address) => page.goto(new URL(address, url).href);
const follow = (page, name) => page.getByRole('link', { name, exact: true }).first().click();
const entry = (page, index) => page.locator('#log-entries > li', { has: page.getByText(`Entry ${index}`, { exact: true }) });

function untilShows(page, first, last) {
  const indexes = Array.from({ length: Math.abs(last - first) + 1 }, (_, i) => first + i * Math.sign(last - first));
  return until(page,
    (expected) => Array.from(document.querySelectorAll('#log-entries b'), (name) => name.textContent).join() === expected,
    indexes.map((index) => `Entry ${index}`).join());
}

async function checkData(page) {
  await page.locator('#to-logs').click();
  await follow(page, '@shared');
  await untilSays(page, '#log-note', 'Nothing has been appended');
  // The large entries take more than one answer.
  await append('@shared', Array(4).fill({ dataHex: 'ff'.repeat(61_440) }));
  const deceptive = `${HOSTILE}\n\u202e\u001b[2J`;
  await append('@shared', [{ data: deceptive, id: `\u202e${HOSTILE}` }, { data: '' }, { data: PLAIN }]);
  await untilShows(page, 7, 1);
  await page.reload();
  await untilShows(page, 7, 1);

  assert.equal(await entry(page, 7).locator('pre').textContent(), PLAIN);
  assert.equal(await entry(page, 7).locator('mark').count(), 0);
  assert.deepEqual(await entry(page, 5).locator('mark').allTextContents(), ['U+202E', 'U+202E U+001B']);
  assert.doesNotMatch(await page.locator('#log').textContent(), /\u202e|f{301}/);
  assert.equal(await page.locator('main img, main script').count(), 0);
  for (const [index, data] of [[5, deceptive], [1, 'ff'.repeat(61_440)]]) {
    await entry(page, index).getByRole('button', { name: 'Copy' }).click();
    await entry(page, index).getByText('Copied').waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), data);
  }
  await entry(page, 1).getByRole('button', { name: 'Show all' }).click();
  await inspect(page, 'log');

  // A new entry leaves the expanded value, the focus and the selection as they are.
  await entry(page, 7).locator('pre').selectText();
  await entry(page, 7).getByRole('link', { name: 'transaction' }).focus();
  const selected = await page.evaluate(() => {
    window.focused = document.activeElement;
    return getSelection().toString();
  });
  assert.equal(selected, PLAIN);
  await append('@shared', [{ data: 'later' }]);
  await untilShows(page, 8, 1);
  assert.deepEqual(await page.evaluate(() => [document.activeElement === window.focused, getSelection().toString()]), [true, PLAIN]);
  assert.equal(await entry(page, 1).locator('pre').textContent(), 'ff'.repeat(61_440));

  // An entry leads to its transaction, which shows the same data, and to its block.
  await page.keyboard.press('Enter');
  await untilSays(page, '#transaction', PLAIN);
  await inspect(page, 'append');
  await page.goBack();
  await entry(page, 7).locator('a[href^="#block/"]').click();
  await untilSays(page, '#block', 'log.batch');
}

async function checkPaging(page) {
  await append(OWN, Array(45).fill({ data: 'an entry' }));
  await visit(page, `#log/${OWN}`);
  for (const [name, first, last] of [
    ['Older entries', 25, 6], ['Older entries', 5, 1], ['Newer entries', 25, 6], ['From the oldest', 1, 20], ['Newer entries', 21, 40],
    ['Newer entries', 41, 45], ['Older entries', 21, 40], ['From the newest', 45, 26],
  ]) {
    await follow(page, name);
    await untilShows(page, first, last);
  }
  await page.getByLabel('Index to read from').fill('12');
  await page.keyboard.press('Enter');
  await untilShows(page, 12, 31);

  // Back returns to where the reader was.
  const link = entry(page, 30).locator('a[href^="#block/"]');
  await link.scrollIntoViewIfNeeded();
  const position = await page.evaluate(() => scrollY);
  assert.ok(position > 500, `${position}`);
  await link.click();
  await untilSays(page, '#block', 'Certificate');
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.goBack();
  await until(page, (expected) => scrollY === expected, position);

  await call(url, 'log.trim', { log: OWN, before: 15 });
  await untilShows(page, 15, 34);
  await untilSays(page, '#log-note', 'This log has 31 entries. Those up to index 14 were deleted.');
  assert.equal(await page.getByRole('link', { name: 'Older entries' }).count(), 0);
  await inspect(page, 'trimmed');
  await visit(page, `#log/${OWN}?from=99`);
  await untilSays(page, '#log-note', 'It ends at index 45, before 99.');
  await follow(page, 'Older entries');
  await untilShows(page, 26, 45);

  await page.locator('#to-logs').click();
  await untilSays(page, '#logs', OWN);
  assert.deepEqual(await page.locator('#logs tr', { hasText: OWN }).locator('td').allTextContents(), [OWN, 'alice', '31', 'until trimmed']);
  await inspect(page, 'logs');
  await visit(page, '#log/@unknown');
  await untilSays(page, '#log', 'The node answers: ');
}

/** The link keeps the focus, and the pointer stays where it is. */
async function checkControlClick(context, page) {
  await page.locator('#to-blocks').click();
  const opened = context.waitForEvent('page');
  await page.locator('#recent-blocks tbody a').first().click({ modifiers: ['Control'] });
  await (await opened).close();
  await page.bringToFront();
  const { height } = await append('@shared', [{ data: 'one more block' }]);
  await page.locator(`#recent-blocks a[href="#block/${height}"]`).first().waitFor();
}

async function checkSearch(page) {
  const { id } = await call(url, 'chain.block', { height: 2, limit: 0 });
  for (const [text, selector, expected] of [
    [` 0X${id.toUpperCase()} `, '#block', 'Block 2'],
    ['ALICE', '#member', 'alice'],
    [`"${id.slice(0, 16).replace(/..../g, '$& ')}…"`, '#block', 'Block 2'],
    ['@Shared', '#log', 'Log @shared'],
    ['block 3.', '#block', 'Block 3'],
    ['w'.repeat(64), '#log', `Log ${OWN}`],
    ['http://another.example:9944/#block/1', '#block', 'Block 1'],
    ['shared 8', '#log-entries', 'later'],
    [HOSTILE, '#find', 'Nothing here is named'],
  ]) {
    await search(page, text, selector, expected);
  }
  for (const address of ['#blok/2', '#block/two', '#log/alice', '#main']) {
    await visit(page, '#node');
    await visit(page, address);
    await untilSays(page, 'main:not([hidden])', 'There is no page at this address');
  }
  await page.reload();
  await untilSays(page, 'main:not([hidden])', 'There is no page at this address');
  await inspect(page, 'unknown');
}

async function checkPagerFocus(page) {
  await append('paged', Array(45).fill({ data: 'an entry' }));
  await visit(page, '#log/alice/paged');
  await page.getByRole('link', { name: 'Older entries' }).press('Enter');
  await untilShows(page, 25, 6);
  await untilFocused(page, '#log a', 'Older entries');
  await page.keyboard.press('Enter');
  await untilShows(page, 5, 1);
  await untilFocused(page, '#log a', 'Newer entries');
  await page.getByLabel('Index to read from').fill('12');
  await page.keyboard.press('Enter');
  await untilShows(page, 12, 31);
  await untilFocused(page, '[aria-label="Index to read from"]');
}

/** All these entries have a link to the same block. The link of the first leads to the address that is shown. */
async function checkBackFocus(page) {
  await visit(page, '#log/alice/paged?from=12');
  await follow(page, 'Entry 12');
  await entry(page, 14).locator('a[href^="#block/"]').press('Enter');
  await untilSays(page, '#block', 'Certificate');
  await page.goBack();
  await untilFocused(page, '#log-entries > :nth-child(3) a[href^="#block/"]');
}

/** The list has ten transactions, so a new one pushes out the last. */
async function checkRefreshFocus(page) {
  for (let number = 0; number < 4; number++) await append('paged', [{ data: 'a transaction' }]);
  await visit(page, '#blocks');
  const last = '#recent-transactions tr:nth-child(10) a[href^="#tx/"]';
  await page.locator(last).focus();
  const old = await page.locator(last).getAttribute('href');
  await append('paged', [{ data: 'one more' }]);
  await page.locator(`a[href="${old}"]`).waitFor({ state: 'detached' });
  await untilFocused(page, last);
}

async function checkRepeatedSearch(page) {
  await search(page, 'late', '#find', 'Not found');
  await append('late', [{ data: 'now it exists' }]);
  await search(page, 'late', '#log', 'Log alice/late');
}

async function checkEntrySearch(page) {
  await append('orders', [{ data: 'first' }, { id: 'Order(17)', entryKey: 'customer-9', data: 'second' }, { entryKeyHex: 'ff00', data: 'third' }]);
  for (const [text, expected] of [
    ['Order(17)', '?from=2'], ['id Order(17)', '?from=2'], ['orders Order(17)', '?from=2'], ['Entry 3 of alice/orders', '?from=3'],
    ['CUSTOMER-9', `?key=${Buffer.from('customer-9').toString('hex')}`], ['key ff00', '?key=ff00'], ['Log alice/orders', ''],
  ]) {
    await visit(page, '#evidence');
    await search(page, text, '#log', 'Log alice/orders');
    assert.equal(new URL(page.url()).hash, `#log/alice/orders${expected}`);
  }
  await search(page, 'x'.repeat(2_000), '#find', 'Not found');
  await append('late', [{ entryKey: 'customer-9', data: 'in another log' }]);
  await search(page, 'customer-9', '#find', '2 matches');
  await inspect(page, 'matches');
}

async function checkTokenForOneLog(context) {
  const secret = 'the secret of a token for one log';
  await call(url, 'token.create', { name: 'one-log', scopes: ['read:alice/orders'], sha256: createHash('sha256').update(secret).digest('hex') });
  const page = await context.newPage();
  await page.addInitScript((token) => sessionStorage.setItem('quorate.token', token), secret);
  const received = [];
  await page.exposeFunction('received', (message) => received.push(message));
  await page.addInitScript(() => {
    window.WebSocket = class extends WebSocket {
      constructor(...given) {
        super(...given);
        this.addEventListener('message', ({ data }) => window.received(data));
      }
    };
  });
  await visit(page, '#find/customer-9');
  await untilSays(page, '#log', 'Log alice/orders');
  assert.match(page.url(), /#log\/alice\/orders\?key=/);
  for (const text of ['late', 'alice']) await search(page, text, '#find', `Nothing here is named ${text}`);
  await untilSays(page, '#find', 'only a part of the chain was searched');
  await inspect(page, 'search-with-token');
  assert.match(received.join(), /alice\/orders/);
  assert.doesNotMatch(received.join(), /alice\/late|in another log/);
  await visit(page, '#node');
  await untilSays(page, '#why', 'permission denied');
  await visit(page, '#member/alice');
  await untilSays(page, '#member', 'Your token lacks the scope read');
  await page.close();
}

/** The second entry of the batch is in the log already, so the positions in the batch are not those in the log. */
async function checkBatch(page) {
  const entries = Array.from({ length: 100 }, (_, number) => ({ id: `b-${number}`, data: `item ${number}` }));
  await append('batches', [entries[1], { data: 'another' }]);
  // log.appendBatch would stop before that entry.
  const inHex = entries.map(({ id, data }) => ({ id, data: Buffer.from(data).toString('hex') }));
  await call(url, 'module.call', { module: 'log', call: { batch: { log: 'alice/batches', entries: inHex } } });
  await visit(page, '#log/alice/batches?from=90');
  await entry(page, 90).getByRole('link', { name: 'transaction' }).click();
  await untilFocused(page, '#transaction [aria-current]');
  assert.match(await page.locator('#transaction [aria-current]').textContent(), /item 88/);
  await until(page, () => {
    const { left, top } = document.activeElement.getBoundingClientRect();
    return document.activeElement.contains(document.elementFromPoint(left + 5, top + 5));
  });
  await inspect(page, 'batch');
}

async function checkTerms(page) {
  await call(url, 'log.share', { log: 'terms', writers: [], retentionMillis: 86_400_000 });
  await visit(page, '#log/alice/terms');
  await untilSays(page, '#log', 'Writers: alice · Retention: at least 1 d, after which any writer may trim an entry · Revision 1');
}

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url, [], { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.goto(url);
  await checkData(page);
  await checkPaging(page);
  await checkControlClick(context, page);
  await checkSearch(page);
  await checkPagerFocus(page);
  await checkBackFocus(page);
  await checkRefreshFocus(page);
  await checkRepeatedSearch(page);
  await checkEntrySearch(page);
  await checkBatch(page);
  await checkTerms(page);
  await checkTokenForOneLog(context);
  assert.deepEqual(complaints, []);
  await context.close();
});
