// The playground as a visitor uses it, from the disk.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deflateRawSync } from 'node:zlib';
import { succeed } from '../support/program.mjs';
import { faultsOfAccess } from './browser.mjs';
import { choose, frames, outcome, PAGE, play, press, scenario, write } from './playing.mjs';
import { visit } from './reports.mjs';

const digest = (page) => page.getAttribute('.figures code', 'title');

test('the editor shows a typo at its place, explains keys and completes them', (t) =>
  play(async (page) => {
    await page.hover('.tok-propertyName:text-is("quorum")');
    assert.match(await page.textContent('.meaning'), /more than half of the voters/);
    await page.mouse.move(0, 0); // the explanation covers the lines below
    await page.dblclick('.tok-propertyName:text-is("crash")');
    const typed = performance.now();
    await page.keyboard.insertText('crahs');
    await page.waitForSelector('.cm-lintRange-error:has-text("crahs")');
    const took = Math.round(performance.now() - typed);
    t.diagnostic(`the typo was marked after ${took} ms`);
    assert.match(await page.textContent('.advice'), /17:14 error: .*did you mean 'crash'/);
    assert.match(await press(page, 'Run'), /^Line 17: /);
    await write(page, 'group:\n  ');
    await page.keyboard.type('ta');
    await page.waitForSelector('.cm-completionInfo');
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.click('[role=option]:has-text("takeover")');
    assert.match(await scenario(page), /takeover:/);
  }));

test('by keyboard alone: no quorum, the violation explained and shrunk, a fault, a tour', () =>
  play(async (page) => {
    const keys = async (...all) => {
      for (const key of all) await page.keyboard.press(key);
    };
    const tabTo = async (text, key = 'Tab') => {
      for (let left = 60; left > 0; --left) {
        await keys(key);
        if ((await page.evaluate(() => document.activeElement.textContent)).startsWith(text)) return;
      }
      assert.fail(`Tab does not reach ${text}`);
    };
    await tabTo('# Five nodes');
    await keys(...Array(10).fill('ArrowDown'), 'Shift+End');
    await page.keyboard.type('  quorum: none');
    await keys('Control+Enter');
    assert.match(await outcome(page), /^Failed: prefix_agreement is violated\. .*The order differs from number \d+ on/);
    assert.match(await page.textContent('.card.open'), /The rule: No two nodes deliver different events/);
    await tabTo('Shrink', 'Shift+Tab');
    await keys('Enter');
    assert.match(await outcome(page), /^Shrunk from 5 nodes, .* to 2 nodes, 1 fault/);
    await tabTo('Pause');
    await keys('Enter');
    await outcome(page);
    assert.match(await scenario(page), /pause: n\d, for: 5s/);
    await tabTo('Tours', 'Shift+Tab');
    await keys('Enter');
    await page.waitForSelector('.choices');
    await keys('Tab', 'Enter');
    await page.waitForSelector('.guide');
  }));

test('a fault by hand strikes the node or link under the pointer, and changes the verdict', () =>
  play(async (page) => {
    await write(page, 'version: 1\nduration: 20s\nnodes: 3\nexpect: {final_leader: n3}\n');
    assert.match(await press(page, 'Run'), /^Passed/);
    const { left, right, top, lanes } = await page.evaluate(() => window.__viewer.layout);
    const position = { x: left + (right - left) * 0.525, y: top + lanes[2].y + lanes[2].height * 0.4 };
    await page.click('.stage canvas', { position });
    await page.selectOption('[name=for]', '');
    assert.match(await press(page, 'Crash'), /^Failed: final_leader does not hold\. Leaders: n3, n2; before: n3\./);
    assert.match(await scenario(page), /- \{at: 10\.\d+s, crash: n3\}/);
    await press(page, 'Details');
    await page.click('#tab-compare');
    assert.match(await page.textContent('.compare'), /^Who led.*n2 from 10\..*The order differs from number 2 on/);
    for (const fault of ['Cut', 'Slow']) {
      await page.evaluate(() => (window.__viewer.state.view.value = { from: 0.99e9, to: 1.05e9 }));
      await frames(page);
      const [x1, y1, x2, y2] = await page.evaluate(() => window.__viewer.arrows);
      await page.click('.stage canvas', { position: { x: (3 * x1 + x2) / 4, y: (3 * y1 + y2) / 4 } });
      assert.match(await press(page, fault), /^(Passed|Failed)/);
    }
    assert.match(await scenario(page), /cut: \{from: n\d, to: n\d, both: true\}[^]*link: \{from: n\d, to: n\d/);
  }));

test('a small run after a large one: the pointer, and the link that was chosen, name nothing of the old', () =>
  play(async (page) => {
    await press(page, 'Details');
    await page.selectOption('[name=peer]', '1');
    await page.selectOption('[name=node]', '4');
    const [x, y] = await page.evaluate(() => window.__viewer.marks.slice(-3));
    await page.hover('.stage canvas', { position: { x, y } });
    await write(page, 'version: 1\nduration: 2s\nnodes: 2\n');
    await page.keyboard.press('Control+Enter');
    await outcome(page);
    await press(page, 'Cut');
    assert.match(await scenario(page), /isolate: n2/);
  }));

test('the first seed that fails is shown; its link and its file give the same digest elsewhere', () =>
  play(
    async (page) => {
      await write(page, '# φ\nversion: 1\nduration: 5s\nnodes: 3\n');
      assert.equal(await press(page, 'Try 100 seeds'), 'All 100 seeds pass.');
      await write(page, '# φ\nversion: 1\nduration: 5s\nnodes: 3\nexpect: {at_most: {drop: 2}}');
      const [, seed] = /^Seed (\d+) is the first that fails\. Failed/.exec(await press(page, 'Try 100 seeds'));
      assert.ok(seed > 1);
      await press(page, 'Details');
      const wanted = await digest(page);
      const [download] = await Promise.all([page.waitForEvent('download'), choose(page, 'Share', 'Download')]);
      const file = await download.path();
      succeed('validate', file);
      if (process.env.PAGES_ARE_CURRENT) {
        succeed('run', file, '--seeds', `1..${seed - 1}`);
        assert.throws(() => succeed('run', file), ({ stdout }) => stdout.includes(wanted));
      }
      await choose(page, 'Share', 'Copy a link');
      await page.waitForSelector('.notice:text("Link copied")');
      const elsewhere = async (other) => {
        assert.match(await scenario(other), /^# φ/);
        assert.equal(await other.locator('canvas').count(), 0);
        assert.deepEqual(await faultsOfAccess(other), []);
        await press(other, 'Run this scenario');
        await press(other, 'Details');
        assert.equal(await digest(other), wanted);
      };
      await play(elsewhere, { url: new URL(await page.evaluate(() => navigator.clipboard.readText()), PAGE).href });
    },
    { permissions: ['clipboard-read', 'clipboard-write'] },
  ));

test('bad links are refused; a long run shows progress and can be stopped', () =>
  play(async (page) => {
    for (const link of ['!!', 'K0stKs7', deflateRawSync(' '.repeat(5e6)).toString('base64url')]) {
      await page.evaluate((hash) => (location.hash = hash), `scenario=${link}`);
      await page.waitForSelector('.status :text("This link is damaged")');
    }
    await write(page, 'version: 1\nduration: 1h\nnodes: 30\n');
    await page.click('button:text-is("Run")');
    await page.waitForSelector('.status :text("of virtual time")');
    assert.equal(await press(page, 'Stop'), 'Stopped.');
    assert.equal(await choose(page, 'Examples', 'A leader crashes'), 'Passed.');
  }));

test('each step of each tour shows what its text says', () =>
  play(async (page) => {
    const lamps = (north, east) => `[aria-label^="Intersection 1: north ${north}, east ${east}"]`;
    // Either north or south gets its green first.
    const collision = `${lamps('green', 'green')}, ${lamps('red', 'green, south green')}`;
    const [held, card] = ['.results.held', '.card.open[data-invariant=prefix_agreement]'];
    const phi = (peer, times) => `[aria-label^="${peer}: at most"][aria-label$="suspected ${times} times"]`;
    const told = (line) => `.story :text("${line}")`;
    for (const [title, ...sights] of [
      ['fences a bully', held, held, held, held],
      ['split brain', '.badge.fail', card, '.status :text("to 2 nodes")', held],
      ['φ failure', phi('n3', 0), phi('n3', 1), `.strip [aria-label^="n2"]:not(${phi('n2', 0)})`, phi('n2', 0)],
      ['Causal order', told('m2 is delivered as #2'), told('m2 is delivered as #3'), ':text("1 without an ack")'],
      ['leases', lamps('red', 'green'), collision, lamps('red', 'red'), lamps('green', 'red')],
    ]) {
      await choose(page, 'Tours', title);
      for (const [step, sight] of sights.entries()) {
        await page.waitForSelector(sight);
        await press(page, step + 1 < sights.length ? 'Next' : 'End the tour');
      }
    }
  }));

test('on the map an ambulance drives through its corridor to the crash, and on to the hospital', () =>
  play(async (page) => {
    await choose(page, 'Examples', 'A city');
    await page.selectOption('.city select', 'car2/1');
    const where = (sort) => page.getAttribute(`.${sort}:has(.followed)`, 'transform');
    await page.click('.city button:has-text("sets off")');
    const home = await where('ambulance');
    await page.press('.city input', 'ArrowRight');
    await page.waitForSelector('polyline.corridor', { state: 'attached' });
    assert.notEqual(await where('ambulance'), home);
    assert.notEqual(await where('ambulance'), await where('car'));
    await page.click('.city button:has-text("is there")');
    assert.equal(await where('ambulance'), await where('car'));
    await page.click('.city button:has-text("has the bed")');
    assert.equal(await where('ambulance'), await where('hospital'));
    assert.deepEqual(await faultsOfAccess(page), []);
  }));

test('accessible and without sideways scrolling from 400 to 1600 px, light and dark', () =>
  play(async (page) => {
    await choose(page, 'Tours', 'leases');
    await page.click('button:text-is("Details")');
    await press(page, 'Run');
    for (const [width, colorScheme] of [[400, 'light'], [860, 'dark'], [1200, 'light'], [1600, 'dark']]) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await frames(page);
      const beyond = (boxes) => boxes.map((box) => box.scrollWidth - box.clientWidth);
      assert.deepEqual(await page.$$eval('html, #run, .workbench', beyond), [0, 0, 0], `${width} px`);
      assert.deepEqual(await faultsOfAccess(page), [], `${width} px`);
    }
  }));

test('a report tells its story and its results, answers "why?" of a fault, and can be run again', () =>
  visit(
    'crash.html',
    async (page) => {
      assert.match(await page.textContent('.results'), /✓ at_least: .*860 ack, wanted 780/);
      await page.click('.story button:has-text("n5 crashes (after n5 orders")');
      await page.keyboard.press('w');
      assert.match(await page.textContent('.notice'), /The scenario asks for it: .*nth: 200.*crash: leader/);
      for (const key of '0++++++') await page.keyboard.press(key);
      const { from, to } = await page.evaluate(() => window.__viewer.state.view.value);
      assert.ok(from < 11.904e9 && 11.905e9 < to && to - from < 1e9, 'zoom stays at the crash');
      await press(page, 'Edit and run');
      assert.equal(await press(page, 'Run'), 'Passed. It is the same run as before.');
    },
    { reducedMotion: 'reduce' },
  ));
