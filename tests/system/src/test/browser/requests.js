'use strict';
// An approver of acme votes in the dashboard: node requests.js URL CHROMIUM PROFILE TOKEN_FILE BANK_URL BANK_TOKEN_FILE KEYS CHAIN
// The directory KEYS has the SSH keys of ann, art, bea, ben and ci. Only acme has pinned the policy.
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { createHash, randomBytes } = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const { ask, inspect, open, openApplication, until, untilSays, run } = require('./browser.js');

const [url, executable, profile, tokenFile, bankUrl, bankTokenFile, keys, chain] = process.argv.slice(2);
const DAY = 86_400_000;
const POLICY = 'bank/releases';
const RELEASE = 'payments-2.4.0';
const MARKUP = '<img src=x onerror="window.hit=1">';
const PLAIN = String.raw`{"path": "C:\new"} “ok” ❤️ 👩‍💻`;
const HOSTILE = `${MARKUP} $(touch hit) #?attempt=7%zz/${'W'.repeat(50)}`;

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

const keyOf = (name) => ({ ssh: Buffer.from(fs.readFileSync(path.join(keys, `${name}.pub`), 'utf8').split(' ')[1], 'base64').toString('hex') });
const fingerprint = (name) => execFileSync('ssh-keygen', ['-l', '-f', path.join(keys, name)], { encoding: 'utf8' }).split(' ')[1];
const person = (name) => ({ name, keys: [keyOf(name)] });
const idOf = (name, number = 1, amendment = false) => ({ name: { policy: POLICY, name, amendment }, number });
const NOW = Math.floor(Date.now() / 1000) * 1000;

/** One person of each member approves. */
const VERSION = {
  chain,
  policy: POLICY,
  number: 1,
  groups: [
    { name: 'acme', member: 'acme', people: ['ann', 'art'].map(person) },
    { name: 'bank', member: 'bank', people: ['bea', 'ben'].map(person) },
  ],
  requesters: [{ member: 'bank', person: person('ci') }],
  minGroups: 2,
  perGroup: 1,
  amendmentGroups: 2,
};
let pin;

async function relay(signer, call) {
  const { statement } = await bank('approvals.statement', { call, consistency: 'linearizable' });
  await bank('approvals.relay', { call, signature: sign(signer, statement) });
}

const openAttempt = (id, rest) => relay('ci', { open: { opening: { id, version: pin, signer: 'ci', deadline: NOW + 3 * DAY, ...rest } } });

function voteElsewhere(signer, attempt, choice, comment) {
  return relay(signer, { [choice === 'APPROVE' ? 'approve' : 'oppose']: { attempt, vote: { signer, number: 1, choice, comment } } });
}

async function openRequests() {
  ({ pin } = (await bank('approvals.send', { call: { publish: VERSION } })).result);
  const release = {
    description: 'Release 2.4.0 of the payment gateway.\nAdds instant transfers, and fixes the rounding of refunds.',
    link: 'https://git.example.org/payments/releases/2.4.0',
    request: {
      subjects: ['payments-2.4.0.sbom.json', 'payments-2.4.0.tar.gz'].map((name) => ({ name, sha256: sha256(name) })),
      validUntil: NOW + 30 * DAY,
    },
  };
  await openAttempt(idOf(RELEASE), release);
  await voteElsewhere('ben', idOf(RELEASE), 'REJECT', `Wait for ${PLAIN}`);
  await relay('ci', { cancel: { attempt: idOf(RELEASE) } });
  await openAttempt(idOf(RELEASE, 2), release);
  await voteElsewhere('bea', idOf(RELEASE, 2), 'APPROVE', 'Rebuilt from the tag; the digests match.');
  await openAttempt(idOf('internal'), { description: 'Only the bank is missing', request: {} });
  await voteElsewhere('art', idOf('internal'), 'APPROVE', '');

  const subjects = [{ name: 'app.bin', sha256: sha256('evil') }, { name: 'mirror/app.bin', sha256: sha256('good') }];
  const bait = await bank('approvals.send', { call: { publish: { ...VERSION, policy: 'bank/bait' } } });
  await openAttempt({ name: { policy: 'bank/bait', name: 'bait' }, number: 1 }, { version: bait.result.pin, description: 'Sign me', request: { subjects } });
}

async function openHostileRequest() {
  await openAttempt(idOf(HOSTILE), {
    description: `${PLAIN} widget\u200d.tar.gz\\u200d<script>window.hit=1</script>\u05e9\u05dc\u05d5\u05dd${'W'.repeat(900)}\ne${'\u0301'.repeat(200)}${'\n'.repeat(300)}end`,
    link: `https://git.example.org@evil.example/"onclick="window.hit=1${'W'.repeat(400)}`,
    request: { subjects: [{ name: `${MARKUP}\`touch hit\`${'W'.repeat(190)}`, sha256: sha256('') }] },
  });
  await voteElsewhere('bea', idOf(HOSTILE), 'REJECT', `${PLAIN} no\u00ad<img src=x onerror=window.hit=1>${'W'.repeat(160)}`);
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
    await this.page.getByLabel('Approver').selectOption(fingerprint('ann'));
    await this.page.getByLabel('Comment').fill(comment);
    await this.page.getByRole('button', { name: action, exact: true }).click();
    await this.page.locator('#statement').waitFor();
  }

  /** Saves the statement as browsers do: under a new name if the file exists. */
  async download() {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.page.locator('#download').click()]);
    assert.equal(download.suggestedFilename(), 'quorate-statement.txt');
    const earlier = fs.readdirSync(this.downloads).length;
    const file = path.join(this.downloads, earlier === 0 ? 'quorate-statement.txt' : `quorate-statement (${earlier}).txt`);
    await download.saveAs(file);
    assert.equal(fs.readFileSync(file, 'utf8').replace('hid\u200d', 'hidU+200D'), await this.page.locator('#statement').textContent());
  }

  async runDisplayedLine(shell) {
    const line = await this.page.locator('#command').textContent();
    const env = { HOME: this.home, PATH: process.env.PATH };
    return execFileSync(shell, ['-c', line], { cwd: this.downloads, env, encoding: 'utf8', stdio: 'pipe' });
  }

  async send(signature) {
    await this.page.getByLabel('Paste all').fill(signature);
    await this.page.locator('#send').click();
  }
}

async function useToken(page, name, scopes, node = acme) {
  const token = randomBytes(32).toString('hex');
  await node('token.create', { name, scopes, sha256: sha256(token) });
  await page.locator('#token-text').fill(token);
  await page.locator('#token-text').press('Enter');
  await page.locator('#token').waitFor({ state: 'hidden' });
  await untilSays(page, '#link', 'live');
}

run(async () => {
  await openRequests();
  await ask('wait for both nodes');
  const { context, page, complaints, elsewhere } = await open(executable, profile, url);
  const computer = new Computer(page);
  const ballot = (voter) => page.locator('#ballots li', { has: page.getByText(voter, { exact: true }) });
  await page.goto(url);

  // Before the login, the page says nothing about the node.
  await page.locator('#token-text').waitFor();
  assert.equal(await page.locator('main:visible, nav:visible, #search:visible').count(), 0);
  await inspect(page, 'logged-out');
  assert.equal(await page.locator('#trusted-network').isVisible(), false);

  // A page that came unencrypted from another machine takes a token only on a trusted network.
  const plain = await context.newPage();
  await plain.addInitScript(() => Object.defineProperty(window, 'isSecureContext', { value: false }));
  await plain.goto(url);
  await plain.locator('#token-text').fill('withheld');
  await plain.locator('#token-text').press('Enter');
  assert.equal(await plain.evaluate(() => sessionStorage.length), 0);
  await plain.locator('#trusted-network').check();
  await useToken(plain, 'on-the-lan', ['read']);
  await plain.close();
  await useToken(page, 'viewer', ['read']);

  // The request that waits for this member comes first, and that of a policy which is not pinned is not listed.
  await untilSays(page, '#applications summary', '1 waiting');
  await openApplication(page, '#to-requests');
  await untilSays(page, '#waiting-requests', 'Missing: ann, art');
  assert.deepEqual(await page.locator('#requests h3').allTextContents(), [`Request ${RELEASE}`, 'Request internal']);
  assert.equal(await page.locator('#requests .notice:visible').count(), 0);

  // An attempt has its own address, and shows what became of those before it.
  await page.getByRole('link', { name: RELEASE }).click();
  assert.equal(page.url(), `${url}#requests/${POLICY}/request/${RELEASE}?attempt=2`);
  await page.reload();
  await ballot('bea').filter({ hasText: /approve\d{4}-.* UTCRebuilt from the tag/ }).waitFor();
  await ballot('ann').filter({ hasText: 'missing' }).waitFor();
  await page.locator('#earlier li', { hasText: /Attempt 1 CANCELLED.*ben: reject/ }).waitFor();
  assert.equal(await page.locator('#earlier blockquote').textContent(), `Wait for ${PLAIN}`);
  assert.equal(await ballot('ann').getByRole('link').getAttribute('href'), '#member/acme');
  assert.equal(await page.locator('#request-policy a').getAttribute('href'), '#member/bank');
  assert.equal(await page.locator('#not-pinned').isVisible(), false);
  await untilSays(page, '#subjects', sha256('payments-2.4.0.tar.gz'));
  await untilSays(page, '#request-deadline', 'in 2 days');
  await untilSays(page, '#request-validity', 'in 29 days');
  const link = page.locator('#request-link a');
  assert.equal(await link.textContent(), await link.getAttribute('href'));
  assert.equal(await link.getAttribute('rel'), 'noopener noreferrer');
  assert.deepEqual((await page.locator('#voter option').allTextContents()).slice(1),
    ['ann', 'art', 'bea', 'ben'].map((name) => `${name} (${fingerprint(name)})`));

  // Her own files are compared by name and digest. The content of each subject is its name.
  const file = (name, content) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });
  const large = Buffer.alloc(9_000_001, 'several parts');
  const approve = page.getByRole('button', { name: 'Approve' });
  await computer.showStatement('Approve', '');
  await page.locator('#files').setInputFiles([file('payments-2.4.0.tar.gz', large), file('notes.txt', 'payments-2.4.0.tar.gz'), file('empty', '')]);
  await untilSays(page, '#compared', '3 files do not match. Subjects matched by your files: 0 of 2.');
  await untilSays(page, '#file-results', `It differs from payments-2.4.0.tar.gz. Its digest is ${sha256(large)}.`);
  await untilSays(page, '#file-results', 'It has the digest of payments-2.4.0.tar.gz, but another name.');
  await untilSays(page, '#file-results', sha256(''));
  // She can now only reject, and the approval that she had begun is gone.
  await untilSays(page, '#obstacle', 'You cannot approve while a file does not match.');
  assert.deepEqual(await page.locator('#sign').getByRole('button').allTextContents(), ['Reject']);
  await inspect(page, 'mismatch');
  await page.reload();
  await page.locator('#drop').waitFor();
  const dataTransfer = await page.evaluateHandle((name) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([name], name));
    return dropped;
  }, 'payments-2.4.0.tar.gz');
  await page.dispatchEvent('#ballots', 'drop', { dataTransfer });
  await untilSays(page, '#compared', 'Subjects matched by your files: 1 of 2.');
  assert.deepEqual(await page.locator('[data-matched="yes"] p').allTextContents(), ['payments-2.4.0.tar.gz']);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.locator('[data-matched="yes"] button').click();
  await untilSays(page, '[data-matched="yes"] button', 'Copied');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), sha256('payments-2.4.0.tar.gz'));

  // She downloads a rejection, and changes her mind. That takes the old statement off the page.
  await computer.showStatement('Reject', '');
  await computer.download();
  const rejection = await computer.runDisplayedLine('sh');
  await page.getByLabel('Comment').fill('Sta');
  assert.equal(await page.locator('#statement').isVisible(), false);
  await computer.showStatement('Approve', 'Staging has run it for a week.');
  await inspect(page, 'request');
  await computer.download();
  const line = await page.locator('#command').textContent();
  const statement = await page.locator('#statement').textContent();
  assert.match(statement, /^quorate-request-vote-v1\n[^]*signer: ann\nnumber: 1\nvote: approve\ncomment: Staging has run it for a week.\n$/);
  const approval = await computer.runDisplayedLine('bash');

  // A token that may only read is told so. Neither a new token nor the votes of others change the form.
  await computer.send(approval);
  await untilSays(page, '#signing-error', 'needs a token with the scope relay');
  await useToken(page, 'approver', ['relay']);
  await page.locator('#signature').focus();
  await voteElsewhere('art', idOf(RELEASE, 2), 'APPROVE', '');
  await untilSays(page, '#request-status', 'APPROVED');
  assert.equal(await page.locator('#statement').textContent(), statement);
  assert.equal(await page.locator('#comment').inputValue(), 'Staging has run it for a week.');
  assert.equal(await page.locator('#signature').inputValue(), approval);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'signature');

  // Mistakes get one line, and spend no vote.
  for (const [wrong, problem] of [['hello', 'BEGIN SSH SIGNATURE'], [rejection, 'not valid for this statement'], [sign('art', statement), fingerprint('art')]]) {
    await computer.send(wrong);
    await untilSays(page, '#signing-error', problem);
    assert.doesNotMatch(await page.locator('#signing-error').textContent(), /\n/);
  }
  await inspect(page, 'mistake');
  // All that a terminal shows may be pasted, with an older signature in it.
  await computer.send(`${rejection}$ ${line}\r\nEnter passphrase: \r\nSigning data on standard input\r\n${approval.replaceAll('\n', ' \r\n')}$ `);
  await untilSays(page, '#sent', 'The approval of ann is recorded');
  await ballot('ann').filter({ hasText: /approve.*Staging has run/ }).waitFor();

  await computer.showStatement('Withdraw', 'Refunds fail in staging.');
  assert.equal(await page.getByRole('button', { name: 'Approve' }).count(), 0);
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await ballot('ann').filter({ hasText: /withdraw.*Refunds fail in staging/ }).waitFor();

  // The approval now rests on art's key. Once that is reported as stolen, the request is no longer green, and ann is asked.
  assert.equal(await page.locator('#request-status[data-tone="good"]').textContent(), 'APPROVED');
  await acme('approvals.send', { call: { revoke: { policy: POLICY, key: keyOf('art'), stolen: true } } });
  await untilSays(page, '#request-status[data-tone="open"]', 'WAITING');
  const { attempt } = await acme('approvals.get', { policy: POLICY, name: RELEASE });
  assert.equal(await page.locator('#request-reason').textContent(), attempt.summary.reason);
  await ballot('art').filter({ hasText: 'reported as stolen' }).waitFor();
  assert.equal(await ballot('art').locator('[data-tone="good"]').count(), 0);
  await untilSays(page, '#waiting-count', '2 waiting');
  await page.getByLabel('Approver').selectOption(fingerprint('art'));
  await untilSays(page, '#voter-note', 'This key is revoked');
  assert.equal(await page.locator('#choice').getByRole('button').count(), 0);
  await inspect(page, 'stolen');
  await computer.showStatement('Approve', '');
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await untilSays(page, '#request-status', 'APPROVED');

  // What a hostile member writes stays text, fits the page, and does not reach the shell.
  await openHostileRequest();
  await openApplication(page, '#to-requests');
  await untilSays(page, '#waiting-requests', HOSTILE);
  await untilSays(page, '#waiting-requests', `${PLAIN} widgetU+200D.tar.gz`);
  await inspect(page, 'list');
  await page.getByRole('link', { name: HOSTILE }).click();
  await untilSays(page, '#request-name', HOSTILE);
  await untilSays(page, '#request-description', `${PLAIN} widgetU+200D.tar.gz\\u200d<script>`);
  await untilSays(page, '#ballots', `${PLAIN} noU+00AD<img src=x`);
  await untilSays(page, '#subjects', MARKUP);
  await untilSays(page, '#request-link', 'not a safe link');
  assert.equal(await page.locator('#request-link a').count(), 0);
  await page.locator('#files').setInputFiles([file(`${PLAIN}\u202e.txt`, '')]);
  await untilSays(page, '#file-results', `${PLAIN}U+202E.txt`);
  await untilSays(page, '#file-results code', MARKUP);
  await page.getByRole('button', { name: 'Copy the description' }).click();
  await untilSays(page, '#request-description', 'Copied');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), (await acme('approvals.get', { policy: POLICY, name: HOSTILE })).attempt.description);
  await page.getByRole('button', { name: 'Show all' }).click();
  await computer.showStatement('Reject', `${PLAIN} hid\u200dden`);
  assert.deepEqual(await page.locator('#request mark').allTextContents(), ['U+200D', 'U+202E', 'U+00AD', 'U+200D']);
  await inspect(page, 'hostile');
  assert.equal(await page.locator('#command').textContent(), line);
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await page.locator('#ballots blockquote').first().selectText();
  await untilSays(page, '#request-status', 'REJECTED');
  assert.match(await page.locator('#request-description pre').textContent(), /\nend$/);
  assert.ok((await page.evaluate(() => getSelection().toString())).startsWith(PLAIN));
  await untilSays(page, '#waiting-count', '1 waiting');
  assert.equal(await page.locator('main img, main script').count(), 0);
  assert.equal(await page.evaluate(() => window.hit), undefined);
  assert.equal(fs.existsSync(path.join(computer.downloads, 'hit')), false);

  // An amendment shows its difference and its warnings, and takes effect by a vote on this page.
  const groups = [{ ...VERSION.groups[0], people: [person('ann')] }, VERSION.groups[1]];
  await openAttempt(idOf('remove-art', 1, true), { nextVersion: { ...VERSION, number: 2, previous: pin, groups } });
  await voteElsewhere('ben', idOf('remove-art', 1, true), 'APPROVE', '');
  await openApplication(page, '#to-requests');
  await page.locator('#waiting-requests').getByRole('link', { name: 'Amendment remove-art' }).click();
  await untilSays(page, '#warnings', 'can never be amended again: "ann"');
  assert.deepEqual(await page.locator('#changes li').allTextContents(), [`- person "art" of group "acme" has the key ${fingerprint('art')}`]);
  await computer.showStatement('Approve', '');
  await untilSays(page, '#statement', `next-version: ${await page.locator('#next-pin').textContent()}`);
  await inspect(page, 'amendment');
  await computer.download();
  await computer.send(await computer.runDisplayedLine('sh'));
  await untilSays(page, '#request-status', 'IN_EFFECT');
  await until(page, () => document.querySelector('#waiting-count').textContent === '');
  const nextPin = await page.locator('#next-pin').textContent();
  await bank('approvals.send', { call: { revoke: { policy: POLICY, key: keyOf('ben'), stolen: true } } });
  await ballot('ben').filter({ hasText: 'reported as stolen', hasNotText: 'does not count' }).waitFor();

  // A rejection of a renewal also takes back her approval of the attempt that it renews.
  const { subjects } = attempt;
  // An address without a number gets that of the newest attempt, so that a later one cannot take its place while she reads.
  await page.goto(`${url}#requests/${POLICY}/request/${RELEASE}`);
  await untilSays(page, '#request-opened', 'attempt 2');
  assert.equal(page.url(), `${url}#requests/${POLICY}/request/${RELEASE}?attempt=2`);
  await openAttempt(idOf(RELEASE, 3), { version: nextPin, request: { subjects, renewal: true } });
  await page.locator('#later a').click();
  await untilSays(page, '#request-opened', 'attempt 3');
  await computer.showStatement('Reject', 'It has a back door.');
  await untilSays(page, '#voter-note', 'Your approval of attempt 2 stands');
  for (const [number, title] of [[2, 'on attempt 2 (1 of 2)'], [3, 'on attempt 3 (2 of 2)']]) {
    await untilSays(page, '#statement-title', title);
    await inspect(page, `renewal-${number}`);
    await computer.download();
    await computer.send(await computer.runDisplayedLine('sh'));
  }
  await untilSays(page, '#sent', 'The rejection of ann is recorded on both attempts.');
  for (const number of [2, 3]) {
    const { votes } = (await acme('approvals.get', { policy: POLICY, name: RELEASE, attempt: number })).attempt;
    assert.equal(votes.find(({ signer }) => signer === 'ann').choice, 'REJECT');
  }

  // Back returns to the position, also where the page has added the attempt's number to the address.
  await page.setViewportSize({ width: 390, height: 300 });
  for (const [address, next] of [['', '#other-requests li:last-child h3 a'], [`/${POLICY}/request/${RELEASE}`, '#earlier li:last-child a']]) {
    await page.goto(`${url}#requests${address}`);
    // The list is that of the last visit, and is marked as such, until the node has answered.
    if (address === '') await untilSays(page, '#requests:not([aria-busy]) #other-requests', 'IN_EFFECT');
    await page.evaluate(() => addEventListener('click', () => { window.clickedAt = scrollY; }, { once: true }));
    await page.locator(next).click();
    const position = await page.evaluate(() => window.clickedAt);
    assert.ok(position > 100);
    await until(page, () => scrollY === 0 && document.querySelector('#request-body').checkVisibility());
    await page.goBack();
    await page.locator(next).waitFor();
    await until(page, (wanted) => Math.abs(scrollY - wanted) < 1, position);
  }
  await page.setViewportSize({ width: 1280, height: 900 });

  // The search finds a whole name.
  for (const [text, where, title] of [[' "internal" ', '#request-name', 'Request internal'], ['Remove-Art', '#request-name', 'Amendment remove-art'],
    [`Request ${RELEASE}`, '#request-name', `Request ${RELEASE}`], ['remove', '#find', 'Not found']]) {
    await page.locator('#search-text').fill(text);
    await page.keyboard.press('Enter');
    await untilSays(page, where, title);
  }

  // Addresses that name no request, and one of a policy that is not pinned.
  for (const address of [POLICY, `${POLICY}/request/%zz`]) {
    await page.goto(`${url}#requests/${address}`);
    await page.getByText('There is no page at this address').waitFor();
  }
  for (const [address, problem] of [[`${POLICY}/request/none`, 'no request "none"'], ['bank/none/request/v1', 'no policy']]) {
    await page.goto(`${url}#requests/${address}`);
    await untilSays(page, '#request-problem', problem);
    assert.equal(await page.locator('#request-body').isVisible(), false);
  }
  await page.goto(`${url}#requests/bank/bait/request/bait`);
  await page.locator('#not-pinned').waitFor();

  // A subject that matches her file does not hide one of the same name that differs.
  await page.locator('#files').setInputFiles([file('app.bin', 'good')]);
  await untilSays(page, '#file-results [data-tone="bad"]', 'It differs from app.bin. It matches only mirror/app.bin.');
  await untilSays(page, '#compared', '1 file does not match.');
  await page.getByLabel('Approver').selectOption(fingerprint('ann'));
  assert.equal(await approve.count(), 0);
  await page.locator('#files').setInputFiles([file('app.bin', 'evil')]);
  await approve.waitFor();

  // The node's page was hidden when it loaded, and is drawn when it appears.
  await page.locator('#to-node').click();
  await page.locator('#votes circle').first().waitFor();
  assert.equal(await page.locator('#waiting-proposals:visible, #pending:visible').count(), 0);
  await ask('execute one proposal and open another');
  await untilSays(page, '#waiting-proposals', '1 proposal waits for acme');
  await untilSays(page, '#pending', 'the voting power of bank changes');
  assert.match(await page.locator('#pending li').first().innerText(), /^From epoch \d+, at .* UTC \(in \d+ min\): block-interval changes from 10s to 1s\.$/);
  await inspect(page, 'pending');

  // A browser itself complains of what is refused.
  assert.deepEqual(complaints.filter((text) => !/Authentication failed|status of 401/.test(text)), []);
  assert.deepEqual(elsewhere, []);

  // A node without pins lists nothing, and says how to pin.
  await page.goto(`${bankUrl}#requests`);
  await useToken(page, 'viewer', ['read'], bank);
  await page.locator('#no-pins', { hasText: 'the setting policies' }).waitFor();
  assert.deepEqual(await page.locator('#requests section:visible').evaluateAll((all) => all.map(({ id }) => id)), ['no-policy']);
  await inspect(page, 'unpinned');
  await context.close();
});
