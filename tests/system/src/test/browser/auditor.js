'use strict';
// An auditor saves the verifier and receipts from the dashboard, and checks them and an export from the disk:
// node auditor.js URL CHROMIUM PROFILE GENESIS EXPORT
const assert = require('node:assert/strict');
const { readFileSync } = require('node:fs');
const path = require('node:path');
const { pathToFileURL } = require('node:url');
const { ask, call, inspect, open, untilSays, run } = require('./browser.js');

/** @typedef {import('playwright-core').Page} Page */

const [url, executable, profile, genesis, exported] = process.argv.slice(2);
const MARKUP = '<img src=x onerror="window.hit=1">';
const SECRET = 'invoice 17: 950 EUR';

async function fillLogs() {
  const data = [MARKUP, 'one\n\u202etwo', ...Array.from({ length: 148 }, (_, i) => `order ${i + 3}`)];
  await call(url, 'log.appendBatch', { log: 'orders', entries: data.map((text, i) => ({ id: `o-${i + 1}`, data: text })) });
  await call(url, 'log.share', { log: '+invoices', writers: [], retentionMillis: 1 });
  await call(url, 'log.append', { log: '+invoices', id: 'invoice-17', data: SECRET });
}

/**
 * @param {Page} page
 * @param {'link' | 'button'} role
 * @param {string} name
 * @returns {Promise<string>} the path of the saved file
 */
async function download(page, role, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole(role, { name }).first().click()]);
  const target = path.join(profile, '..', file.suggestedFilename());
  await file.saveAs(target);
  return target;
}

/**
 * @param {Page} page
 * @returns {Promise<Record<'verifier' | 'receipt' | 'sealed' | 'disclosed', string>>}
 */
async function saveFiles(page) {
  await page.goto(`${url}#log/alice/orders?from=1`);
  const verifier = await download(page, 'link', 'Download the offline verifier');
  const receipt = await download(page, 'button', 'Download receipt');
  await page.goto(`${url}#log/alice/+invoices`);
  await untilSays(page, '#log', 'This log is private');
  const sealed = await download(page, 'button', 'Download receipt');
  const disclosed = await download(page, 'button', 'Download with plain text');
  await inspect(page, 'private-log');
  return { verifier, receipt, sealed, disclosed };
}

/**
 * @param {Page} page
 * @param {Parameters<Page['setInputFiles']>[1]} file
 * @param {string} [chain]
 * @returns {Promise<string>} the text of the result
 */
async function check(page, file, chain = genesis) {
  await page.getByLabel('Genesis file').setInputFiles(chain);
  await page.getByLabel('File to check').setInputFiles(file);
  assert.ok(await page.locator('#result').isHidden(), 'the verdict on the last file is gone');
  await page.getByRole('button', { name: 'Check', exact: true }).press('Enter');
  await page.locator('#verdict:focus').waitFor();
  return page.locator('#result').innerText();
}

/** @param {Page} page */
async function checkExport(page) {
  assert.match(await check(page, exported), /Entries 1 to 150 of log "alice\/orders"; that includes all/);
  await untilSays(page, '#rows', String.raw`"one\n\u202etwo"`);
  await inspect(page, 'verifier-export');
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await untilSays(page, '#rows', 'order 150');
  await page.getByLabel('Entry to go to').fill('42');
  await page.keyboard.press('Enter');
  assert.match(await page.locator('tr:focus').innerText(), /order 42/);

  const cut = { name: 'cut.export', mimeType: 'application/octet-stream', buffer: readFileSync(exported).subarray(0, -1) };
  assert.match(await check(page, cut), /^Refused[^]*cut off/);
  assert.equal(await page.locator('#rows tr').count(), 0);
  await inspect(page, 'verifier-refused');
}

/**
 * The node would answer this request, so only the policy can make it fail.
 * @param {Page | import('playwright-core').Worker} scope
 */
async function assertCannotCall(scope) {
  await assert.rejects(scope.evaluate((node) => fetch(node, { mode: 'no-cors' }), url), /Failed to fetch/);
}

run(async () => {
  await fillLogs();
  await ask('export');
  const { context, page, complaints } = await open(executable, profile, url);
  const { verifier, receipt, sealed, disclosed } = await saveFiles(page);
  await page.goto(pathToFileURL(verifier).href);
  const requests = [];
  page.on('request', (request) => requests.push(request.url()));

  assert.match(await check(page, receipt), /^Proven on a development chain\s+Entry 1 of log "alice\/orders"/);
  assert.equal(await page.locator('#rows pre').textContent(), MARKUP);
  assert.match(await check(page, sealed), /The entry is encrypted/);
  assert.match(await check(page, disclosed), /This is a disclosure/);
  await untilSays(page, '#rows', SECRET);
  await inspect(page, 'verifier-disclosure');
  assert.match(await check(page, genesis, receipt), /The files are swapped/);
  await checkExport(page);
  assert.deepEqual([complaints, requests.filter((address) => !address.startsWith('blob:'))], [[], []]);

  await assertCannotCall(page);
  await assertCannotCall(page.workers().at(-1));
  await context.close();
});
