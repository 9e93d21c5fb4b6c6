// The report of many runs: whether its plots show what the CSV file says, and cases that only made-up data has.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { file, folder } from '../support/folder.mjs';
import { bellwether, program } from '../support/program.mjs';
import { launch, open } from './browser.mjs';
import { assertNear, pointsOf, readPlots, valueAt } from './plots.mjs';

const HOSTILE = '</script><!--<img src=x onerror=alert(1)>&amp;';
const INTERVAL = 'timing.heartbeat_interval';
const SCENARIO = `version: 1
name: '${HOSTILE}'
description: '${HOSTILE}'
duration: 12s
nodes: 3
network: {latency: 1ms..40ms}
workload: [{submit: 2/s, from: [n1], start: 2s, stop: 4s}]
faults: [{at: 5s, power_off: leader}]
matrix: {nodes: [3, 8, 5], ${INTERVAL}: [200ms, 500ms]}
`;

let browser, runs, figures;

before(async () => {
  writeFileSync(file('study.yaml'), SCENARIO);
  const words = ['run', 'study.yaml', '--seeds', '1..4', '--csv', 'study.csv', '--report', 'study.html'];
  const { status, stderr } = spawnSync(program, words, { cwd: folder, encoding: 'utf8' });
  assert.equal(status, 0, stderr);
  const [columns, ...rows] = readFileSync(file('study.csv'), 'utf8').trim().split(/\r?\n/).map((row) => row.split(','));
  runs = rows.map((cells) => Object.fromEntries(columns.map((column, index) => [column, cells[index]])));
  const [, data] = /id="study">(.*?)<\/script>/s.exec(readFileSync(file('study.html'), 'utf8'));
  figures = JSON.parse(data).files[0].figures;
  browser = await launch();
});
after(() => browser?.close());

async function visit(name, act, options) {
  const { page, context, errors, requests } = await open(browser, `file://${file(name)}`, options);
  await act(page);
  await context.close();
  assert.deepEqual(errors, []);
  assert.deepEqual(requests.filter((url) => !url.startsWith('blob:')), [`file://${file(name)}`]);
}

/** By the CSV file: [x, mean] for each value of `xKey`, among the runs in which `lineKey` is `line`. */
function meansOf(column, xKey, lineKey, line) {
  const measured = runs.filter((run) => run[`set:${lineKey}`] === line && run[column] !== '');
  const xOf = (run) => parseFloat(run[`set:${xKey}`]);
  return [...new Set(measured.map(xOf))].sort((a, b) => a - b).map((x) => {
    const values = measured.filter((run) => xOf(run) === x).map((run) => Number(run[column]));
    return [x, values.reduce((sum, value) => sum + value) / values.length];
  });
}

const unfold = (page) => page.$$eval('details:has(.plots)', (all) => all.forEach((one) => (one.open = true)));

async function assertPlotsShowMeans(page, xKey, lineKey, lines) {
  await unfold(page);
  const plots = await readPlots(page);
  const single = figures.filter(({ group, title }) => !group && plots.some((plot) => plot.title === title));
  for (const name of ['detection_p50_ms', 'bytes_per_node']) assert.ok(single.some((one) => one.name === name), name);
  for (const { name, title, unit } of single) {
    const plot = plots.find((one) => one.title === title);
    assert.ok(plot.y.title.startsWith(unit ? `mean (${unit})` : 'mean count'), plot.y.title);
    assert.deepEqual(plot.legend, [`${lineKey}:`, ...lines]);
    assert.equal(new Set(plot.series.map(({ dashes }) => dashes)).size, lines.length);
    for (const [index, line] of lines.entries())
      assertNear(pointsOf(plot, plot.series[index]), meansOf(name, xKey, lineKey, line), `${name}, ${line}`);
  }
  return plots;
}

test('the points are the means of the CSV file, against either key, with a line for each value of the other', () =>
  visit('study.html', async (page) => {
    const [byNodes] = await assertPlotsShowMeans(page, 'nodes', INTERVAL, ['200ms', '500ms']);
    assert.equal(byNodes.x.title, 'nodes');
    assert.deepEqual(byNodes.x.ticks.map(([label]) => label), ['3', '4', '5', '6', '7', '8']);
    await page.getByLabel('Plot against').selectOption(INTERVAL);
    const [byInterval] = await assertPlotsShowMeans(page, INTERVAL, 'nodes', ['3', '8', '5']);
    assert.equal(byInterval.x.title, `${INTERVAL} (ms)`);
  }));

test('a study begins with what its variants share', () =>
  visit('study.html', async (page) => {
    const setup = await page.locator('.setup').innerText();
    assert.match(setup, /network\s+latency 1ms\.\.40ms; defaults: loss 1%.*seeds 1\.\.4/s);
  }));

test('a study shows a few plots and figures, and folds the others', () =>
  visit('study.html', async (page) => {
    for (const [selector, most] of [['.plots figure', 7], ['.figures tbody tr', 7]]) {
      const shown = await page.locator(`${selector}:visible`).count();
      assert.ok(shown > 1 && shown <= most && (await page.locator(selector).count()) > shown, `${shown} ${selector}`);
    }
  }));

test('the types of messages share a logarithmic plot, whose variants, lines and scale can be chosen', () =>
  visit('study.html', async (page) => {
    await unfold(page);
    const byType = '.plots figure:has([aria-label="Log scale for messages by type"])';
    for (const line of ['200ms', '500ms']) {
      await page.locator(`${byType} select`).selectOption({ label: line });
      const [plot] = await readPlots(page, `${byType} svg`);
      assert.match(plot.y.title, /log scale/);
      for (const type of ['HEARTBEAT', 'ELECTION', 'COORDINATOR']) {
        const series = plot.series.find(({ name }) => name === type);
        assertNear(pointsOf(plot, series), meansOf(`messages:${type}`, 'nodes', INTERVAL, line), type);
      }
    }

    await page.locator(byType).getByText('Choose lines').click();
    await page.getByRole('checkbox', { name: 'HEARTBEAT' }).uncheck();
    await page.getByLabel('Log scale for messages by type').click();
    const [plot] = await readPlots(page, `${byType} svg`);
    assert.equal(plot.y.title, 'mean count');
    assert.equal(plot.legend[0], 'ELECTION');
    assertNear(pointsOf(plot, plot.series[0]), meansOf('messages:ELECTION', 'nodes', INTERVAL, '500ms'), 'ELECTION');
  }));

async function download(page, format) {
  const started = page.waitForEvent('download');
  await page.locator('.plots button', { hasText: format }).first().click();
  const saved = await started;
  assert.match(saved.suggestedFilename(), new RegExp(`^[\\w-]+\\.${format.toLowerCase()}$`));
  await saved.saveAs(file(`plot.${format.toLowerCase()}`));
  return readFileSync(await saved.path());
}

/** Runs in the browser. */
async function coloursOf(base64) {
  const image = new Image();
  image.src = `data:image/png;base64,${base64}`;
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
  canvas.drawImage(image, 0, 0);
  const pixels = new DataView(canvas.getImageData(0, 0, image.width, image.height).data.buffer);
  const colours = new Set();
  for (let at = 0; at < pixels.byteLength; at += 4) colours.add(pixels.getUint32(at));
  return [...colours];
}

test('a plot is saved as SVG and as PNG, light and complete, also from a dark page', async () => {
  const [WHITE, BLUE] = [0xffffffff, 0x0072b2ff];
  let shown;
  const save = async (page) => {
    [shown] = await readPlots(page);
    assert.doesNotMatch(String(await download(page, 'SVG')), /var\(/);
    const colours = await page.evaluate(coloursOf, (await download(page, 'PNG')).toString('base64'));
    assert.equal(colours[0], WHITE);
    assert.ok(colours.includes(BLUE));
  };
  await visit('study.html', save, { colorScheme: 'dark' });
  await visit('plot.svg', async (page) => assert.deepEqual(await readPlots(page, 'svg'), [shown]));
});

test('a hostile name stays text, and plots are on the first screen', () => {
  const check = async (page) => {
    assert.equal(await page.textContent('h2'), HOSTILE);
    assert.equal(await page.textContent('article > p'), HOSTILE);
    assert.equal(await page.locator('img').count(), 0);
    assert.equal(await page.textContent('header b'), '24 of 24 runs passed');
    const bottoms = await page.$$eval('.plots svg', (all) => all.map((svg) => svg.getBoundingClientRect().bottom));
    assert.ok(bottoms.filter((bottom) => bottom < 768).length >= 3, `${bottoms}`);
  };
  return visit('study.html', check, { viewport: { width: 1366, height: 768 } });
});

/** Visits the page with one figure and a variant for each [settings, mean]. */
function visitMadeUp(means, act) {
  const variants = means.map(([settings, mean]) => ({
    label: HOSTILE,
    set: Object.entries(settings).map(([key, value]) => ({
      key,
      text: String(value),
      number: typeof value === 'number' ? value : undefined,
    })),
    runs: 1,
    passed: 0,
    failure: { rule: 'liveness', text: HOSTILE },
    figures: mean === undefined ? {} : { f: { runs: 1, mean, p10: 0, p50: mean, p90: 2 * mean } },
    times: {},
  }));
  const only = { name: 'f', title: 'f', unit: '', meaning: '' };
  const data = JSON.stringify({ files: [{ file: 'f', name: 'f', description: '', figures: [only], variants }] });
  const script = `<script type="application/json" id="study">${data.replaceAll('<', '\\u003c')}</script>`;
  const page = readFileSync('tools/web/dist/study.html', 'utf8');
  writeFileSync(file('made-up.html'), page.replace('<!--bellwether:data-->', () => script));
  return visit('made-up.html', act);
}

test('zero has a place on a logarithmic axis, and a line has a gap where nothing was measured', () =>
  visitMadeUp([[{ x: 1 }, 300], [{ x: 2 }, 0.5], [{ x: 3 }], [{ x: 4 }, 0]], async (page) => {
    const [plot] = await readPlots(page);
    const [series] = plot.series;
    assert.match(plot.y.title, /log scale/);
    assert.equal(await page.locator('.break').count(), 1);
    assertNear(pointsOf(plot, series), [[1, 300], [2, 0.5], [4, 0]], 'points');
    assert.equal(series.line.replace(/[^A-Z]/g, ''), 'MLM');
    const ends = /,([\d.]+)V([\d.]+)/.exec(series.whiskers).slice(1);
    assertNear(ends.map((end) => valueAt(plot.y, Number(end))), [0, 600], 'whisker');
    assert.deepEqual(await page.locator('.failures p').allTextContents(), Array(4).fill(HOSTILE));
  }));

test('values that are no numbers are categories, and long ones show where they differ', () => {
  const means = ['crash', 'pause'].map((fault, index) => [{ faults: `[{at: 10s, ${fault}: leader, for: 5s}]` }, index]);
  return visitMadeUp(means, async (page) => {
    const [{ x, series }] = await readPlots(page);
    assert.deepEqual(x.ticks.map(([label]) => label), ['…crash…', '…pause…']);
    assertNear(series[0].places.map(([left]) => left), x.ticks.map(([, left]) => left), 'places');
    assert.equal(series[0].line, '');
  });
});

test('of 200 variants, a key that would make too many lines is chosen from a list', () => {
  const means = Array.from({ length: 200 }, (_, n) => [{ a: n % 2, b: (n >> 1) % 4, c: n >> 3 }, n]);
  return visitMadeUp(means, async (page) => {
    await page.locator('.choices select').last().selectOption({ label: '10' });
    const [plot] = await readPlots(page);
    assert.deepEqual(plot.legend, ['b:', '0', '1', '2', '3']);
    assertNear(pointsOf(plot, plot.series[3]), [[0, 86], [1, 87]], 'b=3 c=10');
    assert.equal(await page.locator('.figures tbody tr').count(), 200);
  });
});

test('a study does not lead with two figures that are nearly equal', () => {
  bellwether('run', 'scenarios/studies/phi-threshold.yaml', '--seeds', '1..3', '--report', file('phi.html'));
  return visit('phi.html', async (page) => {
    const text = await page.innerText('main');
    assert.match(text, /^false suspicions$/m);
    assert.doesNotMatch(text, /suspicions taken back/);
  });
});
