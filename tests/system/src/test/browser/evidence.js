'use strict';
// Evidence of each kind, and what becomes of it when the node or the chain starts again: node evidence.js URL CHROMIUM PROFILE
// At first the chain has halted, and the node holds evidence against carol.
const assert = require('node:assert/strict');
const { ask, inspect, open, until, untilSays, run } = require('./browser.js');

const [url, executable, profile] = process.argv.slice(2);

const fault = (page, title) => page.locator('#evidence section', { has: page.getByRole('heading', { name: title }) });
const titles = (page) => page.locator('#evidence h2').allTextContents();
const targets = (part) => part.locator('a').evaluateAll((links) => links.map(({ hash }) => hash.replace(/\d+$|[0-9a-f]{64}$/, 'N')));

async function inspectTop(page, name, text) {
  await page.locator('#to-node').click();
  await untilSays(page, '#slashed', text);
  await inspect(page, `evidence-${name}-top`);
  await page.getByRole('link', { name: 'See the evidence' }).click();
}

async function checkPending(page) {
  await inspectTop(page, 'pending', 'not on the chain yet');
  await untilSays(page, '#evidence', 'not on the chain yet');
  // Of the two blocks, only one has become final.
  assert.deepEqual((await targets(page.locator('#evidence'))).sort(), ['#block/N', '#member/carol']);
  await untilSays(page, '#evidence', 'This node has no final block with this id.');
  await inspect(page, 'evidence-pending');
  const id = await page.locator('#evidence li', { has: page.locator('a') }).locator('code').textContent();
  await page.locator('#evidence li a').click();
  await untilSays(page, '#block', id);
  await page.goBack();

  const signature = page.locator('#evidence .value-box').first();
  await signature.getByRole('button', { name: 'Copy the signature' }).click();
  await signature.getByText('Copied').waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^[0-9a-f]{128}$/);

  const answer = () => page.evaluate(async () => (await import('./dashboard/main.js')).connection.call('consensus.evidence'));
  const { pending } = await answer();
  await ask('let the chain go on');
  await untilSays(page, '#evidence', 'carol was slashed for equivocation');
  await untilSays(page, '#slashings-note', 'latest: carol');

  // Until its next tick, the node reports the evidence beside its penalty. That is too short to wait for.
  const lines = await page.evaluate(async (faults) => {
    (await import('./dashboard/evidence.js')).showSlashings(faults, Date.now());
    return Array.from(document.querySelectorAll('#slashed li'), ({ textContent }) => textContent);
  }, { ...await answer(), pending });
  assert.match(lines.join('\n'), /^carol was slashed.*$/);
}

async function checkKinds(page) {
  const copy = page.getByRole('button', { name: 'Copy the consensus key' });
  await copy.focus();
  await ask('prove two other kinds of fault');
  const invalid = fault(page, 'erin was slashed for an invalid proposal');
  await invalid.waitFor();
  assert.equal(await fault(page, 'carol').locator(':focus').count(), 1);
  assert.match(await invalid.textContent(), /that block exceeds the limits.*bytes: 2147483647.*Penalty1 of its stake of 100, which leaves 99/);
  assert.deepEqual(await targets(invalid), ['#member/erin', '#block/N', '#tx/N']);
  const both = fault(page, 'dave was slashed for equivocation');
  assert.deepEqual(await both.locator('h3').allTextContents(), ['Vote to give up the view (nullify)', 'Vote to finalize a block']);
  assert.match(await both.textContent(), /never votes both to finalize a view and to give it up/);
  await inspect(page, 'evidence-kinds');
  await invalid.locator('a[href^="#tx/"]').click();
  await untilSays(page, '#transaction', 'erin');
  await inspectTop(page, 'kinds', 'erin');
}

async function checkPaging(page) {
  const turn = async (name, text) => {
    await page.getByRole('link', { name }).first().click();
    await untilSays(page, '#evidence', text);
  };
  await ask('prove four more faults');
  await untilSays(page, '#slashings', '7');
  await inspectTop(page, 'many', 'There are more');
  await untilSays(page, '#evidence', 'Slashings 3 to 7 of 7');
  assert.equal(await page.getByRole('link', { name: 'Newer' }).count(), 0);
  await inspect(page, 'evidence-many');
  await turn('Older', 'Slashings 1 to 2 of 7');
  const oldest = ['dave was slashed for equivocation', 'carol was slashed for equivocation'];
  assert.deepEqual(await titles(page), oldest);
  assert.equal(await page.getByRole('link', { name: 'Older' }).count(), 0);

  // New slashings do not move those of an older page.
  await ask('prove a collusion');
  await untilSays(page, '#evidence', 'Slashings 1 to 2 of 9');
  assert.deepEqual(await titles(page), oldest);
  await inspect(page, 'evidence-oldest');
  await turn('Newer', 'Slashings 3 to 7 of 9');
  await turn('Newer', 'Slashings 5 to 9 of 9');
  assert.equal(page.url(), `${url}#evidence`);
  assert.match(await fault(page, 'bob was slashed for collusion').textContent(), /the certificate of a quorum.*which leaves 0/);
  await inspect(page, 'evidence-collusion');
  await page.goto(`${url}#evidence?to=999`);
  await untilSays(page, '#evidence', 'Slashings 5 to 9 of 9');
}

async function checkRestarts(page) {
  await page.evaluate(() => { window.loadedBefore = true; });
  await ask('stop the node');
  await untilSays(page, '#link', 'disconnected');
  // The page subscribes only after it has compared the chains.
  const subscribed = new Promise((resolve) => page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => {
    if (payload.includes('"topic":"evidence"')) resolve();
  })));
  await ask('start the node');
  await subscribed;
  await page.locator('#to-evidence').click();
  await untilSays(page, '#evidence', 'of 9');
  assert.equal(await page.evaluate(() => window.loadedBefore), true);

  for (const [request, chain] of [['start the same genesis anew', 'faults'], ['start another genesis', 'other']]) {
    await page.evaluate(() => { window.loadedBefore = true; });
    await ask(request);
    await until(page, () => window.loadedBefore === undefined);
    await untilSays(page, '#evidence', 'records no slashing');
    await untilSays(page, '#who', `chain ${chain}`);
    await untilSays(page, '#slashings-note', 'none on this chain');
  }
}

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, url, [], { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.goto(url);
  await checkPending(page);
  await checkKinds(page);
  await checkPaging(page);
  assert.deepEqual(complaints, []);
  await checkRestarts(page);
  assert.deepEqual(elsewhere, []);
  await context.close();
});
