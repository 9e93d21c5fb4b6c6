// The playground neither loses nor changes what the user has typed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { until } from '../support/until.mjs';
import { faultsOfAccess, open } from './browser.mjs';
import { choose, frames, LAPTOP, outcome, PAGE, PHONE, play, press, scenario, write } from './playing.mjs';
import { browser } from './reports.mjs';

/** @typedef {import('playwright-core').Page} Page */

const SMALL = 'version: 1\nduration: 8s\nnodes: 3\n';
const MINE = `${SMALL}name: mine # not run`;
const LINKED = `${SMALL}name: linked`;

/** @type {(page: Page, text: string) => Promise<void>} */
const assertHolds = (page, text) => until(async () => assert.equal(await scenario(page), text));

/** @type {(page: Page) => Promise<string>} */
async function reload(page) {
  await page.reload();
  return outcome(page);
}

/** @type {(page: Page, name: string, text: string) => Promise<void>} */
async function dropOnEditor(page, name, text) {
  const dataTransfer = await page.evaluateHandle(
    ([file, content]) => {
      const data = new DataTransfer();
      data.items.add(new File([content], file));
      return data;
    },
    [name, text],
  );
  await page.dispatchEvent('.cm-content', 'drop', { dataTransfer });
}

for (const [size, options] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
  test(`typed text outlives a reload, an example, a tour and a dropped file, on a ${size}`, () =>
    play(async (page) => {
      await write(page, MINE);
      await reload(page);
      await assertHolds(page, MINE);
      for (const replace of [
        () => choose(page, 'Examples', 'Without a quorum'),
        () => choose(page, 'Tours', 'Causal order'),
        () => dropOnEditor(page, 'other.yaml', LINKED.replaceAll('\n', '\r\n')).then(() => assertHolds(page, LINKED)),
      ]) {
        await replace();
        await page.waitForSelector('button:text-is("Back to your text")');
        await outcome(page);
        await page.waitForFunction(() => location.hash.includes(window.__viewer.state.linkedScenario.value));
        await reload(page);
        await press(page, 'Back to your text');
        await assertHolds(page, MINE);
      }
      await dropOnEditor(page, 'notes.txt', 'no trace\n');
      await page.waitForSelector('.notice:has-text("notes.txt")');
      await assertHolds(page, MINE);
    }, options));

test('typed text outlives a link, Back and Forward', () =>
  play(async (page) => {
    await write(page, MINE);
    await page.goto(`${PAGE}#scenario=${encodeURIComponent(LINKED)}`);
    await assertHolds(page, LINKED);
    await write(page, `${LINKED}-and-changed`);
    await page.goBack();
    await assertHolds(page, MINE);
    await page.goForward();
    await assertHolds(page, `${LINKED}-and-changed`);
    await page.goto('about:blank');
    await page.goBack();
    await assertHolds(page, `${LINKED}-and-changed`);
  }));

test('typed text outlives shrinking, undo, redo and a text that is pasted over it', () =>
  play(async (page) => {
    const failing = `${MINE}\nexpect: {final_leader: n1}`;
    await write(page, failing);
    await press(page, 'Run');
    assert.match(await press(page, 'Shrink'), /^Shrunk/);
    await page.press('.cm-content', 'Control+z');
    await assertHolds(page, failing);
    await page.press('.cm-content', 'Control+y');
    await press(page, 'Back to your text');
    await write(page, LINKED.replace('8s', '9s'));
    await reload(page);
    await choose(page, 'Your drafts', 'mine');
    await assertHolds(page, failing);
  }));

test('two tabs keep their own texts, also of one draft; a draft can be deleted', () =>
  play(async (page) => {
    await write(page, MINE);
    const other = await page.context().newPage();
    await other.goto(PAGE);
    await press(other, 'Back to your text');
    const endings = new Map([[other, ' there'], [page, ' here']]);
    for (const [tab, ending] of endings) {
      await tab.press('.cm-content', 'Control+End');
      await tab.keyboard.type(ending);
    }
    for (const [tab, ending] of endings) {
      await reload(tab);
      await assertHolds(tab, MINE + ending);
    }
    await page.click('summary:has-text("Your drafts (1)")');
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.click('[aria-label^="Delete mine"]');
    await page.waitForSelector('.drafts', { state: 'detached' });
    await assertHolds(page, `${MINE} here`);
  }));

test('without storage the page keeps the text, says so, and asks before it is left', () =>
  play(async (page) => {
    await page.evaluate(() => {
      Storage.prototype.setItem = () => {
        throw new Error('full');
      };
    });
    await write(page, MINE);
    await choose(page, 'Examples', 'Without a quorum');
    await page.waitForSelector(':text("does not store your text")');
    const asked = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    await (await asked).dismiss();
    await press(page, 'Back to your text');
    await assertHolds(page, MINE);
  }));

test('Enter after a finished word makes a new line, and completes an unfinished one', () =>
  play(async (page) => {
    /** @type {(before: string, word: string, ...keys: string[]) => Promise<string>} */
    const typed = async (before, word, ...keys) => {
      await write(page, before);
      await page.keyboard.type(word);
      await page.waitForTimeout(500);
      for (const key of [...keys, 'Enter']) await page.keyboard.press(key);
      return (await scenario(page)).slice(before.length).replace(/\n */, '\n');
    };
    for (const [before, word] of [
      ['faults:\n  - crash: ', 'random'],
      ['faults:\n  - crash: ', 'lead'], // it may be the name of a node
      ['faults:\n  - crash: ', 'my-lead'],
      ['messages:\n  - type: ', 'ACK'],
      ['messages:\n  - type: ', 'PROBE'],
      ['name: ', 'crash'],
      ['description: it ', 'dies'],
      ['nodes:\n  - ', 'a'],
      ['workload:\n  - topology: ', 'tree'],
    ])
      assert.equal(await typed(before, word), `${word}\n`);
    assert.equal(await typed('group:\n  quorum: ', 'maj'), 'majority');
    assert.equal(await typed('group:\n  ', 'quo'), 'quorum: ');
    assert.equal(await typed('faults:\n  - crash: ', 'lead', 'ArrowDown'), 'leader');
  }));

test('a button adds its fault to any plain list and keeps the comments, or says that it cannot', () =>
  play(async (page) => {
    const [old, added] = ['{at: 1s, pause: n2, for: 1s}', '{at: 0s, crash: n1, for: 5s}'];
    await press(page, 'Add a fault');
    for (const [before, after] of [
      ['faults: # none yet\n', `faults: [${added}] # none yet\n`],
      ['faults: [ # none yet\n  ]\n', `faults: [${added} # none yet\n  ]\n`],
      [`faults: [${old}, ] # one\n`, `faults: [${old}, ${added}, ] # one\n`],
      [`faults:\n# first\n  - ${old} # one\nseed: 2`, `faults:\n# first\n  - ${old} # one\n  - ${added}\nseed: 2`],
      [`faults:\n- &one ${old}\n`, `faults:\n- &one ${old}\n- ${added}\n`],
      [`# faults: [${added}]\nseed: 2`, `# faults: [${added}]\nseed: 2\nfaults:\n  - ${added}`],
      ['description: |\n  faults:\n', `description: |\n  faults:\nfaults:\n  - ${added}\n`],
    ]) {
      await write(page, SMALL + before);
      await page.fill('[name=at]', '0');
      await page.keyboard.press('Tab');
      await page.selectOption('[name=node]', '0');
      assert.match(await press(page, 'Crash'), /^(Passed|Failed)/, before);
      assert.equal(await scenario(page), SMALL + after);
    }
    for (const text of [
      `${SMALL}faults:\n  at: 2s\n  crash: n2\n`,
      `${SMALL}faults: &all [${old}]\n`,
      `${SMALL}<<: {faults: [${old}]}\n`,
      `${SMALL}faults:\n  - {at: 2s, crash: n2\n`,
      'version: 1\nnodes: [a, b]\n',
      '# nothing yet',
    ]) {
      await write(page, text);
      assert.match(await press(page, 'Crash'), /^The fault cannot be added, so the text is unchanged\. \S/, text);
      assert.equal(await scenario(page), text);
    }
  }));

test('a double click adds one fault, also to the text of a link with CRLF', () =>
  play(
    async (page) => {
      await press(page, 'Run this scenario');
      await press(page, 'Add a fault');
      await page.dblclick('button:text-is("Crash")');
      assert.match(await outcome(page), /^Passed/);
      assert.equal(await press(page, 'Crash'), 'The scenario has this fault already.');
      assert.equal(await scenario(page), `${SMALL}faults:\n  - {at: 4s, crash: n1, for: 5s}\n`);
    },
    { url: `${PAGE}#scenario=${encodeURIComponent(SMALL.replaceAll('\n', '\r\n'))}` },
  ));

test('a mistake is shown in the line where its construct began', () =>
  play(async (page) => {
    for (const [line, mistake] of [['nodes 5', "':'"], ['group: {quorum: none', "'{'"], ['name: "x', 'quote']]) {
      await write(page, `version: 1\n${line}\nduration: 10s\nseed: 1\n`);
      await page.waitForSelector(`.advice .error:has-text("${mistake}")`);
      await frames(page);
      assert.match(await page.textContent('.advice .error'), /^2:\d+ error/);
    }
  }));

test('a report keeps what was typed in it, and is shown again after a link and Back', async () => {
  const { page, context, errors } = await open(browser, `file://${file('split.html')}`);
  await press(page, 'Edit and run');
  await write(page, MINE);
  await page.goto(`file://${file('split.html')}#scenario=${encodeURIComponent(LINKED)}`);
  await assertHolds(page, LINKED);
  await page.goBack();
  await assertHolds(page, MINE);
  await reload(page);
  await assertHolds(page, MINE);
  assert.equal(await page.textContent('h1'), 'split-brain');
  assert.deepEqual(errors, []);
  await context.close();
});
