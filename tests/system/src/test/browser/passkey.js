'use strict';
// An invited approver votes with a passkey, behind nginx: node passkey.js URL CHROMIUM PROFILE DIRECTORY
// The URL is the invitation link. The script and its test exchange files in the directory: ann.keys, the release, its receipt, and
// the link of the node's notification.
// apps/approvals/docs/requests.png is the picture approve-1280-light.png beside the top of approved-390-dark.png, with 255 colours.
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { addAuthenticator, ask, inspect, open, openApplication, until, untilSays, run } = require('./browser.js');

const [invitation, executable, profile, directory] = process.argv.slice(2);
const { origin, hostname, port, hash } = new URL(invitation);
// Browsers offer no passkeys on a page whose certificate they do not accept.
const FLAGS = [`--host-resolver-rules=MAP ${hostname} 127.0.0.1`, '--no-proxy-server', '--ignore-certificate-errors'];

/** Presses Tab until the element with this text has the focus, and then Enter. */
async function press(page, text) {
  await page.getByText(text, { exact: true }).locator('visible=true').waitFor();
  for (let tabs = 0; await page.evaluate(() => document.activeElement.textContent) !== text; tabs++) {
    assert.ok(tabs < 40, `the keyboard does not reach ${text}`);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press('Enter');
}

async function createPasskey(page) {
  // A fresh document offers a new passkey. A change of the fragment alone would not load one.
  await page.goto('about:blank');
  await page.goto(`${origin}/#passkey`);
  await untilSays(page, '#person', 'acme/ann');
  await press(page, 'Create a passkey');
  await page.locator('#passkey-line').waitFor();
  return page.locator('#passkey-line').textContent();
}

async function logIn() {
  const { context, page } = await open(executable, profile, origin, FLAGS);
  const addresses = [];
  page.on('request', (request) => addresses.push(request.url().split('#')[0]));
  // Looking at the link, as a preview does, does not use it up.
  await page.goto(invitation);
  await until(page, () => document.body.dataset.link === 'token');
  await page.reload();
  await until(page, () => document.body.dataset.link === 'token');
  await inspect(page, 'invitation');
  await press(page, 'Log in');
  await untilSays(page, '#person', 'acme/ann');
  assert.equal(page.url(), `${origin}/#requests`);
  assert.ok(addresses.every((address) => !address.includes(hash.split('=')[1])));
  const [{ name, httpOnly, secure, sameSite }] = await context.cookies();
  assert.deepEqual([name, httpOnly, secure, sameSite], [`__Host-quorate-${port}`, true, true, 'Strict']);
  assert.deepEqual(await page.evaluate(() => [document.cookie, localStorage.length, sessionStorage.length]), ['', 0, 0]);
  await page.goto(invitation);
  await untilSays(page, '#replaces', 'You are logged in as acme/ann');
  await press(page, 'Log in');
  await untilSays(page, '#invitation-error', 'the invitation is used');
  await context.close();
}

run(async () => {
  await logIn();

  // The session has outlived the browser.
  const { context, page, complaints, elsewhere } = await open(executable, profile, origin, FLAGS);
  const { devtools, authenticatorId } = await addAuthenticator(page);
  const takePasskey = async () => {
    const { credentials: [credential] } = await devtools.send('WebAuthn.getCredentials', { authenticatorId });
    await devtools.send('WebAuthn.clearCredentials', { authenticatorId });
    return credential;
  };
  await page.goto(origin);
  await until(page, () => location.hash === '#requests');

  // The policy lists two passkeys of hers, of which she uses the second, and a third is not listed.
  const spare = await createPasskey(page);
  await takePasskey();
  const listed = await createPasskey(page);
  const fingerprint = await page.locator('#passkey-fingerprint').textContent();
  const credential = await takePasskey();
  await createPasskey(page);
  await untilSays(page, '#passkey', `A passkey trusts whoever runs ${hostname}.`);
  await inspect(page, 'passkey');
  fs.writeFileSync(path.join(directory, 'ann.keys'), `${spare}\n${listed}\n`);
  await ask('open a request');
  const notified = fs.readFileSync(path.join(directory, 'link.txt'), 'utf8');

  // What waits only for her colleague is not in her inbox.
  await openApplication(page, '#to-requests');
  await untilSays(page, '#waiting-title', 'Waiting for you');
  await untilSays(page, '#waiting-requests', 'payments-2.4.0');
  await untilSays(page, '#other-requests', 'audit-plan');
  assert.equal(await page.locator('#waiting-requests li').count(), 1);
  await inspect(page, 'inbox');
  assert.deepEqual(elsewhere, []);

  // Another site, or another port of this one, can neither use her session nor frame the page. A link from there opens the request.
  for (const site of [`https://${hostname}:1444/`, 'https://chat.example.com/']) {
    await page.route(site, (route) => route.fulfill({ contentType: 'text/html', body: `<a href="${notified}">Open</a><iframe src="${notified}"></iframe>` }));
    await page.goto(site);
    assert.equal(await page.frameLocator('iframe').locator('#request').count(), 0);
    const outcome = await page.evaluate(async (node) => {
      await fetch(`${node}/logout`, { method: 'POST', mode: 'no-cors', credentials: 'include' }).catch(() => {});
      const socket = new WebSocket(node.replace('https', 'wss'), ['quorate']);
      return new Promise((resolve) => { socket.onopen = socket.onerror = ({ type }) => resolve(type); });
    }, origin);
    assert.equal(outcome, 'error');
  }
  await page.getByRole('link').click();
  await untilSays(page, '#request-status', 'WAITING');
  complaints.length = 0;
  assert.equal(await page.locator('#voter option').count(), 2);
  await untilSays(page, '#voter', `acme/ann (passkey ${fingerprint})`);
  await page.locator('#files').setInputFiles(path.join(directory, 'payments-2.4.0.tar.gz'));
  await until(page, () => document.querySelector('#file-results progress')?.position > 0);
  assert.equal(await page.evaluate(() => document.querySelector('#file-results progress') !== null
    && !document.querySelector('[value="APPROVE"]').hidden), false, 'Approve is offered during the comparison');
  await page.locator('#compared', { hasText: '1 of 1' }).waitFor({ timeout: 600_000 });
  await page.getByLabel('Comment').fill('Staging has run it for a week.');
  await page.keyboard.press('Enter');
  await inspect(page, 'approve');

  await press(page, 'Approve');
  await untilSays(page, '#signing-error', 'the policy does not list this passkey for you');
  await takePasskey();
  await devtools.send('WebAuthn.addCredential', { authenticatorId, credential });
  await devtools.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified: false });
  await press(page, 'Approve');
  await untilSays(page, '#signing-error', 'The approval was not signed: it was cancelled');
  await devtools.send('WebAuthn.setUserVerified', { authenticatorId, isUserVerified: true });
  await press(page, 'Approve');
  await untilSays(page, '#sent', 'The approval of acme/ann is recorded');
  await untilSays(page, '#request-status', 'APPROVED');
  await untilSays(page, '#ballots', `Signed with a passkey that relies on ${hostname}.`);
  await inspect(page, 'approved');

  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download the receipt')]);
  await download.saveAs(path.join(directory, download.suggestedFilename()));
  await ask('verify the receipt');

  await press(page, 'Withdraw');
  await untilSays(page, '#request-status', 'WAITING');

  // On the amendment that adds her passkeys to another policy, the page chooses her SSH key, which counts already.
  await ask('add her passkeys to a policy');
  await page.goto(`${origin}/#requests/bank/keys/amendment/passkeys`);
  await untilSays(page, '#request-name', 'Amendment passkeys');
  assert.doesNotMatch(await page.locator('#voter option:checked').textContent(), /passkey/);
  await page.locator('#voter').selectOption(fingerprint);
  await untilSays(page, '#voter-note', 'does not count under the current version');
  await page.getByRole('button', { name: 'Approve' }).click();
  await untilSays(page, '#voter-note', 'Your approval counts only under the next version. Approve also');
  await inspect(page, 'new-key');
  assert.deepEqual(complaints, []);

  await press(page, 'Log out');
  await page.locator('#token').waitFor();
  assert.deepEqual(await context.cookies(), []);
  assert.equal(await page.locator('#request-body').isVisible(), false);
  await inspect(page, 'logged-out');
  await context.close();
});
