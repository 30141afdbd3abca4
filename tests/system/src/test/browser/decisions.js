'use strict';
// The page of 26 decisions with all kinds of rules: node decisions.js URL CHROMIUM PROFILE RULES
const assert = require('node:assert/strict');
const { inspect, open, until, untilSays, run } = require('./browser.js');

const [url, executable, profile, rules] = process.argv.slice(2);
const OLDEST = `the oldest? ${'x'.repeat(100)}`;

run(async () => {
  const { context, page, complaints } = await open(executable, profile, url);
  const card = (topic) => page.locator('#decisions .cards > li', { has: page.getByRole('heading', { name: topic, exact: true }) });
  const follow = (name) => page.locator('#decisions').getByRole('link', { name, exact: true }).click();
  const topics = () => page.locator('#decisions h3').allTextContents();
  await page.goto(`${url}#decisions`);
  for (const [topic, rule] of Object.entries(JSON.parse(rules))) {
    const text = await card(topic).textContent();
    assert.ok(text.replace(/(?<=\d),(?=\d)/g, '').includes(rule), `the command prints "${rule}", and the page "${text}"`);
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

  const search = async (text) => {
    await page.locator('#search-text').fill(text);
    await page.keyboard.press('Enter');
  };
  await search('filler-1');
  await until(page, () => location.hash === '#decisions?topic=filler-1');
  await search('the oldest');
  await untilSays(page, '#decisions', '1 vote');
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
  assert.deepEqual(complaints, []);
  await context.close();
});
