'use strict';
// Validators that leave or stop, and proposals: node validators.js URL CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { ask, inspect, open, until, untilFocused, untilSays, run } = require('./browser.js');

const [url, executable, profile] = process.argv.slice(2);

const targets = (page, selector) => page.locator(`${selector} a`).evaluateAll((links) => links.map((link) => link.hash));

async function openMember(page, name, text) {
  await page.goto(`${url}#member/${name}`);
  await untilSays(page, '#member section', text);
}

async function departures(page) {
  await untilSays(page, '#findings', 'dave was expelled by a proposal, and the chain now tolerates no Byzantine validator');
  await untilSays(page, '#pending', 'dave leaves the validator set: it was expelled by a proposal');
  await untilSays(page, '#pending', 'bob leaves the validator set at its own request');
  await untilSays(page, '#pending', 'the voting power of charlie changes from 100 to 1.');
  await untilSays(page, '#pending', 'delta changes from');
  assert.doesNotMatch(await page.locator('#main').textContent(), /conflicting/);
  assert.deepEqual((await targets(page, '#pending')).sort(), ['#member/bob', '#member/charlie', '#member/dave']);
  assert.ok((await targets(page, '#findings')).includes('#member/dave'));
  assert.deepEqual(await targets(page, '#halt'), ['#block/1000000']);
  await page.locator('#peers td a[href^="#block/"]').first().waitFor();
}

async function proposals(page) {
  await untilSays(page, '#waiting-proposals', 'set the stake of bob to 908');
  // A summary leaves this out.
  await untilSays(page, '#waiting-proposals', 'if its validator has left, it may join again');
  await untilSays(page, '#proposals', 'also sets the stake of alice, so the later one would undo the other');
  await untilSays(page, '#proposals-note', '1 to 12 of 14');
  await inspect(page, 'departures');
  const ids = () => page.locator('#proposals h3').allTextContents();
  const first = await ids();
  await page.locator('#further-proposals').press('Enter');
  await untilSays(page, '#proposals-note', '13 to 14 of 14');
  await untilFocused(page, '#earlier-proposals');
  assert.match(await page.locator('#proposals [data-status=executed]').textContent(), /approved: \w+, \w+/);
  await untilSays(page, '#proposals', 'expel member dave');
  const second = await ids();
  assert.equal(new Set([...first, ...second].filter((id) => /^[0-9a-f]{64}$/.test(id))).size, 14);
  assert.ok((await targets(page, '#proposals')).includes(`#proposal/${second[0]}`));
  await inspect(page, 'further-proposals');
  await page.locator('#earlier-proposals').click();
  await untilSays(page, '#proposals-note', '1 to 12 of 14');

  const link = page.locator('#proposals li', { hasText: 'also sets the stake of alice' }).locator('h3 a').first();
  const id = await link.textContent();
  await link.press('Enter');
  await untilSays(page, '#proposal', id);
  assert.match(await page.locator('#proposal').textContent(), /power \d+, quorum \d+ · approved: alice · missing: .* · expires .*Do not approve/);
  await inspect(page, 'proposal-open');
  await page.goBack();
  await untilFocused(page, '#proposals a', id);
}

async function members(page) {
  await openMember(page, 'dave', 'dave was expelled by a proposal');
  assert.doesNotMatch(await page.locator('#member').textContent(), /conflicting|left to write/);
  await inspect(page, 'member-expelled');

  await openMember(page, 'bob', 'has asked to leave the validator set');
  await untilSays(page, '#member', 'bob leaves the validator set at its own request');
  await page.getByRole('link', { name: 'Further keys' }).click();
  await page.getByRole('link', { name: 'Earlier keys' }).waitFor();
  await inspect(page, 'member-further-keys');
  await page.getByRole('link', { name: 'Earlier keys' }).click();
  await page.getByRole('link', { name: 'Further keys' }).focus();
  await page.mouse.move(0, 0);
  const [selected, before] = await page.evaluate(() => {
    getSelection().selectAllChildren(document.querySelector('#member section:last-child code'));
    return [String(getSelection()), document.querySelector('#member').textContent];
  });
  await until(page, (old) => document.querySelector('#member').textContent !== old, before);
  assert.match(selected, /^[0-9a-f]{64}$/);
  assert.deepEqual(await page.evaluate(() => [String(getSelection()), document.activeElement.textContent]), [selected, 'Further keys']);
}

async function halt(page) {
  await page.locator('#to-node').click();
  await ask('stop charlie and dave');
  await untilSays(page, '#verdict', 'The chain has halted');
  assert.match(await page.locator('#findings summary').first().textContent(), /^the chain has halted at 20\S+Z, and charlie, dave are missing/);
  assert.ok((await targets(page, '#findings li:first-child')).includes('#member/charlie'));
  await inspect(page, 'halted');

  await openMember(page, 'charlie', 'the chain has halted');
  assert.match(await page.locator('#member section').first().textContent(), /no votes arrive from charlie.*Connectionnot connectedLast vote\d+ s ago/s);
  await inspect(page, 'member-dead');
  await openMember(page, 'bob', 'Connectionconnected');
  assert.equal(await page.locator('#member .findings li').count(), 0);

  await page.locator('#to-node').click();
  await ask('stop bob');
  await untilSays(page, '#verdict', 'No quorum is in reach of this node');
  assert.doesNotMatch(await page.locator('#health').textContent(), /the chain has halted/i);
  await inspect(page, 'cut-off');
}

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, url);
  await page.goto(url);
  for (const step of [departures, proposals, members, halt]) await step(page);
  assert.deepEqual([...complaints, ...elsewhere], []);
  await context.close();
});
