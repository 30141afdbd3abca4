'use strict';
// Somebody reads logs and blocks while the chain grows, at a node of its only validator: node reading.js URL CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { call, inspect, open, search, until, untilSays, run } = require('./browser.js');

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

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url, [], { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.goto(url);
  await checkData(page);
  await checkPaging(page);
  await checkControlClick(context, page);
  await checkSearch(page);
  assert.deepEqual(complaints, []);
  await context.close();
});
