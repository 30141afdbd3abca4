'use strict';
// The dashboard of a program without applications: node platform.js INVITATION CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { inspect, open, untilSays, run } = require('./browser.js');

const [invitation, executable, profile] = process.argv.slice(2);

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, invitation);
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => {
    if (JSON.parse(payload).error !== undefined) complaints.push(payload);
  }));
  await page.goto(invitation);
  await untilSays(page, '#invitation-title', 'You are invited to use this dashboard');
  await page.getByRole('button', { name: 'Log in' }).click();
  await untilSays(page, '#person', 'ann');
  await untilSays(page, '#validators tbody', 'this node');
  await untilSays(page, '#members tbody', 'alice');
  assert.deepEqual(await page.locator('nav > :visible').allTextContents(), ['Node', 'Blocks', 'Evidence']);
  assert.doesNotMatch(await page.content(), /decision|request|passkey/i);
  await untilSays(page, '#storage', 'all since genesis');
  assert.match(await page.locator('#storage').textContent(), /Database[\d.]+ [KM]?B.*Disk.* free.*Snapshots/);
  await inspect(page, 'platform');

  await page.locator('#validators').getByRole('link', { name: 'alice' }).click();
  await untilSays(page, '#member', 'No fault of it is proven');

  await page.locator('#to-blocks').click();
  await untilSays(page, '#recent-blocks tbody', 'alice');
  await untilSays(page, 'nav [aria-current]', 'Blocks');

  await page.locator('#to-evidence').click();
  await untilSays(page, '#evidence', 'records no slashing');

  // The address of a missing application is unknown.
  await page.goto(new URL('#requests', invitation).href);
  await untilSays(page, '#find', 'There is no page at this address');
  assert.deepEqual([...complaints, ...elsewhere], []);
  await context.close();
});
