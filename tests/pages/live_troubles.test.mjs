// The live page of a group in trouble: it tells what `bellwether status` tells, and nothing that is no longer known.
import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { Group } from '../support/group.mjs';
import { program } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { faultsOfAccess, launch, open } from './browser.mjs';

const LAPTOP = { width: 1200, height: 768 };
const PHONE = { width: 390, height: 844 };

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

/** A group of its own for the test, and the page of its first member. */
async function watch(t, settings = {}) {
  const group = Object.assign(new Group(), settings);
  t.after(() => group.end());
  await group.start();
  const { page, context } = await open(browser, group.urls[0], { viewport: LAPTOP });
  t.after(() => context.close());
  page.setDefaultTimeout(30_000);
  const says = (selector, text) => page.locator(selector).filter({ hasText: text }).first().waitFor();
  await says('header', / leads/);
  const run = async (words, i, input = '') => {
    const call = promisify(execFile)(program, [...words.split(' '), `127.0.0.1:${group.ports[i]}`]);
    call.child.stdin.end(input);
    return (await call).stdout;
  };
  const restart = async (i, flags) => {
    await group.kill(i);
    group.flags[i] = flags;
    await group.startNode(i, new URL(group.urls[i]).port);
  };
  return { group, page, says, run, restart };
}

/** Waits until the page has exactly the sentences that `status` prints below its table. */
async function assertAsStatus({ page, run }) {
  const read = () => {
    const texts = (within, selector) => [...within.querySelectorAll(selector)].map((one) => one.textContent);
    const remarks = [...document.querySelectorAll('.card')].flatMap((card) =>
      texts(card, '.remark').map((text) => `${card.dataset.member}: ${text}`),
    );
    return [...remarks, ...texts(document, '.verdict, .viewpoint p')];
  };
  await until(async () => {
    const printed = (await run('status', 0)).split('\n').filter((line) => !/ {2}|^voters:|^$/.test(line));
    assert.deepEqual(await page.evaluate(read), printed);
  });
}

/** Nothing is wider than the window or than its card, and the verdict comes first. */
async function assertFits(page) {
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    const overflowing = await page.$$eval('html, .card, .card dd, figure', (all) =>
      all.filter((one) => one.scrollWidth > one.clientWidth + 1).map((one) => one.tagName),
    );
    assert.deepEqual(overflowing, []);
    assert.match(await page.innerText('body'), /^(the group can|nothing heard)/i);
  }
}

const lines = (count) => 'event\n'.repeat(count);

test('a hung disk is called that', { skip: spawnSync('strace').error && 'strace is missing' }, async (t) => {
  const hang = 'strace -Df --seccomp-bpf -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=60s:when=30+';
  const watched = await watch(t, { prefixes: [hang.split(' ')] });
  const { page, says, run } = watched;
  for (let i = 0; i < 50; ++i) await run('submit --to', 2, lines(1));
  await says('[data-member=n1]', /delivers nothing after event \d+.*check its disk/);
  const card = await page.innerText('[data-member=n1]');
  assert.equal(/delivered\s+(\d+)/.exec(card)[1], /after event (\d+)/.exec(card)[1]);
  assert.doesNotMatch(await page.innerText('body'), /hears no quorum/);
  await says('header', 'the group stops if one more voter fails');
  await assertAsStatus(watched);
});

test('a card says why its member is reserved or ignored', async (t) => {
  const watched = await watch(t, { flags: ['', '', '--standby'] });
  const { page, says, restart } = watched;
  await says('[data-member=n3]', 'is reserved because it is on standby');
  await assertAsStatus(watched);
  await restart(1, '--give-back 20s');
  await says('[data-member=n2]', 'ignores n1, whose settings differ: dispatch.give_back is 20s here and 45s there');
  await says('[data-member=n2] .state', 'ignored');
  await assertAsStatus(watched);
  await assertFits(page);
  assert.deepEqual(await faultsOfAccess(page), []);
});

test('the first line says that the group cannot serve, and until when', async (t) => {
  const watched = await watch(t);
  await watched.group.kill(1);
  watched.group.nodes[2].kill('SIGSTOP');
  await watched.says('.verdict', 'the group cannot serve until n2 or n3 returns');
  await assertAsStatus(watched);
  await assertFits(watched.page);
});

test('a page without word from its node says since when, and shows nothing as current', async (t) => {
  const { group, page, says } = await watch(t);
  for (const signal of ['SIGSTOP', 'SIGKILL']) {
    await says('.verdict', 'can serve');
    const sent = Date.now();
    group.nodes[0].kill(signal);
    await says('.verdict', /nothing heard from n1 since \d\d:\d\d:\d\d/);
    const since = /\d\d:\d\d:\d\d/.exec(await page.innerText('.verdict'))[0];
    const moments = [-3, -2, -1, 0, 1].map((seconds) => new Date(sent + 1000 * seconds).toLocaleTimeString('en-GB'));
    assert.ok(moments.includes(since), `${since} is not one of ${moments}`);
    await says('figcaption', 'commits –');
    assert.doesNotMatch((await page.innerText('header')) + (await page.innerText('.overview')), /leads|follow|\bup\b/);
    await assertFits(page);
    group.nodes[0].kill('SIGCONT');
  }
  assert.deepEqual(await faultsOfAccess(page), []);
});

test('a replay is no traffic, on the page, in status.json or in the metrics', async (t) => {
  const { group, page, says, run } = await watch(t);
  const submit = async (count) => {
    const answers = (await run('submit --json --to', 2, lines(count))).trim().split('\n');
    return Math.max(...answers.map((answer) => JSON.parse(answer).seq));
  };
  await says('.verdict', 'n3 leads');
  await says('.feed', `up to #${await submit(300)}`);
  await group.kill(0);
  const last = await submit(200); // which it misses
  await page.evaluate(() => (globalThis.__viewer.history.value = []));
  await group.startNode(0, new URL(group.urls[0]).port);
  const get = (path) => fetch(new URL(path, group.urls[0]));
  const totals = new Set();
  for (const end = Date.now() + 3000; Date.now() < end || totals.size === 0; ) {
    const { rates = {} } = await (await get('status.json')).json();
    assert.ok(!rates.commits && !rates.deliveries, JSON.stringify(rates));
    const metrics = await (await get('metrics')).text();
    for (const [, total] of metrics.matchAll(/^bellwether_(?:committed|delivered)_total\S* (\d+)/gm)) totals.add(total);
  }
  assert.deepEqual([...totals], [String(last)]);
  await says('.feed', new RegExp(`n1 replays \\d+ earlier events, up to #${last}`));
  assert.ok(await page.evaluate(() => globalThis.__viewer.history.value.every((one) => !one.commits)));
  await says('.feed', `n1 delivers #${await submit(1)}`);
});

test('members go by their names, and long ones wrap', async (t) => {
  const [first, second, third, fresh] = ['a', 'b', 'c', 'fresh'].map((start) => start.padEnd(40, 'w'));
  const flags = [`--name ${first} --standby`, `--name ${second} --standby`, `--name ${third}`, `--name ${fresh}`];
  const { group, page, says, run } = await watch(t, { flags });
  await group.kill(2);
  await run(`remove ${third} --to`, 0);
  await group.startNode(3, 0);
  await says('.verdict', `${fresh} leads`);
  await says('.feed', `accepts ${fresh} as leader`);
  await says(`[data-member=${first}] dl`, fresh);
  for (const part of ['.links', '.plots']) await says(part, fresh);
  for (const url of [group.urls[0], group.urls[3]]) {
    await page.goto(url);
    await says('.feed', new RegExp(`${fresh} (as leader|leads)`));
    assert.doesNotMatch(await page.innerText('body'), /place-/);
    await assertFits(page);
  }
});
