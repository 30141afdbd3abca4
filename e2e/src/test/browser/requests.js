'use strict';
// An approver of acme votes in the dashboard: node requests.js URL CHROMIUM PROFILE TOKEN_FILE BANK_URL BANK_TOKEN_FILE KEYS
// The directory KEYS has the SSH keys of acme/ann, acme/art, bank/bea and bank/ben. With the variable SCREENSHOTS, the
// script saves pictures in that directory; docs/images/requests.png is request-1280.png with 255 colours.
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { createHash, randomBytes } = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const { assertReadable, open, until, untilSays, run } = require('./browser.js');

const [url, executable, profile, tokenFile, bankUrl, bankTokenFile, keys] = process.argv.slice(2);
const DAY = 86_400_000;
const RELEASE = 'bank/payments-2.4.0';
const MARKUP = '<img src=x onerror="window.hit=1">';
const HOSTILE = `bank/${MARKUP} $(touch hit) #?%zz \u05e9\u05dc\u05d5\u05dd ${'W'.repeat(50)}`;

const sha256 = (text) => createHash('sha256').update(text).digest('hex');

/** Calls a node as its operator. */
const operator = (address, file) => async (method, params) => {
  const headers = { 'Content-Type': 'application/json', Authorization: `Bearer ${fs.readFileSync(file, 'utf8').trim()}` };
  const answer = await fetch(address, { method: 'POST', headers, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) });
  const { result, error } = await answer.json();
  assert.equal(error, undefined);
  return result;
};
const acme = operator(url, tokenFile);
const bank = operator(bankUrl, bankTokenFile);

function sign(name, input) {
  return execFileSync('ssh-keygen', ['-q', '-Y', 'sign', '-n', 'quorate-vote', '-f', path.join(keys, name)], { input, encoding: 'utf8' });
}

async function voteElsewhere(node, instanceId, decision, value, comment) {
  const vote = { instanceId, decision, value, comment };
  const { statement } = await node('system.quorum.statement', vote);
  await node('system.quorum.relay_vote', { ...vote, signature: sign(instanceId.split('/')[1], statement) });
}

async function openRequests() {
  const now = Math.floor(Date.now() / 1000) * 1000;
  const groups = { quorum: 'groups', groups: [['acme/ann', 'acme/art'], ['bank/bea', 'bank/ben']] };
  await bank('system.quorum.open', {
    decision: RELEASE,
    ...groups,
    deadlineMillis: now + 3 * DAY,
    request: {
      description: 'Release 2.4.0 of the payment gateway.\nAdds instant transfers, and fixes the rounding of refunds.',
      link: 'https://git.example.org/payments/releases/2.4.0',
      subjects: ['payments-2.4.0.tar.gz', 'payments-2.4.0.sbom.json'].map((name) => ({ name, sha256: sha256(name) })),
      validUntilMillis: now + 30 * DAY,
    },
  });
  await bank('system.quorum.open', { decision: 'bank/internal', instances: ['bea'], request: { description: 'Only for the bank' } });
  await bank('system.quorum.open', { decision: 'bank/plain', totalInstances: 1 });
  await voteElsewhere(bank, 'bank/bea', RELEASE, 'approve', 'Rebuilt from the tag; the digests match.');
}

async function openHostileRequest() {
  await bank('system.quorum.open', {
    decision: HOSTILE,
    instances: ['acme/ann', 'bank/bea', 'bank/ben'],
    request: {
      description: `<script>window.hit=1</script>${'W'.repeat(900)}\ne${'\u0301'.repeat(200)}${'\n'.repeat(300)}end`,
      link: `https://git.example.org@evil.example/"onclick="window.hit=1${'W'.repeat(400)}`,
      subjects: [{ name: `${MARKUP}\`touch hit\`\u05e9\u05dc\u05d5\u05dd${'W'.repeat(190)}`, sha256: sha256('') }],
    },
  });
  await voteElsewhere(bank, 'bank/bea', HOSTILE, 'reject', `${MARKUP}${'W'.repeat(220)}`);
}

/** The approver's computer, with a key in the usual place and a folder of downloads. */
class Computer {
  home = fs.mkdtempSync(path.join(keys, 'home'));
  downloads = path.join(this.home, 'Downloads');

  constructor(page) {
    this.page = page;
    fs.mkdirSync(this.downloads);
    fs.mkdirSync(path.join(this.home, '.ssh'));
    fs.copyFileSync(path.join(keys, 'ann'), path.join(this.home, '.ssh', 'id_ed25519'));
  }

  async showStatement(action, comment) {
    await this.page.getByLabel('Approver').selectOption('acme/ann');
    await this.page.getByRole('radio', { name: action }).check();
    await this.page.getByLabel('Comment').fill(comment);
    await this.page.getByRole('button', { name: 'Show the statement' }).click();
    await this.page.locator('#statement').waitFor();
  }

  /** Saves the statement as browsers do: under a new name if the file exists. */
  async download() {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.page.locator('#download').click()]);
    assert.equal(download.suggestedFilename(), 'quorate-statement.txt');
    const earlier = fs.readdirSync(this.downloads).length;
    const file = path.join(this.downloads, earlier === 0 ? 'quorate-statement.txt' : `quorate-statement (${earlier}).txt`);
    await download.saveAs(file);
    assert.equal(fs.readFileSync(file, 'utf8'), await this.page.locator('#statement').textContent());
  }

  async runDisplayedLine(shell) {
    const line = await this.page.locator('#command').textContent();
    const env = { HOME: this.home, PATH: process.env.PATH };
    return execFileSync(shell, ['-c', line], { cwd: this.downloads, env, encoding: 'utf8', stdio: 'pipe' });
  }

  async send(signature) {
    await this.page.getByLabel('Paste the signature').fill(signature);
    await this.page.locator('#send').click();
  }
}

async function inspect(page, name) {
  await assertReadable(page);
  if (process.env.SCREENSHOTS === undefined) return;
  for (const [width, colorScheme] of [[390, 'dark'], [1280, 'light']]) {
    await page.setViewportSize({ width, height: 500 });
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}-${width}.png`), fullPage: true });
  }
}

async function useToken(page, name, scopes) {
  const token = randomBytes(32).toString('hex');
  await acme('token.create', { name, scopes, sha256: sha256(token) });
  await page.locator('#token-text').fill(token);
  await page.locator('#token-text').press('Enter');
  await page.locator('#token').waitFor({ state: 'hidden' });
  await untilSays(page, '#link', 'live');
}

run(async () => {
  await openRequests();
  const { context, page, complaints, elsewhere } = await open(executable, profile, url);
  const computer = new Computer(page);
  const ballot = (voter) => page.locator('#ballots li', { hasText: voter });
  await page.goto(url);
  await useToken(page, 'viewer', ['read']);

  // The request that waits for this member comes first, and a decision that is not signed is not listed.
  await untilSays(page, '#to-requests', '1 waiting');
  await page.locator('#to-requests').click();
  await untilSays(page, '#waiting-requests', 'Waits for acme/ann, acme/art');
  assert.deepEqual(await page.locator('#requests h3').allTextContents(), [RELEASE, 'bank/internal']);

  // A request has its own address.
  await page.getByRole('link', { name: RELEASE }).click();
  assert.equal(page.url(), `${url}#requests/${RELEASE}`);
  await page.reload();
  await ballot('bank/bea').filter({ hasText: /approve\d{4}-.* UTCRebuilt from the tag/ }).waitFor();
  await ballot('acme/ann').filter({ hasText: 'missing' }).waitFor();
  await untilSays(page, '#subjects', sha256('payments-2.4.0.tar.gz'));
  await untilSays(page, '#request-deadline', 'in 2 days');
  await untilSays(page, '#request-validity', 'in 29 days');
  const link = page.locator('#request-link a');
  assert.equal(await link.textContent(), await link.getAttribute('href'));
  assert.equal(await link.getAttribute('rel'), 'noopener noreferrer');
  assert.deepEqual(await page.locator('#voter option').allTextContents(), ['Choose your name', 'acme/ann', 'acme/art']);

  // She downloads a rejection, and changes her mind. That takes the old statement off the page.
  await computer.showStatement('Reject', '');
  await computer.download();
  const rejection = await computer.runDisplayedLine('sh');
  await page.getByRole('radio', { name: 'Approve' }).check();
  assert.equal(await page.locator('#statement').isVisible(), false);
  await computer.showStatement('Approve', 'Staging has run it for a week.');
  await inspect(page, 'request');
  await computer.download();
  const line = await page.locator('#command').textContent();
  const statement = await page.locator('#statement').textContent();
  assert.match(statement, /^quorate-vote-v1\n[^]*voter: acme\/ann\nvalue: approve\ncomment: Staging has run it for a week.\n$/);
  const approval = await computer.runDisplayedLine('bash');

  // A token that may only read is told so. Neither a new token nor the votes of others change the form.
  await computer.send(approval);
  await untilSays(page, '#signing-error', 'needs a token with the scope submit');
  await useToken(page, 'approver', ['read', 'submit']);
  await page.locator('#signature').focus();
  await voteElsewhere(acme, 'acme/art', RELEASE, 'approve', '');
  await untilSays(page, '#request-status', 'decided: approve');
  assert.equal(await page.locator('#statement').textContent(), statement);
  assert.equal(await page.locator('#comment').inputValue(), 'Staging has run it for a week.');
  assert.equal(await page.locator('#signature').inputValue(), approval);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'signature');

  // Mistakes get one line, and spend no vote.
  for (const [wrong, problem] of [['hello', 'BEGIN SSH SIGNATURE'], [rejection, 'not of this statement'], [sign('art', statement), 'sign with that one']]) {
    await computer.send(wrong);
    await untilSays(page, '#signing-error', problem);
    assert.doesNotMatch(await page.locator('#signing-error').textContent(), /\n/);
  }
  await inspect(page, 'mistake');
  await computer.send(approval);
  await untilSays(page, '#sent', 'The vote of acme/ann is recorded');
  await ballot('acme/ann').filter({ hasText: /approve.*, lateStaging has run/ }).waitFor();

  await computer.showStatement('Withdraw', 'Refunds fail in staging.');
  assert.equal(await page.getByRole('radio').count(), 1);
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await ballot('acme/ann').filter({ hasText: /withdrawn by the voter.*Refunds fail in staging/ }).waitFor();
  assert.equal(await page.locator('#withdrawn-later').isVisible(), true);
  await inspect(page, 'withdrawn');

  // What a hostile member writes stays text, fits the page, and does not reach the shell.
  await openHostileRequest();
  await page.locator('#to-requests').click();
  await untilSays(page, '#waiting-requests', HOSTILE);
  await inspect(page, 'list');
  await page.locator('#waiting-requests a').click();
  await untilSays(page, '#request-topic', HOSTILE);
  await untilSays(page, '#request-description', '<script>');
  await untilSays(page, '#ballots', MARKUP);
  await untilSays(page, '#request-link', 'not a safe link');
  assert.equal(await page.locator('#request-link a').count(), 0);
  await computer.showStatement('Reject', '');
  await inspect(page, 'hostile');
  assert.equal(await page.locator('#command').textContent(), line);
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await untilSays(page, '#request-status', 'decided: reject');
  await until(page, () => document.querySelector('#waiting-count').textContent === '');
  assert.equal(await page.locator('main img, main script').count(), 0);
  assert.equal(await page.evaluate(() => window.hit), undefined);
  assert.equal(fs.existsSync(path.join(computer.downloads, 'hit')), false);

  // Addresses that name no request, and a request in which this member has no vote.
  for (const [topic, problem] of [['bank/none', 'no decision "bank/none"'], ['bank/plain', 'is not signed']]) {
    await page.goto(`${url}#requests/${topic}`);
    await untilSays(page, '#request-problem', problem);
    assert.equal(await page.locator('#request-body').isVisible(), false);
  }
  await page.goto(`${url}#requests/bank/internal`);
  await page.getByText('Only for the bank').last().waitFor();
  assert.equal(await page.locator('#sign').isVisible(), false);

  // The node's page was hidden when it loaded, and is drawn when it appears.
  await page.locator('#to-node').click();
  await page.locator('#votes circle').first().waitFor();
  await inspect(page, 'node');

  // A browser itself complains of what is refused.
  assert.deepEqual(complaints.filter((text) => !/Authentication failed|status of 401/.test(text)), []);
  assert.deepEqual(elsewhere, []);
  await context.close();
});
