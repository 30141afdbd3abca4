'use strict';
// The page of 26 decisions with all kinds of rules: node decisions.js URL CHROMIUM PROFILE PRINTED
const assert = require('node:assert/strict');
const { call, inspect, open, search, until, untilSays, run } = require('./browser.js');

const [url, executable, profile, printedJson] = process.argv.slice(2);
const printed = Object.entries(JSON.parse(printedJson));
const OLDEST = `the oldest? ${'x'.repeat(100)}`;

const ungrouped = (text) => text.replace(/(?<=\d),(?=\d{3})/g, '');
const field = (output, name) => output.match(new RegExp(`^${name} +(.*)`, 'm'))[1];

/** The page of a decision has the electors that the command prints, and the key and transaction of each vote and commitment. */
async function checkDetails(page) {
  for (const [topic, output] of printed) {
    await page.goto(`${url}#decisions?topic=${topic}`);
    await untilSays(page, '#decisions .single h3', topic);
    const text = ungrouped(await page.locator('#decisions').textContent());
    assert.ok(text.includes(field(output, 'electorate')), `the command prints ${output}, and the page ${text}`);
    for (const [id] of output.matchAll(/[0-9a-f]{64}/g)) assert.ok(text.includes(id.slice(0, 8)), `${id} of ${output} is not in ${text}`);
    if (['groups', 'secret'].includes(topic)) await inspect(page, `decision-${topic}`);
  }
}

async function checkSearch(page) {
  await search(page, await page.locator('#decisions a[href^="#find/"]').last().textContent(), '#member', 'alice');
  await search(page, 'FILLER', '#find', '18 matches');
  assert.equal(await page.locator('#find li a').count(), 18);
  await call(url, 'system.quorum.open', { decision: 'alice/Budget-2027' });
  for (const text of ['Budget-2027', 'ALICE/budget-2027', 'Decision budget']) {
    await page.goto(`${url}#evidence`);
    await search(page, text, '#decisions', 'alice/Budget-2027');
  }
}

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url);
  const card = (topic) => page.locator('#decisions .cards > li', { has: page.getByRole('heading', { name: topic, exact: true }) });
  const follow = (name) => page.locator('#decisions').getByRole('link', { name, exact: true }).click();
  const topics = () => page.locator('#decisions h3').allTextContents();
  await page.goto(`${url}#decisions`);
  for (const [topic, output] of printed) {
    const rule = field(output, 'quorum');
    const text = await card(topic).textContent();
    assert.ok(ungrouped(text).includes(rule), `the command prints "${rule}", and the page "${text}"`);
  }
  assert.match(await card('secret').textContent(), /committing.*1 of 3 committed, 0 revealed.*commits until .*reveals until /);
  assert.match(await card('split').textContent(), /no consensus.*No value could reach the quorum/);
  assert.match(await card('lunch').textContent(), /decided: soup/);
  // Two votes of one group are not two of the groups that a value needs.
  assert.equal(await card('groups').locator('progress').count(), 0);
  await card('expired').getByText('The deadline passed').waitFor();
  assert.doesNotMatch(await card('expired').textContent(), /yet/);
  await inspect(page, 'decisions');

  const seen = await topics();
  for (const range of ['3 to 14', '1 to 2']) {
    await follow('Older');
    await untilSays(page, '#decisions', range);
    seen.push(...await topics());
  }
  assert.equal(new Set(seen).size, 26);
  assert.equal(seen.at(-1), OLDEST);
  await follow('Newer');
  await untilSays(page, '#decisions', '3 to 14');

  await search(page, 'filler-1', '#decisions', 'All decisions');
  await until(page, () => location.hash === '#decisions?topic=filler-1');
  await search(page, 'the oldest', '#decisions', '1 vote');
  assert.deepEqual(await topics(), [OLDEST]);
  await inspect(page, 'decision');
  await card(OLDEST).getByRole('button', { name: 'Show all' }).click();
  assert.equal(await card(OLDEST).locator('pre').textContent(), `${'v'.repeat(4000)} end`);
  assert.equal(await card(OLDEST).locator('a[href="#member/alice"], a[href^="#block/"]').count(), 2);
  await page.locator('#decisions td a[href^="#tx/"]').click();
  await untilSays(page, '#transaction', 'quorum.vote');
  await page.getByRole('link', { name: `Decision ${OLDEST}` }).click();
  await card(OLDEST).waitFor();
  await page.goto(`${url}#decisions?topic=never`);
  await untilSays(page, '#decisions', 'No decision has the topic never');
  await checkDetails(page);
  await checkSearch(page);
  assert.deepEqual(complaints, []);
  await context.close();
});
