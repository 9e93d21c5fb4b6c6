// A report shows what its run is about: each violation with its own card and marks, and each fault in its story.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { faultsOfAccess, launch, open } from './browser.mjs';

/** @typedef {import('playwright-core').Page} Page */

const SCREENS = [
  { width: 1200, height: 768 },
  { width: 390, height: 844 },
];

/** @type {import('playwright-core').Browser} */
let browser;
before(async () => (browser = await launch()));
after(() => browser.close());

/** @type {(text: string) => string} */
function saved(text) {
  writeFileSync(file('run.yaml'), text);
  return file('run.yaml');
}

/**
 * Does `act` with the report of a run on each screen, and with the violations of its trace.
 * @type {(words: string[], act: (page: Page, violations: any[]) => Promise<void>) => Promise<void>}
 */
async function visit(words, act) {
  const [trace, report] = [file('run.jsonl'), file('run.html')];
  bellwether('run', ...words, '--trace', trace, '--report', report);
  const lines = readFileSync(trace, 'utf8').split('\n');
  const violations = lines.filter((line) => line.startsWith('{"kind":"violation"')).map((line) => JSON.parse(line));
  for (const viewport of SCREENS) {
    const { page, context, errors } = await open(browser, `file://${report}`, { viewport, reducedMotion: 'reduce' });
    page.setDefaultTimeout(10_000);
    await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
    await act(page, violations);
    assert.deepEqual(errors, []);
    await context.close();
  }
}

/** @type {(page: Page, text: string) => Promise<unknown>} */
const cardSays = (page, text) => page.locator('.card.open .breach', { hasText: text }).waitFor();

/** @type {(page: Page, requests: string[]) => Promise<void>} */
async function assertMarked(page, requests) {
  await cardSays(page, requests.join(' and '));
  const marked = await page.$$eval('.operation.wrong', (all) => all.map((bar) => bar.dataset.name));
  assert.deepEqual(marked.sort(), [...requests].sort());
}

const ONCE = 'scenarios/programs/broadcast-once.yaml';
const { stderr } = bellwether('run', ONCE);
const skip = /does not permit|only on Linux/.test(stderr) && stderr;

test('each violation marks its own operations, and has its own card', { skip }, () =>
  visit([ONCE], async (page, violations) => {
    const threads = new Set();
    for (const { requests } of violations) {
      await page.keyboard.press('v');
      await assertMarked(page, requests);
      threads.add(await page.textContent('.card.open .thread'));
    }
    assert.deepEqual([violations.length, threads.size], [3, 3]);
    await page.getByRole('button', { name: 'Previous violation of this rule' }).click();
    await assertMarked(page, violations[1].requests);
    await page.evaluate(() => {
      const { state, stories } = window.__viewer;
      state.selected.value = stories.value[0].place;
    });
    await assertMarked(page, violations[0].requests);
  }),
);

test('a further violation of the protocol has its own evidence', () =>
  visit(['scenarios/first-steps.yaml', '--set', 'group.quorum=none'], async (page, violations) => {
    const [, second] = violations.filter(({ invariant }) => invariant === 'prefix_agreement');
    await page.getByRole('button', { name: 'Next violation of this rule' }).click();
    await cardSays(page, second.detail);
    const evidence = await page.locator('.card.open .witness').last().textContent();
    assert.ok(evidence.includes(second.detail.split(' at number')[0]), evidence);
    assert.deepEqual(await faultsOfAccess(page), []);
  }));

test('a report opens on the violation that its scenario expects, on the first screen', () =>
  visit(['scenarios/city/conflicting-greens.yaml'], async (page) => {
    assert.equal(await page.getAttribute('.card.open', 'data-invariant'), 'no_conflicting_green');
    const { y, height } = await page.locator('.card.open .breach').boundingBox();
    assert.ok(y + height < page.viewportSize().height, `the card ends at ${y + height}`);
    await page.click('[data-invariant=yellow_time] .cover');
    assert.doesNotMatch(await page.textContent('.card.open'), /there to show/);
  }));

test('a run with only tolerated violations opens on its story', () => {
  const text = readFileSync('scenarios/city/conflicting-greens.yaml', 'utf8');
  const scenario = saved(text.replace(/violations: \[(\w+)\]\s+tolerated: \[/, 'tolerated: [$1, '));
  return visit([scenario], async (page, violations) => {
    assert.ok(violations.length > 0);
    assert.equal(await page.locator('.card.open').count(), 0);
    assert.equal(await page.textContent('#verdict-title'), 'What happened');
  });
});

test('a long story shows a fault in its middle, and the rest on demand', () => {
  const faults = '[{every: 4s, crash: n5, for: 1s}, {at: 102s, crash: n1}]';
  return visit([saved(`{version: 1, duration: 200s, nodes: 5, faults: ${faults}}`)], async (page) => {
    const lines = await page.locator('.story button').allTextContents();
    assert.ok(lines.includes('n1 crashes') && lines.length < 45, lines.join('\n'));
    await page.getByRole('button', { name: /more lines/ }).click();
    assert.equal(await page.locator('.story button:text-is("n5 restarts")').count(), 49);
  });
});

test('a line about an ambulance moves the map to its time', () =>
  visit(['scenarios/city/ambulance-vanishes.yaml'], async (page) => {
    await page.click('.story button:text-is("ambulance1 is switched off")');
    assert.equal(await page.evaluate(() => window.__viewer.state.cursor.value), 14e9);
    const cut = await page.$eval('.description', (text) => text.scrollWidth + text.scrollHeight);
    assert.equal(cut, await page.$eval('.description', (text) => text.clientWidth + text.clientHeight));
  }));
