// Clients in the diagram: where they wait, where they move, when none is served; and the regions of the nodes.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { launch, open, showDetails } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */

const LAPTOP = { viewport: { width: 1200, height: 768 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const SECOND = 1e9;
const FIRST_WAIT = 'Client c4 waits 5.016 s at n4, then moves to n1.';
let browser;

before(async () => (browser = await launch()));
after(() => browser.close());

/** The page that `view` makes of the trace of a scenario file. @type {(scenario: string) => string} */
function pageOf(scenario) {
  const [trace, out] = [file('run.jsonl'), file('run.html')];
  bellwether('run', scenario, '--trace', trace);
  assert.equal(bellwether('view', trace, '-o', out).status, 0);
  return out;
}

/** The report of a run. @type {(keys: string) => string} */
function reportOf(keys) {
  const [scenario, out] = [file('own.yaml'), file('own.html')];
  writeFileSync(scenario, `version: 1\n${keys}`);
  assert.equal(bellwether('run', scenario, '--report', out).status, 0);
  return out;
}

/** @type {(path: string, options: object, act: (page: Page) => Promise<void>) => Promise<void>} */
async function look(path, options, act) {
  const { page, context, errors } = await open(browser, `file://${resolve(path)}`, options);
  await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
  await act(page);
  assert.deepEqual(errors, []);
  await context.close();
}

/** What is drawn, with the texts and rectangles of its SVG. @type {(page: Page) => Promise<any>} */
const picture = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 3; ++frame) await new Promise(requestAnimationFrame);
    const { layout, waits, drawn, arrows, mode, exportSvg } = window.__viewer;
    const svg = new DOMParser().parseFromString(exportSvg(), 'image/svg+xml');
    const placed = (element) => ({
      ...Object.fromEntries(['x', 'y', 'width'].map((name) => [name, Number(element.getAttribute(name))])),
      text: element.textContent,
      translucent: element.hasAttribute('opacity') || element.hasAttribute('fill-opacity'),
    });
    const [texts, rects] = ['text', 'rect'].map((tag) => [...svg.querySelectorAll(tag)].map(placed));
    return { layout, waits, drawn, arrows, mode, texts, rects };
  });

/** @type {(page: Page, from: number, to: number) => Promise<any>} */
async function zoom(page, from, to) {
  await page.evaluate((view) => (window.__viewer.state.view.value = view), { from: from * SECOND, to: to * SECOND });
  return picture(page);
}

/** @type {(layout: any, y: number) => string} */
const nodeAt = (layout, y) => layout.stacked.findLast((row) => layout.top + row.y <= y).title;

/** @type {(page: Page, screen: object) => Promise<void>} */
async function seeFirstWait(page, screen) {
  const { layout, waits, texts } = await picture(page);
  const bar = waits.find(({ arrows }) => arrows.length > 0);
  assert.ok(bar, 'a client moves');
  const seconds = ((bar.end - bar.x) / (layout.right - layout.left)) * 45;
  assert.ok(Math.abs(seconds - 5.016) < 0.01, `${seconds} s`);
  assert.deepEqual([nodeAt(layout, bar.y), nodeAt(layout, bar.arrows[0][3])], ['n4', 'n1']);
  const label = texts.filter(({ y }) => y >= bar.y && y <= bar.y + bar.height + 2).map(({ text }) => text);
  assert.match(label.join(' '), /waits 5\.0 s.* to n1/);
  const canvas = page.locator('.diagram canvas[role=application]');
  assert.ok((await canvas.boundingBox()).y + bar.y + bar.height < screen.viewport.height, 'on the first screen');
  const position = { x: (bar.x + bar.end) / 2, y: bar.y + bar.height / 2 };
  await (screen.hasTouch ? canvas.tap({ position }) : canvas.hover({ position }));
  assert.equal(await page.locator('.tip').innerText(), FIRST_WAIT);
  if (!screen.hasTouch) await canvas.click({ position });
  const chosen = await page.evaluate(({ state } = window.__viewer) => state.trace.value.fields(state.selected.value));
  assert.deepEqual([chosen.kind, chosen.request], ['request', 'c4:2']);
  assert.equal(await page.locator('.tip').innerText(), FIRST_WAIT);
}

for (const [name, screen] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`on a ${name}, a report shows a client that waits and moves on`, () =>
    look(pageOf('scenarios/first-steps.yaml'), screen, (page) => seeFirstWait(page, screen)));

  test(`on a ${name}, the playground opens on a client that waits and moves on`, () =>
    look('scenarios/playground.html', screen, (page) => seeFirstWait(page, screen)));

  test(`on a ${name}, stalls that touch are two bars, each as long as its label says`, () =>
    look(pageOf('scenarios/first-steps.yaml'), screen, async (page) => {
      let labelled = 0;
      for (const [from, to] of [[0, 45], [10, 30], [16, 24]]) {
        const { layout, rects, texts } = await zoom(page, from, to);
        const top = 26 + layout.stallRow * 17;
        const inRow = ({ x, y }) => x >= layout.left && y > top && y < top + 17;
        const bars = rects.filter((rect) => inRow(rect) && rect.translucent).sort((a, b) => a.x - b.x);
        assert.equal(bars.length, 2);
        assert.ok(bars[1].x - bars[0].x - bars[0].width >= 1.5, 'a gap between them');
        for (const { x, text } of texts.filter(inRow)) {
          const { width } = bars.findLast((bar) => bar.x <= x);
          const said = (Number(/[\d.]+/.exec(text)) / (to - from)) * (layout.right - layout.left);
          assert.ok(Math.abs(width - said) <= 3, `"${text}" is ${said} px, its bar ${width}`);
          ++labelled;
        }
      }
      assert.ok(labelled >= 3);
    }));
}

test('the plot of the waits has the whole wait of a client that has moved', () =>
  look(pageOf('scenarios/first-steps.yaml'), LAPTOP, async (page) => {
    await showDetails(page);
    await page.click('#tab-waits');
    const level = async (text) => Number(await page.getAttribute(`.latency text:text-is("${text}")`, 'y'));
    const [tenth, second] = [await level('100 ms'), await level('1 s')];
    const path = await page.getAttribute('.latency path.asked', 'd', { timeout: 5000 });
    const highest = Math.min(...[...path.matchAll(/M\d+ (\d+)/g)].map((mark) => Number(mark[1])));
    const seconds = 10 ** ((second - highest) / (tenth - second));
    assert.ok(Math.abs(seconds - 5.05) < 0.3, `${seconds} s`);
  }));

const CUT_OFF = 'duration: 40s\nnodes: 5\nfaults: [{at: 10s, isolate: n1, for: 10s}]\n';

test('many clients at a node share one bar and one arrow', () =>
  look(reportOf(`${CUT_OFF}workload: [{submit: 100/s, from: n1, clients: 100, start: 3s}]`), LAPTOP, async (page) => {
    const { drawn, waits, texts } = await picture(page);
    assert.deepEqual([drawn.waits, drawn.moves], [1, 1]);
    assert.match(waits[0].wait.text, /^100 clients wait at n1 between .*: 100 move to n2\.$/);
    assert.ok(texts.some(({ text }) => text.startsWith('100 clients wait')));
  }));

test('a run without clients and regions has no word of them', () =>
  look(reportOf(`${CUT_OFF}workload: [{submit: 5/s, clients: 0}]`), LAPTOP, async (page) => {
    const { layout, texts } = await picture(page);
    assert.deepEqual(layout.rows.map(({ title }) => title), ['n1', 'n2', 'n3', 'n4', 'n5']);
    assert.deepEqual(texts.filter(({ text }) => /client|region/.test(text)), []);
  }));

const REGIONS = 'duration: 30s\nnodes: 5\nnetwork: {regions: {west: [n4, n1], east: [n2, n5]}}\n';

for (const [name, screen] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
  test(`on a ${name}, the lanes of a region are together below its name, also in the SVG`, () =>
    look(reportOf(`${REGIONS}workload: [{submit: 40/s}]`), screen, async (page) => {
      const order = ['west', 'n1', 'n4', 'east', 'n2', 'n5', 'no region', 'n3'];
      const { texts, layout } = await picture(page);
      const titles = texts.filter(({ x, text }) => x < layout.left && order.includes(text));
      assert.deepEqual(titles.sort((a, b) => a.y - b.y).map(({ text }) => text), order);
      await showDetails(page);
      const near = await zoom(page, 10, 10.1);
      const ends = near.arrows.flatMap((_, i) => (i % 5 === 0 ? [[near.arrows[i + 1], near.arrows[i + 3]]] : []));
      const longest = Math.max(...ends.map(([y1, y2]) => Math.abs(y2 - y1)));
      const [first, last] = [near.layout.lanes[0], near.layout.lanes[4]];
      assert.ok(longest > 0 && longest < last.y - first.y, 'an arrow leaves a band on the side of its receiver');
    }));
