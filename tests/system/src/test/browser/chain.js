'use strict';
// The pages of blocks and transactions, on a chain that has halted and then goes on: node chain.js URL CHROMIUM PROFILE GIVEN LATE
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { ask, inspect, open, search, until, untilSays, run } = require('./browser.js');

const [url, executable, profile, givenJson, late] = process.argv.slice(2);
const given = JSON.parse(givenJson);
const SHOWN = 'main:not([hidden])';

async function visit(page, address, text, node = url) {
  await page.goto(new URL(address, node).href);
  await untilSays(page, SHOWN, text);
}

const follow = (page, name) => page.locator(SHOWN).getByRole('link', { name, exact: true }).first().click();
const says = (page) => page.locator(SHOWN).textContent();

async function checkRejections(page) {
  await visit(page, `#block/${given.conflictHeight}`, 'log.append: rejected (conflict)');
  await follow(page, given.conflict.slice(0, 8));
  await untilSays(page, '#transaction', 'Nothing was appended: entry 1 has this id with other data.');
  assert.doesNotMatch(await says(page), /succeeded/);
  await inspect(page, 'tx-conflict');
  await follow(page, 'Entry 1 of alice/orders');
  await until(page, () => location.hash === '#log/alice/orders?from=1');
  await untilSays(page, '#log', 'Entry 1');
  await visit(page, `#tx/${given.repeated}`, 'entry 2 already has this id and data');

  await visit(page, '#blocks', 'log.append: rejected (unmet)');
  await inspect(page, 'blocks');
  await visit(page, `#tx/${given.mixed}`, given.mixedOutcome);
  // The exceptions come first, and each other call takes one line until it is opened.
  assert.deepEqual((await page.locator('#transaction h2').allTextContents()).slice(1),
    [100, 150, 200, 256].map((number) => `Call ${number}: log.append`).concat('252 calls that succeeded'));
  const folded = page.locator('#transaction details', { hasText: 'Call 2: ' });
  assert.equal(await folded.getByText('entry 2', { exact: true }).isVisible(), false);
  await folded.locator('summary').click();
  await folded.getByText('entry 2', { exact: true }).waitFor();
  await inspect(page, 'tx-256-calls');
}

/** The page has what the command prints. */
async function checkFailedProposal(page) {
  const [, id, reason, approvers] = /^proposal (\w+)$[^]*^status: +failed; (.+)\napproved: (.+)$/m.exec(given.proposal);
  await search(page, id.slice(0, 8), 'main', id);
  for (const text of [reason, `approved: ${approvers}`]) assert.ok((await says(page)).includes(text), await says(page));
  await inspect(page, 'proposal-failed');
}

async function checkOpenProposal(page) {
  const [, id] = /^proposal (\w+)$/m.exec(given.openProposal);
  await visit(page, `#find/${id}`, 'approved: alice · missing: bob');
  const printed = Array.from(given.openProposal.matchAll(/^(?:change|warning): +(.+)$/gm), ([, text]) => text);
  assert.ok(printed.length >= 2, given.openProposal);
  for (const text of printed) assert.ok((await says(page)).includes(text), `${text} is not in ${await says(page)}`);
  await inspect(page, 'proposal-settings');
}

async function checkMember(page) {
  const [, sequence, account] = /has the number (\d+)[^]*^account +(\w+)/m.exec(given.member);
  await visit(page, '#member/alice', account);
  assert.match(await says(page), new RegExp(`for governance.*Next requestnumber ${sequence}`));
  await visit(page, '#evidence', 'Evidence');
  await search(page, account, '#member', account);
}

async function checkData(page) {
  await visit(page, `#tx/${given.texts}`, 'Call 4: log.append');
  const data = page.locator('#transaction dt:has(> :text-is("data")) + dd');
  assert.deepEqual((await data.allTextContents()).slice(0, 3), ['{"say": "a\\b"} 👍', '0xff', 'hexff']);
  assert.equal(await data.nth(2).locator('dt').textContent(), 'hex');
  await inspect(page, 'tx-data');
  await page.getByRole('button', { name: 'Show all' }).click();
  assert.equal((await data.nth(3).locator('pre').textContent()).length, 60 * 1024);
  assert.ok((await data.nth(3).boundingBox()).height < 500);
}

async function checkEmptyBlock(page) {
  await visit(page, `#block/${given.emptyBlock}`, 'This block has none.');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download receipt' }).click();
  await (await download).saveAs(given.receipt);
  await inspect(page, 'block-empty');
}

/** Three tabs wait while the chain has halted, and each must change by itself when it goes on. */
async function checkWaiting(page) {
  const [next, doomed] = [await page.context().newPage(), await page.context().newPage()];
  await visit(next, '#block/999999', 'Block 999,999 is not final yet');
  await next.locator('#block p a').click();
  await untilSays(next, '#block', 'State root');
  await follow(next, 'Next');
  await untilSays(next, '#block', 'is not final yet');
  await inspect(next, 'block-future');
  await visit(doomed, `#tx/${given.doomed}`, 'Pending');
  await visit(page, `#tx/${given.pending}`, 'Pending');
  await inspect(page, 'tx-pending');

  await ask('let the chain go on');
  await untilSays(next, '#block', 'State root');
  await untilSays(page, '#transaction', 'Call 1: kv.put');
  await untilSays(doomed, '#transaction', 'Expired');
  await doomed.reload();
  await untilSays(doomed, '#transaction', 'Expired');
  await inspect(doomed, 'tx-expired');
  await visit(doomed, `#tx/${'0'.repeat(64)}`, 'may be pending at another node, or may have expired');
  await Promise.all([next.close(), doomed.close()]);
}

async function checkPaging(page) {
  const untilFirst = (index) => until(page, (first) =>
    document.querySelector('#block > :last-child tbody td')?.textContent === first, String(index));
  await page.locator('#transaction a[href^="#block/"]').click();
  await untilFirst(0);
  const address = page.url();
  assert.equal(await page.getByRole('link', { name: 'Earlier transactions' }).count(), 0);
  await follow(page, 'Later transactions');
  await untilFirst(50);
  await inspect(page, 'block-paged');
  await follow(page, 'Earlier transactions');
  await untilFirst(0);
  await visit(page, `${address}?from=9999`, 'It has none from index 9,999 on.');
  await follow(page, 'Earlier transactions');
  await page.locator('#block a[href^="#tx/"]').first().waitFor();
}

async function checkPruned(page) {
  await ask('start a node that prunes');
  const { url: node, oldest, uncertified } = JSON.parse(fs.readFileSync(late, 'utf8'));
  await visit(page, `#block/${uncertified}`, 'through its descendant, block', node);
  await inspect(page, 'block-descendant');
  const lacks = `This node has pruned or never had the blocks below ${oldest}.`;
  await visit(page, `#blocks?to=${oldest + 2}`, lacks, node);
  assert.equal(await page.getByRole('link', { name: 'Older' }).count(), 0);
  await inspect(page, 'blocks-pruned');
  await visit(page, '#blocks?to=1', lacks, node);
  await follow(page, 'Newer');
  await page.locator(`#recent-blocks td a[href="#block/${oldest}"]`).first().waitFor();
  await visit(page, '#block/1', 'Block 1', node);
  await inspect(page, 'block-of-epoch');
  await visit(page, `#block/${oldest - 1}`, lacks, node);
  await inspect(page, 'block-pruned');
  await visit(page, `#tx/${given.texts}`, lacks, node);
  await inspect(page, 'tx-pruned');
}

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url);
  await checkRejections(page);
  await checkFailedProposal(page);
  await checkOpenProposal(page);
  await checkMember(page);
  await checkData(page);
  await checkEmptyBlock(page);
  await checkWaiting(page);
  await checkPaging(page);
  await checkPruned(page);
  assert.deepEqual(complaints, []);
  await context.close();
});
