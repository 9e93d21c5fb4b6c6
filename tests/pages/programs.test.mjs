// The page of a failing program opens on the failure.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { faultsOfAccess } from './browser.mjs';
import { visit } from './reports.mjs';

const faults = [0, 1, 2, 3, 4, 5].map((i) => ({ at: `${4 + i * 6}s`, isolate: `n${(i % 3) + 1}`, for: '5s' }));
const workload = [{ test: 'lin-kv', rate: '20/s', concurrency: 6 }];
// Not every seed has a stale read.
const scenario = { version: 1, seed: 3, duration: '55s', nodes: 3, workload, faults };
writeFileSync(file('stale.yaml'), JSON.stringify(scenario));
const flags = ['--program', 'scenarios/programs/stale_reads.py', '--trace', file('stale.jsonl')];
const run = bellwether('run', file('stale.yaml'), ...flags, '--report', file('run.html'));
bellwether('view', file('stale.jsonl'), '-o', file('view.html'));
const skip = /does not permit|only on Linux/.test(run.stderr) && run.stderr;

function wrongAnswer() {
  const records = readFileSync(file('stale.jsonl'), 'utf8').trim().split('\n').map((line) => JSON.parse(line));
  const { requests } = records.find(({ kind }) => kind === 'violation');
  return { requests, at: records.find(({ kind, request }) => kind === 'answer' && request === requests.at(-1)).at };
}

for (const name of ['run.html', 'view.html'])
  test(`${name} opens on the contradicting operations`, { skip }, () =>
    visit(name, async (page) => {
      const { requests, at } = wrongAnswer();
      const { from, to } = await page.evaluate(() => window.__viewer.state.view.value);
      assert.ok(from < at && at < to && to - from < 8e9, `${from} to ${to} shows ${at}`);
      assert.equal(await page.textContent('.card.open h3 time'), `${(Math.floor(at / 1e6) / 1e3).toFixed(3)} s`);
      const bars = await page.$$eval('.operation.wrong', (all) => all.map((bar) => bar.dataset.name));
      assert.deepEqual(bars.sort(), [...requests].sort());
      assert.match(await page.textContent(`[data-name="${requests.at(-1)}"] text`), /read key \d+ → /);
      assert.match(await page.textContent('.card.open .thread'), /receives vote from/);
      assert.equal(await page.locator('.latency .fault').count(), faults.length);
      assert.equal((await page.getAttribute('.latency path.wrong', 'd')).match(/M/g).length, requests.length);
    }));

test('it has no panels for leaders, and its bars and latencies lead to records', { skip }, () =>
  visit('run.html', async (page) => {
    assert.deepEqual(await page.getByRole('tab').allTextContents(), ['Operations', 'Records']);
    assert.doesNotMatch(await page.innerText('#app'), /epochs|elections|Heartbeats|Suspicion/);
    assert.deepEqual(await faultsOfAccess(page), []);
    const name = wrongAnswer().requests.at(-1);
    await page.click(`[data-name="${name}"] text`);
    assert.match(await page.textContent('.details'), new RegExp(`answers ${name}`));
    await page.click('.latency', { position: { x: 10, y: 40 } });
    assert.ok((await page.evaluate(() => window.__viewer.state.view.value.from)) < 1e9);
  }));
