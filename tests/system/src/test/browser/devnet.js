'use strict';
// A newcomer follows the link that quorate devnet prints: node devnet.js LINK CHROMIUM PROFILE FILE
const assert = require('node:assert/strict');
const { inspect, open, untilSays, run } = require('./browser.js');

const [link, executable, profile, file] = process.argv.slice(2);

run(async () => {
  const { context, page, complaints, elsewhere } = await open(executable, profile, link);
  await page.goto(link);
  await page.getByRole('button', { name: 'Log in' }).click();
  await untilSays(page, '#waiting-title', 'Waiting for you');
  await page.locator('#waiting-requests h3 a').click();
  await page.locator('#demonstration-note').waitFor();
  await page.locator('#files').setInputFiles(file);
  await untilSays(page, '#compared', '1 of 1');
  await inspect(page, 'devnet');
  await page.getByRole('button', { name: 'Approve' }).click();
  await untilSays(page, '#request-status', 'APPROVED');
  assert.deepEqual([...complaints, ...elsewhere], []);
  await context.close();
});
