// What a reader does with a page on a laptop and a phone: views, swipes, tours, links and the filter.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose, frames, LAPTOP, outcome, PHONE, play, press, scenario, write } from './playing.mjs';
import { visit } from './reports.mjs';

/** @typedef {import('playwright-core').Page} Page */

const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };

/** @type {(page: Page, name: string) => Promise<any>} */
const stateOf = (page, name) => page.evaluate((one) => window.__viewer.state[one].value, name);

/** @type {(page: Page) => Promise<string>} */
async function copiedLink(page) {
  await page.waitForSelector('.notice:has-text("Link copied")');
  return page.evaluate(() => navigator.clipboard.readText());
}

for (const [size, options] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`the logs and the waits appear in sight, on a ${size}`, () =>
    play(async (page) => {
      for (const [button, view] of [['Show the logs', '.logs'], ['Plot the waits', '.waits']]) {
        await press(page, button);
        await page.waitForTimeout(200);
        const { y } = await page.locator(view).boundingBox();
        assert.ok(y >= 0 && y + 150 < options.viewport.height, `${view} at ${y}`);
      }
    }, options));

  test(`a tour can be left at its first step, and offers the examples, on a ${size}`, () =>
    play(async (page) => {
      await choose(page, 'Tours', 'Causal order');
      await press(page, 'Leave the tour');
      assert.equal(await page.locator('.guide').count(), 0);
      await choose(page, 'Tours', 'Causal order');
      await choose(page, 'Examples', 'Without a quorum');
      assert.equal(await page.locator('.guide').count(), 0);
      assert.equal(await page.textContent('h1'), 'below-quorum');
    }, options));
}

test('a swipe up over the diagram scrolls the page; two fingers zoom, and one moves sideways', () =>
  play(async (page) => {
    const session = await page.context().newCDPSession(page);
    /** @type {(fingersAt: (step: number) => {x: number, y: number}[]) => Promise<void>} */
    const gesture = async (fingersAt) => {
      for (let step = 0; step <= 6; ++step) {
        const type = step === 0 ? 'touchStart' : 'touchMove';
        await session.send('Input.dispatchTouchEvent', { type, touchPoints: fingersAt(step) });
        await frames(page);
      }
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    };
    await page.locator('.stage').scrollIntoViewIfNeeded();
    const top = async () => (await page.locator('.stage').boundingBox()).y;
    const [before, whole] = [await top(), await stateOf(page, 'view')];
    const y = before + 200;
    await gesture((step) => [{ x: 200 - 12 * step, y }, { x: 260 + 12 * step, y }]);
    const zoomed = await stateOf(page, 'view');
    assert.ok(zoomed.to - zoomed.from < whole.to / 2);
    await gesture((step) => [{ x: 300 - 20 * step, y }]);
    assert.ok((await stateOf(page, 'view')).from > zoomed.from);
    assert.equal(await top(), before);
    await gesture((step) => [{ x: 200, y: y - 25 * step }]);
    assert.ok((await top()) < before - 80);
  }, PHONE));

test('a reload of the playground keeps the cursor', () =>
  play(async (page) => {
    await choose(page, 'Examples', 'Conflicting greens');
    await page.fill('.city input', '30');
    await page.waitForURL(/cursor=30000000000/);
    await page.reload();
    await outcome(page);
    assert.equal(await page.inputValue('.city input'), '30');
  }));

test("a report's link holds the cursor and no path, and is opened by pasting it", () =>
  visit('city.html', async (page) => {
    await page.fill('.city input', '30');
    await page.click('[aria-label="Copy link"]');
    assert.match(await copiedLink(page), /^city\.html#[^/]*cursor=30000000000[^/]*$/);
    await page.fill('.city input', '5');
    await page.keyboard.press('Control+v');
    await frames(page);
    assert.equal(await page.inputValue('.city input'), '30');
  }, CLIPBOARD));

test("a scenario's link holds no path, and is opened by pasting it into the editor", () =>
  play(async (page) => {
    const shared = 'version: 1\nnodes: 2\nname: shared';
    await write(page, shared);
    await choose(page, 'Share', 'Copy a link');
    assert.match(await copiedLink(page), /^playground\.html#scenario=[\w-]+$/);
    await choose(page, 'Examples', 'Without a quorum');
    await page.press('.cm-content', 'Control+v');
    await page.waitForSelector('.cm-line:has-text("shared")');
    assert.equal(await scenario(page), shared);
  }, CLIPBOARD));

for (const name of ['split.html', 'city.html'])
  test(`the filter finds each word that a row of ${name} shows`, () =>
    visit(name, async (page) => {
      const { words, missed } = await page.evaluate(() => {
        const { state, what } = window.__viewer;
        const places = new Map();
        for (let place = 0; place < state.trace.value.size; ++place)
          for (const word of what(place).split(' ')) {
            if (!places.has(word)) places.set(word, []);
            places.get(word).push(place);
          }
        const tried = [...places.keys()].filter((word, i) => !/\d/.test(word) || i % 40 === 0);
        const isMissed = (word) => {
          state.query.value = word;
          return places.get(word).some((place) => !state.hits.value[place]);
        };
        return { words: tried, missed: tried.filter(isMissed) };
      });
      assert.ok(words.includes('sends') && words.includes('delivers'));
      assert.deepEqual(missed, []);
    }));

test('the filter finds nothing else, and takes the names of JavaScript for words', () =>
  visit('crash.html', async (page) => {
    /** @type {(query: string) => Promise<string>} */
    const says = async (query) => {
      await page.fill('#search', query);
      await page.keyboard.press('Enter');
      await frames(page);
      return page.textContent('#search-says');
    };
    assert.equal(await says('delivers'), await says('kind:deliver'));
    assert.match(await says('constructor:x'), /^0 of/);
    assert.match(await says('kind:constructor'), /no kind “constructor”/);
  }));
