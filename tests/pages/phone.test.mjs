// What a page shows first: the story of a run, and on a phone the figures.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { open } from './browser.mjs';
import { browser, visit } from './reports.mjs';

writeFileSync(
  file('mine.yaml'),
  `version: 1
duration: 40s
nodes: 3
workload:
  - {submit: 10/s, chain: 3}
faults:
  - {at: 10s, isolate: leader, for: 10s}
`,
);

async function assertCellsFitPhone(name) {
  const { page, context } = await open(browser, `file://${file(name)}`, { viewport: { width: 390, height: 800 } });
  const edges = await page.$$eval('td', (all) => all.map((cell) => cell.getBoundingClientRect().right));
  await context.close();
  assert.ok(edges.length > 0 && Math.max(...edges) <= 390, `${edges}`);
}

test("a report opens on the whole run, with the terminal's times", () => {
  const { stdout } = bellwether('run', file('mine.yaml'), '--report', file('mine.html'));
  const times = [...stdout.matchAll(/(\d+\.\d{3} s) {2}n\d leads/g)].map((found) => found[1]);
  return visit('mine.html', async (page) => {
    const { from, to } = await page.evaluate(() => window.__viewer.state.view.value);
    assert.deepEqual([from, to], [0, 40e9]);
    const text = await page.innerText('#app');
    for (const time of times) assert.ok(text.includes(time), time);
  });
});

test('percentiles fit a phone', () => {
  bellwether('run', file('mine.yaml'), '--seeds', '1..5', '--report', file('seeds.html'));
  return assertCellsFitPhone('seeds.html');
});

test('grades fit a phone, also beside a long name', () => {
  mkdirSync(file(`class/${'Wolfeschlegelsteinhausen_'.repeat(4)}`), { recursive: true });
  const graded = bellwether('grade', 'scenarios/programs/rubric.yml', file('class'), '--report', file('grades.html'));
  assert.equal(graded.status, 1, graded.stderr);
  return assertCellsFitPhone('grades.html');
});
