'use strict';
// Does what apps/approvals/docs/first-approval.md has Cleo and Dan do in the browser: node tutorial.js CHROMIUM ARGUMENT...
// The arguments are those that the tutorial gives to Chromium. The script prints the public keys that the reader would paste.
const { addAuthenticator, ask, inspect, open, untilSays, run } = require('./browser.js');

const [executable, profile, trust, ...invitations] = process.argv.slice(2);
// Playwright's own handler only closes the browser.
process.on('SIGTERM', () => process.exit(1));

run(async () => {
  // The tutorial's option alone must make the browser accept the certificates.
  const { context, page } = await open(executable, profile.split('=')[1], invitations[0], [trust], { ignoreHTTPSErrors: false });
  const press = (role, name) => page.getByRole(role, { name, exact: true }).click();
  await addAuthenticator(page);
  for (const invitation of invitations) {
    await page.goto(invitation);
    await press('button', 'Log in');
    await page.locator('#no-policy').waitFor();
    if (invitation === invitations[0]) await inspect(page, 'first-screen');
    await press('link', 'Set up a passkey');
    await press('button', 'Create a passkey');
    await page.locator('#passkey-line').waitFor();
    console.log(await page.locator('#passkey-line').textContent());
  }

  await ask('open a request');
  for (const invitation of invitations) {
    await page.goto(new URL(invitation).origin);
    await untilSays(page, '#waiting-requests', 'release-1');
    if (invitation === invitations[0]) await inspect(page, 'first-request');
    await page.locator('#waiting-requests h3 a').click();
    await untilSays(page, '#request-status', 'WAITING');
    await page.locator('#files').setInputFiles('app.bin');
    await untilSays(page, '#compared', '1 of 1');
    await press('button', 'Approve');
    await untilSays(page, '#sent', 'is recorded');
  }
  await context.close();
});
