// Debian's chromium, driven by playwright-core, as all tests of the pages use it; nothing is downloaded.
import { execSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { readFileSync } from 'node:fs';

const require = createRequire(new URL('../../tools/web/package.json', import.meta.url));
const { chromium } = require('playwright-core');
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

const flags =
  '--no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking ' +
  '--disable-component-update --disable-sync';

const executablePath = execSync('command -v chromium', { encoding: 'utf8' }).trim();

export const launch = () => chromium.launch({ executablePath, args: flags.split(' ') });

/** A page that keeps what went wrong in it, and every request that was no file of its own. */
export async function open(browser, url, options = {}) {
  const context = await browser.newContext({ viewport: { width: 1400, height: 900 }, ...options });
  const page = await context.newPage();
  const errors = [];
  const requests = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(url);
  return { page, context, errors, requests };
}

/** Of a report, which may have opened without them. */
export async function showDetails(page) {
  await page.evaluate(async () => {
    window.__viewer.state.detailed.value = true;
    for (let frame = 0; frame < 4; ++frame) await new Promise(requestAnimationFrame);
  });
}

/** What axe-core finds wrong with the page as it is now, in words. */
export async function faultsOfAccess(page) {
  await page.evaluate(axe);
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  return violations.map((v) => `${v.id}: ${v.help} (${v.nodes.map((n) => n.target.join(' ')).join(', ')})`);
}

/** A module of tools/web/src that needs no browser. */
export function importSource(path) {
  const options = { entryPoints: [`tools/web/src/${path}`], bundle: true, format: 'esm', write: false };
  const [{ text }] = require('esbuild').buildSync(options).outputFiles;
  return import(`data:text/javascript,${encodeURIComponent(text)}`);
}
