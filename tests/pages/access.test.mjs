// Whether people with other needs can use the report: axe-core's rules in several states of the page.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { faultsOfAccess, open } from './browser.mjs';
import { browser, visit } from './reports.mjs';

const STATES = {
  open: async () => {},
  'with the keys': (page) => page.keyboard.press('?'),
  'with a record, a pin and a problem': async (page) => {
    for (const key of ['d', 'p', 'd']) await page.keyboard.press(key);
    await page.fill('#search', 'kind:delivr');
    await page.keyboard.press('Enter');
  },
  'with φ and the menu': async (page) => {
    await page.click('#tab-phi');
    await page.click('.toolbar summary');
  },
};

for (const [name, colorScheme, states] of [
  ['crash.html', 'light', ['open', 'with the keys', 'with a record, a pin and a problem']],
  ['split.html', 'dark', ['open', 'with a record, a pin and a problem', 'with φ and the menu']],
  ['split.html', 'light', ['open']],
  ['both.html', 'dark', ['open', 'with the keys']],
])
  for (const state of states)
    test(`accessible: ${name}, ${colorScheme}, ${state}`, () =>
      visit(
        name,
        async (page) => {
          await STATES[state](page);
          assert.deepEqual(await faultsOfAccess(page), []);
        },
        { colorScheme },
      ));

test('accessible and without sideways scrolling when magnified to 200 %, and in forced colours', () =>
  visit(
    'split.html',
    async (page) => {
      const root = 'document.documentElement';
      const beyond = await page.evaluate(`${root}.scrollWidth - ${root}.clientWidth`);
      assert.equal(beyond, 0);
      assert.deepEqual(await faultsOfAccess(page), []);
    },
    { viewport: { width: 700, height: 450 }, forcedColors: 'active', reducedMotion: 'reduce' },
  ));

for (const [name, scenario] of [
  ['seeds', ''],
  ['matrix', 'matrix: {nodes: [3, 5], network.loss: [0%, 100%]}\nexpect: {leader_within: 5s}\n'],
])
  test(`the statistics of many runs are accessible, light and dark, wide and narrow: ${name}`, async () => {
    const common = 'version: 1\nduration: 15s\nnodes: 3\nfaults: [{at: 5s, crash: n3}]\n';
    writeFileSync(file(`${name}.yaml`), common + scenario);
    bellwether('run', file(`${name}.yaml`), '--seeds', '1..5', '--report', file(`${name}.html`));
    for (const [colorScheme, width] of Object.entries({ light: 400, dark: 1400 })) {
      const options = { colorScheme, viewport: { width, height: 900 } };
      const { page, context, errors, requests } = await open(browser, `file://${file(`${name}.html`)}`, options);
      for (const part of ['article > .plots', '.failures'])
        assert.equal(await page.locator(part).count(), scenario ? 1 : 0);
      assert.equal(await page.locator('.failover svg.plot').count(), 1);
      assert.equal(await page.locator('.failover td').first().textContent(), '5'); // one failover in each run
      assert.deepEqual([await faultsOfAccess(page), errors, requests.length], [[], [], 1]);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
      await context.close();
    }
  });
