// The playground as a visitor uses it, from the disk: the steps that its tests share.
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { open } from './browser.mjs';
import { browser } from './reports.mjs';

/** @typedef {import('playwright-core').Page} Page */

export const PAGE = `file://${resolve('scenarios/playground.html')}`;
export const LAPTOP = { viewport: { width: 1200, height: 768 } };
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** @type {(page: Page) => Promise<void>} */
export const frames = (page) => page.evaluate(() => new Promise((go) => requestAnimationFrame(() => setTimeout(go))));

/** @type {(page: Page) => Promise<string>} */
export const scenario = (page) =>
  page.$$eval('.cm-line', (lines) => lines.map((line) => line.textContent).join('\n'));

/**
 * What the work has come to.
 * @type {(page: Page) => Promise<string>}
 */
export async function outcome(page) {
  await page.waitForSelector('.status[data-busy=false]');
  await frames(page);
  return page.textContent('.status');
}

/** @type {(page: Page, name: string) => Promise<string>} */
export async function press(page, name) {
  await page.click(`button:text-is("${name}")`);
  return outcome(page);
}

/** @type {(page: Page, menu: string, choice: string) => Promise<string>} */
export async function choose(page, menu, choice) {
  await page.click(`summary:has-text("${menu}")`);
  await page.click(`.choices button:has-text("${choice}")`);
  return outcome(page);
}

/** @type {(page: Page, text: string) => Promise<void>} */
export async function write(page, text) {
  await page.press('.cm-content', 'Control+a');
  await page.keyboard.insertText(text);
}

/**
 * In a new profile. Nothing may go wrong, and nothing but the file may be asked for.
 * @type {(act: (page: Page) => Promise<void>, options?: object) => Promise<void>}
 */
export async function play(act, { url = PAGE, ...options } = {}) {
  const { page, context, errors, requests } = await open(browser, url, options);
  try {
    await outcome(page);
    await act(page);
    assert.deepEqual(errors, []);
    assert.deepEqual([...new Set(requests.filter((one) => !one.startsWith('blob:')))], [PAGE]);
  } finally {
    await context.close();
  }
}
