'use strict';
// What the tests of the dashboard share: a browser, a page that is watched, and a word with the test that runs this.
const assert = require('node:assert/strict');
const path = require('node:path');
const readline = require('node:readline');
const { chromium } = require('playwright-core');

const PATIENCE = 90_000;
const answers = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();

/** Asks the test for something, and returns when it was done. */
async function ask(what) {
  console.log(`please ${what}`);
  const answer = await answers.next();
  assert.equal(answer.value, 'done', `the test ended before it was to ${what}`);
}

/** Opens a browser with a profile of its own, and a page of which all complaints and requests are kept. */
async function open(executablePath, profile, url, flags = [], options = {}) {
  const context = await chromium.launchPersistentContext(profile, {
    executablePath,
    chromiumSandbox: false,
    ignoreHTTPSErrors: true, // the tests' own certificate authority
    args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
      '--disable-component-update', '--disable-sync', ...flags],
    viewport: { width: 1280, height: 900 },
    colorScheme: 'light',
    ...options,
  });
  context.setDefaultTimeout(PATIENCE);
  const page = context.pages()[0] ?? await context.newPage();
  const complaints = [];
  const elsewhere = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(String(error)));
  const origin = new URL(url).host;
  page.on('request', (request) => {
    if (new URL(request.url()).host !== origin) elsewhere.push(request.url());
  });
  page.on('websocket', (socket) => {
    if (new URL(socket.url()).host !== origin) elsewhere.push(socket.url());
  });
  return { context, page, complaints, elsewhere };
}

/** Gives a page a device that keeps passkeys, and that its owner always unlocks. */
async function addAuthenticator(page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('WebAuthn.enable');
  const { authenticatorId } = await devtools.send('WebAuthn.addVirtualAuthenticator', {
    options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
  });
  return { devtools, authenticatorId };
}

/** Waits until a function of the page's is true of it. */
function until(page, condition, argument) {
  return page.waitForFunction(condition, argument, { timeout: PATIENCE, polling: 100 });
}

/** Waits until an element says something that contains a text. */
function untilSays(page, selector, text) {
  return until(page, ([where, what]) => document.querySelector(where)?.textContent.includes(what), [selector, text]);
}

/** Waits until the focus is on an element that a selector names, and that has this text if one is given. */
function untilFocused(page, selector, text) {
  return until(page, ([where, what]) => document.activeElement.matches(where)
    && (what ?? document.activeElement.textContent) === document.activeElement.textContent, [selector, text]);
}

/** The result of a method at a node that needs no token. */
async function call(url, method, params) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
  const { result, error } = await (await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body })).json();
  assert.equal(error, undefined);
  return result;
}

/** Searches for a text, and waits until the page or the part that a selector names is shown and says something. */
async function search(page, text, selector, expected) {
  await page.getByRole('searchbox').fill(text);
  await page.getByRole('searchbox').press('Enter');
  await untilSays(page, `${selector}:not([hidden], [hidden] *)`, expected);
}

/** Follows a link of the menu of applications. */
async function openApplication(page, link) {
  await page.locator('#applications summary').click();
  await page.locator(link).click();
}

/** Checks that the page fits a phone and a desktop, and has enough contrast in dark and in light mode. */
async function assertReadable(page) {
  for (const [width, height] of [[390, 844], [1280, 900]]) {
    await page.setViewportSize({ width, height });
    await until(page, (most) => document.documentElement.scrollWidth <= most
      && Array.from(document.querySelectorAll('main *')).every((one) => one.getBoundingClientRect().right <= most + 0.5), width);
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme });
      const { ground, worst } = await page.evaluate(readability);
      assert.ok(colorScheme === 'dark' ? ground < 0.02 : ground > 0.8, `the ground is ${ground} when ${colorScheme}`);
      // WCAG 2, 1.4.3.
      assert.ok(worst.contrast >= 4.5, `${worst.text} has a contrast of ${worst.contrast} when ${colorScheme}`);
    }
  }
}

/** Checks that the page is readable. With the variable SCREENSHOTS, it also saves pictures in that directory. */
async function inspect(page, name) {
  await assertReadable(page);
  if (process.env.SCREENSHOTS === undefined) return;
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 500 });
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}-${width}-${colorScheme}.png`), fullPage: true });
    }
  }
}

/** How bright the ground is, and the text that stands out least from what is behind it, by WCAG 2. */
function readability() {
  const channels = (colour) => colour.match(/[\d.]+/g).map(Number);
  const luminance = ([red, green, blue]) => {
    const [r, g, b] = [red, green, blue].map((each) => {
      const share = each / 255;
      return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const behind = (element) => {
    for (let one = element; one !== null; one = one.parentElement) {
      const colour = channels(getComputedStyle(one).backgroundColor);
      if (colour.length === 3 || colour[3] > 0) return luminance(colour);
    }
    return 1;
  };
  const worst = { contrast: Infinity, text: '' };
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const element = texts.currentNode.parentElement;
    const text = texts.currentNode.textContent.trim();
    if (text === '' || !element.checkVisibility()) continue;
    const style = getComputedStyle(element);
    const own = luminance(channels(element instanceof SVGElement ? style.fill : style.color));
    const ground = behind(element);
    const contrast = (Math.max(own, ground) + 0.05) / (Math.min(own, ground) + 0.05);
    if (contrast < worst.contrast) Object.assign(worst, { contrast, text });
  }
  return { ground: luminance(channels(getComputedStyle(document.body).backgroundColor)), worst };
}

function run(test) {
  test().then(() => process.exit(0), (failure) => {
    console.error(failure);
    process.exit(1);
  });
}

module.exports = { addAuthenticator, ask, assertReadable, call, inspect, open, openApplication, search, until, untilFocused, untilSays, run };
