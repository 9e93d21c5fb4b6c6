// A report of more records than a page takes shows nothing false about its last part.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { launch, open, showDetails } from './browser.mjs';

const LONG_CITY = `version: 1
name: long-city
duration: 150s
nodes: 5
workload:
  - lights: {intersections: 1, approaches: 4, green: 5s, yellow: 2s, all_red: 1s}
  - {submit: 500/s, start: 2s, stop: 130s}
`;

test('the lamps go on, and the diagram, the logs and φ mark the gap', async (t) => {
  writeFileSync(file('long.yaml'), LONG_CITY);
  assert.match(bellwether('run', file('long.yaml'), '--report', file('long.html')).stderr, /shortened/);
  const browser = await launch();
  t.after(() => browser.close());
  const { page, errors } = await open(browser, 'about:blank', { viewport: { width: 1200, height: 768 } });
  page.setDefaultTimeout(600_000);
  await page.goto(`file://${file('long.html')}`);
  await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
  await showDetails(page);
  const [kept, made] = await page.evaluate(() => {
    const trace = window.__viewer.state.trace.value;
    return [trace.count('light'), trace.end.counts.light];
  });
  assert.equal(kept, made);
  const mapAt = async (seconds) => {
    await page.getByLabel('Time of the map').fill(String(seconds));
    return page.innerHTML('.city .map');
  };
  for (const viewport of [{ width: 1200, height: 768 }, { width: 390, height: 844 }]) {
    await page.setViewportSize(viewport);
    assert.notEqual(await mapAt(132), await mapAt(140));
    assert.equal(await page.evaluate(() => window.__viewer.drawn.gaps), 1);
    assert.match(await page.innerText('.figures'), /records\s+[\d,]+ of [\d,]+/);
    await page.click('#tab-logs');
    assert.match(await page.innerText('.logs'), /no logs after \d+\.\d+ s/i);
  }
  const drawn = await page.evaluate(() => [20e9, 140e9].map((at) => window.__viewer.phiAt(0, 1, at)));
  assert.deepEqual(drawn.map((phi) => phi === null), [false, true]);
  assert.deepEqual(errors, []);
});
