// A report says what the program says of the same run, on a laptop and on a phone.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { launch, open, showDetails } from './browser.mjs';

const SCREENS = [{ width: 1200, height: 768 }, { width: 390, height: 844 }];
let browser;
before(async () => (browser = await launch()));
after(() => browser.close());

async function visit(name, act, screens = SCREENS) {
  for (const viewport of screens) {
    const { page, context, errors } = await open(browser, `file://${file(name)}`, { viewport });
    await page.waitForSelector('main', { timeout: 200_000 });
    await act(page);
    assert.deepEqual(errors, []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await context.close();
  }
}

function scenario(name, text) {
  writeFileSync(file(`${name}.yaml`), `version: 1\nname: ${name}\n${text}\n`);
  return file(`${name}.yaml`);
}

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click(button)]);
  await download.saveAs(file(download.suggestedFilename()));
  return readFileSync(file(download.suggestedFilename()), 'utf8');
}

const RESTART = `duration: 10s
nodes: 3
workload: [{submit: 2/s, start: 2s, stop: 5s}]
faults: [{at: 6s, crash: n1, for: 2s}]`;

const gossip = (name, words) =>
  bellwether('run', 'tests/pages/gossip.yaml', '--program', `python3 tests/pages/gossip.py ${words}`,
    '--trace', file(`${name}.jsonl`), '--report', file(`${name}.html`));

test('the command of a page repeats its run, whether or not the trace says how it was made', async () => {
  const text = 'duration: 20s\nnodes: 3\nworkload: [{submit: 2/s}]\nfaults: [{at: 4s, isolate: n1, for: 6s}]';
  const flags = ['--set', 'group.quorum=none', '--trace', file('set.jsonl')];
  const { stdout } = bellwether('run', scenario('set', text), ...flags);
  const trace = readFileSync(file('set.jsonl'), 'utf8');
  writeFileSync(file('old.jsonl'), trace.replace(/,"repeat":"[^"]*"/, ''));
  const { digest, verdict } = JSON.parse(trace.trimEnd().split('\n').at(-1));
  assert.equal(verdict, 'fail');
  for (const name of ['set', 'old']) {
    bellwether('view', file(`${name}.jsonl`), '-o', file(`${name}.html`));
    await visit(`${name}.html`, async (page) => {
      const command = await page.textContent('.repeat code');
      if (name === 'set') assert.ok(stdout.includes(`repeat: ${command}\n`), command);
      else await saved(page, '.repeat button >> text=Save');
      const again = spawnSync('sh', ['-c', `${command} --json`], { cwd: file(''), encoding: 'utf8' });
      assert.equal(JSON.parse(again.stdout).results[0].digest, digest);
    });
  }
});

test('a trace without `store` records is equal to one with them', async () => {
  bellwether('run', scenario('restart', RESTART), '--trace', file('new.jsonl'));
  writeFileSync(file('less.jsonl'), readFileSync(file('new.jsonl'), 'utf8').replace(/^{"kind":"store".*\n/gm, ''));
  bellwether('view', '--compare', file('less.jsonl'), file('new.jsonl'), '-o', file('same.html'));
  await visit('same.html', async (page) => assert.match(await page.innerText('main'), /The two traces are equal/));
});

test('nodes part where their bodies differ, and the settings that differ are named', async () => {
  gossip('red', 'red note');
  gossip('tan', 'tan note');
  bellwether('view', '--compare', file('red.jsonl'), file('tan.jsonl'), '-o', file('bodies.html'));
  const { line } = JSON.parse(bellwether('diff', file('red.jsonl'), file('tan.jsonl'), '--json').stdout);
  await visit('bodies.html', async (page) => {
    assert.deepEqual(await page.locator('.partings b').allTextContents(), ['n1', 'n2']);
    const text = await page.innerText('.compare');
    assert.match(text, new RegExp(`They part at line ${line}\\b`, 'i'));
    assert.match(text, /config\.program.*red.* in A, .*tan.* in B/);
  });
});

test('the plot of φ reaches the threshold wherever a node suspects by it', async () => {
  const text = `duration: 60s
nodes: 3
timing: {phi_threshold: 3, phi_acceptable_pause: 0s}
network: {latency: 10ms..300ms, loss: 5%}`;
  bellwether('run', scenario('phi', text), '--report', file('phi.html'));
  await visit('phi.html', async (page) => {
    const pairs = await page.evaluate(() => {
      const { state, phiAt } = window.__viewer;
      const trace = state.trace.value;
      const places = [...Array(trace.size).keys()].filter((i) => trace.kindOf(i) === 'suspect');
      return places.map((i) => [trace.fields(i).phi_milli / 1000, phiAt(trace.node[i], trace.peer[i], trace.at[i])]);
    });
    assert.ok(pairs.length > 20);
    for (const [told, drawn] of pairs) assert.ok(Math.abs(told - drawn) < 0.02, `${told} and ${drawn}`);
  });
});

test('the text of a program stays text in the exports', async () => {
  gossip('formula', "red '=1+1<b>%%'");
  await visit('formula.html', async (page) => {
    await showDetails(page);
    await page.keyboard.press('0');
    await page.waitForFunction(() => window.__viewer.state.view.value.from === 0);
    await page.click('.toolbar summary');
    const table = await saved(page, '.choices >> text="Table, CSV"');
    assert.doesNotMatch(table, /(^|,)"?=/m);
    assert.match(table, /,'=1\+1<b>%%,.*,sends =1\+1<b>%% to n\d,".*""word"":""red""/);
    await page.keyboard.press('Escape');
    await page.click('.toolbar summary');
    const wanted = bellwether('export', file('formula.jsonl'), '--to', 'mermaid').stdout;
    assert.equal(await saved(page, '.choices >> text="Mermaid sequence diagram"'), wanted);
  });
});

test('a restarted node has the log that its disk kept, in one step', async () => {
  bellwether('run', scenario('restart', RESTART), '--report', file('restart.html'));
  await visit('restart.html', async (page) => {
    await page.click('button:has-text("n1 restarts")');
    await showDetails(page);
    await page.click('#tab-logs');
    const last = () => page.locator('.logs tbody tr').first().locator('td').first().textContent();
    const kind = () =>
      page.evaluate(() => window.__viewer.state.trace.value.kindOf(window.__viewer.state.selected.value));
    assert.equal(await last(), '7');
    await page.click('text="Step on"');
    assert.deepEqual([await last(), await kind()], ['7', 'commit']);
    await page.click('text="Step back"');
    assert.deepEqual([await last(), await kind()], ['7', 'restart']);
  });
});

test('a page counts the violations as the terminal does, and that of a trace does not say that all held', async () => {
  const { stdout } = bellwether('run', 'scenarios/split-brain.yaml', '--details', '--report', file('split.html'));
  const all = stdout.match(/^ {2}· \w+ at [\d.]+ s:/gm).length + Number(/… (\d+) more violations/.exec(stdout)[1]);
  await visit('split.html', async (page) => {
    const listed = await page.evaluate(() => window.__viewer.state.trace.value.count('violation'));
    assert.match(await page.innerText('.verdict'), new RegExp(`there are ${all - listed} more`));
  });
  bellwether('run', scenario('restart', RESTART), '--trace', file('calm.jsonl'));
  bellwether('view', file('calm.jsonl'), '-o', file('calm.html'));
  await visit('calm.html', async (page) => assert.doesNotMatch(await page.innerText('.results'), /Everything held/i));
});
