// Reports of some runs, made before the tests of the importing file, and a browser to open them.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before } from 'node:test';
import { file } from '../support/folder.mjs';
import { succeed } from '../support/program.mjs';
import { launch, open, showDetails } from './browser.mjs';

export let browser;
export let changed; // the number of the record that differs in other.jsonl

before(async () => {
  succeed('run', 'scenarios/split-brain.yaml', '--trace', file('split.jsonl'), '--report', file('split.html'));
  succeed('run', 'scenarios/leader-crash.yaml', '--trace', file('crash.jsonl'), '--report', file('crash.html'));
  writeFileSync(file('other.jsonl'), withOneLineChanged(readFileSync(file('crash.jsonl'), 'utf8')));
  const dispatch = 'scenarios/city/two-crashes-one-ambulance.yaml';
  succeed('run', dispatch, '--trace', file('city.jsonl'), '--report', file('city.html'));
  succeed('view', '--compare', file('crash.jsonl'), file('other.jsonl'), '-o', file('both.html'));
  browser = await launch();
});
after(() => browser.close());

function withOneLineChanged(trace) {
  const lines = trace.split('\n');
  const at = lines.findIndex((line, i) => i > 20_000 && line.includes('"kind":"deliver"'));
  changed = at - 1; // the header is no record
  lines[at] = lines[at].replace(/"seq":\d+/, '"seq":9999');
  const suspicion = lines.findIndex((line) => line.includes('"phi_milli"')); // for display only: no difference
  lines[suspicion] = lines[suspicion].replace(/"phi_milli":\d+/, '"phi_milli":4711');
  return lines.join('\n');
}

/**
 * Opens a report, does `act` with its page, and asks that nothing went wrong and nothing but the file was read. The
 * page has its details, unless it is wanted 'as it opens'.
 */
export async function visit(name, act, options = {}, how = 'in detail') {
  const { page, context, errors, requests } = await open(browser, `file://${file(name)}`, options);
  await page.waitForSelector('main');
  await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
  if (how === 'in detail') await showDetails(page);
  try {
    await act(page);
    assert.deepEqual(errors, []);
    assert.deepEqual(requests.filter((url) => !url.startsWith('file:') && !url.startsWith('blob:')), []);
    assert.equal(requests.filter((url) => url.startsWith('file:') && url.split('#')[0].endsWith('.html')).length, 1);
  } finally {
    await context.close();
  }
}
