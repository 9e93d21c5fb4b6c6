// What the playground and a report show at first on a laptop, and what they offer on demand.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { faultsOfAccess, open } from './browser.mjs';
import { browser, visit } from './reports.mjs';

const LAPTOP = { viewport: { width: 1366, height: 768 } };
const PLAYGROUND = `file://${resolve('scenarios/playground.html')}`;

/** @typedef {import('playwright-core').Page} Page */

/** @type {(hash: string, act: (page: Page) => Promise<void>) => Promise<void>} */
async function play(hash, act) {
  const { page, context, errors } = await open(browser, PLAYGROUND + hash, LAPTOP);
  if (hash !== '') await page.click('button:text-is("Run this scenario")');
  await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
  await act(page);
  assert.deepEqual(errors, []);
  await context.close();
}

/** @type {(page: Page) => Promise<string[]>} */
async function legend(page) {
  const svg = await page.evaluate(() => window.__viewer.exportSvg());
  return ['follower', 'crash', 'election', 'commit', 'heartbeat'].filter((text) => svg.includes(`>${text}<`));
}

/** @type {(page: Page, selector: string) => Promise<DOMRect[]>} */
const boxes = (page, selector) =>
  page.$$eval(selector, (all) => all.map((one) => one.getBoundingClientRect().toJSON()));

test('the playground opens with roles and faults in a large diagram, and has the rest on demand', () =>
  play('', async (page) => {
    const [{ width, height }] = await boxes(page, '.picture');
    assert.ok(width * height > 0.4 * 1366 * 768, `${width} × ${height}`);
    assert.ok((await boxes(page, ':is(button, summary, input, select):not(.verdict *):visible')).length <= 10);
    assert.deepEqual(await legend(page), ['follower', 'crash']);
    assert.deepEqual(await page.evaluate(() => window.__viewer.arrows), []);
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.click('button:text-is("Add a fault")');
    await page.waitForSelector('button:text-is("Crash")');
    await page.keyboard.press('/');
    await page.waitForSelector('#search:focus');
    assert.deepEqual(await legend(page), ['follower', 'crash', 'election', 'commit']);
    await page.click('#tab-phi');
    await page.waitForSelector('.strip canvas');
    assert.deepEqual((await boxes(page, '.strip')).map(({ bottom }) => bottom <= 768), [true, true, true, true]);
  }));

test('a link to a view has the details, unless it was made without them', async () => {
  const scenario = encodeURIComponent('{version: 1, nodes: 2, duration: 3s}');
  let link = '';
  await play(`#scenario=${scenario}&tab=phi`, async (page) => {
    await page.waitForSelector('.strip');
    await page.click('button:text-is("Details")');
    await page.waitForURL(/show=roles/);
    link = new URL(page.url()).hash;
  });
  await play(link, async (page) => assert.equal(await page.locator('.toolbar').count(), 0));
});

test('the report of a run that passed opens on the whole run, with roles and faults', () =>
  visit('crash.html', async (page) => {
    assert.deepEqual(await page.evaluate(() => window.__viewer.state.view.value), { from: 0, to: 60e9 });
    assert.deepEqual(await legend(page), ['follower', 'crash']);
  }, LAPTOP, 'as it opens'));

test('a step of a tour has few controls, and a lost message ends at the lane of its receiver', () =>
  play('', async (page) => {
    await page.getByText('Tours').click();
    for (const name of ['How a quorum fences a bully', 'Next']) {
      await page.getByRole('button', { name }).click();
      await page.waitForSelector('.status[data-busy=false]');
    }
    await page.waitForSelector('.logs .entries .stored');
    assert.ok((await boxes(page, ':is(button, summary, input, select):not(.verdict *, .entry):visible')).length <= 9);
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.waitForTimeout(100);
    const lost = await page.evaluate(() => {
      const { arrows, layout, state } = window.__viewer;
      const all = state.trace.value;
      const laneAt = (y) => layout.lanes.findLastIndex((lane) => layout.top + lane.y <= y);
      const ends = arrows.flatMap((place, i) => (i % 5 === 4 ? [{ place, y: arrows[i - 1] }] : []));
      const drops = ends.filter(({ place }) => all.kindOf(place) === 'drop');
      return drops.map(({ place, y }) => [all.node[place], laneAt(y)]);
    });
    assert.ok(lost.length > 5);
    assert.deepEqual(lost.filter(([receiver, lane]) => receiver !== lane), []);
  }));

test('no label of a crowded map covers another label, a sign or a lamp', () => {
  const dispatch = '{cars: 20, ambulances: 8, hospitals: 1, beds: 20, crash_every: 1s, start: 2s}';
  const workload = `[{dispatch: ${dispatch}}, {lights: {intersections: 9}}]`;
  writeFileSync(file('crowd.yaml'), `{version: 1, nodes: 3, duration: 30s, workload: ${workload}}`);
  bellwether('run', file('crowd.yaml'), '--report', file('crowd.html'));
  /** @type {(a: DOMRect, b: DOMRect) => boolean} */
  const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  return visit('crowd.html', async (page) => {
    for (const second of ['10', '16', '20', '28']) {
      await page.fill('.city input', second);
      const labels = await boxes(page, '.map .name');
      const all = [...labels, ...(await boxes(page, '.thing path, .lamp circle'))];
      const named = await page.locator('.thing:not(:has(.parked))').count();
      assert.ok(named >= 9 && labels.length >= 0.8 * named, `${labels.length} of ${named} labels at ${second} s`);
      assert.deepEqual(labels.filter((label) => all.some((other) => overlap(label, other))), []);
    }
  });
});
