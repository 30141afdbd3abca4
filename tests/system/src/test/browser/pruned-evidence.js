'use strict';
// The block of a slashing is pruned while the page of evidence is open: node pruned-evidence.js URL CHROMIUM PROFILE
const assert = require('node:assert/strict');
const { ask, inspect, open, untilSays, run } = require('./browser.js');

const [url, executable, profile] = process.argv.slice(2);

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url);
  await page.goto(`${url}#evidence`);
  await untilSays(page, '#evidence', 'Vote to notarize');
  await ask('prune');
  await untilSays(page, '#evidence', 'This node does not have the block with the evidence');
  assert.deepEqual(await page.locator('#evidence a').allTextContents(), ['bob']);
  await inspect(page, 'pruned-evidence');
  assert.deepEqual(complaints, []);
  await context.close();
});
