// Pages of traces that come from elsewhere: one that breaks off, and one whose scenario is run again.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { file } from '../support/folder.mjs';
import { succeed } from '../support/program.mjs';
import { launch, open } from './browser.mjs';

let browser;

before(async () => {
  const seed = '9007199254740993'; // no double is equal to it
  writeFileSync(
    file('calm.yaml'),
    `version: 1\nname: calm\nseed: ${seed}\nduration: 30s\nnodes: 3\nworkload: [{submit: 2/s}]\n`,
  );
  succeed('run', file('calm.yaml'), '--trace', file('calm.jsonl'));
  browser = await launch();
});
after(() => browser?.close());

test('a trace that breaks off is shown as far as it goes, and nothing is said to have held', async () => {
  const lines = readFileSync(file('calm.jsonl'), 'utf8').split('\n');
  const half = Math.floor(lines.length / 2);
  writeFileSync(file('torn.jsonl'), `${lines.slice(0, half).join('\n')}\n{"kind":"se`);
  succeed('view', file('torn.jsonl'), '-o', file('torn.html'));
  const { page, errors, context } = await open(browser, `file://${file('torn.html')}`);
  await page.waitForSelector('main');
  assert.equal(await page.evaluate(() => window.__viewer.state.trace.value.size), half - 1);
  const said = await page.innerText('body');
  assert.match(said, /The trace breaks off/);
  assert.doesNotMatch(said, /Everything held|passed/);
  assert.deepEqual(errors, []);
  await context.close();
});

test('the scenario in a page runs again, and is the same run', async () => {
  succeed('view', file('calm.jsonl'), '-o', file('calm.html'));
  const { page, context } = await open(browser, `file://${file('calm.html')}`);
  await page.waitForSelector('main');
  await page.click('.toolbar summary');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.click('.choices >> text="Scenario file, to run again"'),
  ]);
  assert.equal(download.suggestedFilename(), 'calm.yaml');
  await download.saveAs(file('again.yaml'));
  succeed('run', file('again.yaml'), '--trace', file('again.jsonl'));
  const end = (name) => readFileSync(file(name), 'utf8').trimEnd().split('\n').at(-1);
  assert.equal(end('again.jsonl'), end('calm.jsonl'));
  await context.close();
});

test('a node that crashed while it was paused suspects again after its restart', async () => {
  const faults = '[{at: 10s, pause: n1}, {at: 12s, crash: n1}, {at: 15s, restart: n1}]';
  const expect = '{violations: [], tolerated: [bully, liveness]}';
  const scenario = `version: 1\nname: paused\nduration: 40s\nnodes: 3\nfaults: ${faults}\nexpect: ${expect}\n`;
  writeFileSync(file('paused.yaml'), scenario);
  succeed('run', file('paused.yaml'), '--report', file('paused.html'));
  const { page, context } = await open(browser, `file://${file('paused.html')}`);
  await page.waitForSelector('main');
  const drawn = await page.evaluate(() => [11e9, 13e9, 20e9].map((at) => window.__viewer.phiAt(0, 1, at)));
  assert.deepEqual(drawn.map((phi) => phi === null), [true, true, false]);
  await context.close();
});
