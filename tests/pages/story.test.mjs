// What a report makes of elections, logs, the causal buffer, named events, fates and waits, against its trace.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { faultsOfAccess, importSource, launch, open, showDetails } from './browser.mjs';

const LAPTOP = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' };

const ELECTIONS = `
duration: 30s
nodes: 5
workload: [{submit: 5/s, from: all, start: 2s, stop: 28s}]
faults:
  - {at: 5s, crash: leader, for: 3s}
  - {at: 17s, partition: [[n1, n2, n3], [n4, n5]]}
`;

const HELD_BACK = `
duration: 20s
nodes: [p, q, r, seq]
network: {latency: 1ms..50ms, loss: 0%}
workload:
  - {event: m1, from: p, at: 5s}
  - {event: m2, from: q, at: 5.2s, after: [m1]}
messages:
  - {from: p, to: seq, type: SUBMIT, nth: all, at: 6s}
`;

let browser;
before(async () => (browser = await launch()));
after(() => browser.close());

/** Runs a scenario, and does `act` with the page of its report and with its records. */
async function visit(scenario, act) {
  const [yaml, trace, report] = ['run.yaml', 'run.jsonl', 'run.html'].map(file);
  writeFileSync(yaml, `version: 1${scenario}`);
  const { stderr } = bellwether('run', yaml, '--trace', trace, '--report', report);
  assert.doesNotMatch(stderr, /error/);
  const records = readFileSync(trace, 'utf8').trim().split('\n').map((line) => JSON.parse(line));
  const { page, context, errors } = await open(browser, `file://${report}`, LAPTOP);
  await page.waitForFunction(() => window.__viewer?.drawn !== undefined);
  await showDetails(page);
  await act(page, records);
  assert.deepEqual(errors, []);
  await context.close();
}

const matching = (records, wanted) =>
  records.filter((record) => Object.entries(wanted).every(([field, value]) => record[field] === value));

/** Once the diagram is drawn. */
const seen = (page) =>
  page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const { state, layout, holds } = window.__viewer;
    return { ...state.view.value, layout, holds };
  });

async function clickLine(page, text) {
  await page.locator('.story button', { hasText: text }).first().click();
  return seen(page);
}

/** The window has both times, and only a margin besides. */
function assertFrames({ from, to }, first, last) {
  const margins = [first - from, to - last].map((margin) => margin / (last - first));
  assert.ok(margins.every((margin) => margin > 0.02 && margin < 0.2), `${from}..${to} frames ${first}..${last}`);
}

/** The texts of the diagram as the browser lays them out, with their visible area. */
const labelsOf = (page) =>
  page.evaluate(() => {
    const host = document.body.appendChild(document.createElement('div'));
    host.innerHTML = window.__viewer.exportSvg();
    const labels = [...host.querySelectorAll('text')].map((label) => {
      const { x, width } = label.getBBox();
      const half = label.getAttribute('font-size') / 2;
      const y = Number(label.getAttribute('y'));
      const area = (label.closest('g')?.previousElementSibling.firstChild ?? host.querySelector('rect')).getBBox();
      const whole = x >= area.x && x + width <= area.x + area.width && y - half >= area.y - 1;
      const [top, bottom] = [y - half + 0.5, Math.min(y + half - 0.5, area.y + area.height)]; // lanes may scroll
      return { text: label.textContent, left: x, right: x + width, top, bottom, whole };
    });
    host.remove();
    return labels.filter(({ top, bottom }) => top < bottom);
  });

async function assertLegible(page, ...wanted) {
  const labels = await labelsOf(page);
  const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  assert.deepEqual(labels.filter((label) => !label.whole || labels.some((other) => overlap(label, other))), []);
  const texts = labels.map(({ text }) => text);
  for (const text of wanted) assert.ok(texts.some((one) => text.test(one)), `${text} is among ${texts}`);
}

test('the line of a new leader frames its election, with legible labels', () =>
  visit(ELECTIONS, async (page, records) => {
    const accepted = (leader, epoch, nodes) =>
      Math.max(...nodes.map((node) => matching(records, { kind: 'leader', node, leader, epoch })[0].at));
    const [crash] = matching(records, { kind: 'crash' });
    const { epoch } = matching(records, { kind: 'role', role: 'leader', node: 'n3' })[0];
    const suspicion = matching(records, { kind: 'suspect', peer: 'n5' }).find(({ at }) => at > 17e9);
    for (const words of [[/^CLAIM$/, /^COORDINATOR$/], []]) {
      assertFrames(await clickLine(page, 'n4 leads epoch 2'), crash.at, accepted('n4', 2, ['n1', 'n2', 'n3']));
      await assertLegible(page, /^leader · epoch 2$/, ...words);
      const { from, to } = await clickLine(page, `n3 leads epoch ${epoch}`);
      const last = accepted('n3', epoch, ['n1', 'n2']);
      assertFrames({ from, to }, from < 17e9 ? 17e9 : suspicion.at, last);
      await assertLegible(page);
      await page.keyboard.press('0');
      await assertLegible(page);
      assert.equal(await page.locator('.toolbar').count(), words.length > 0 ? 1 : 0);
      await page.click('button:text-is("Details")');
    }
  }));

/** From the submit of each event to its ack, and until the last node has delivered it for the first time. */
function waitsIn(records) {
  const [acks, deliveries] = ['ack', 'deliver'].map((kind) => matching(records, { kind }));
  return matching(records, { kind: 'submit' }).map(({ at, event }) => {
    const own = matching(deliveries, { event });
    const firsts = own.filter((one) => own.find(({ node }) => node === one.node) === one);
    return { at, ack: matching(acks, { event })[0]?.at - at, delivery: firsts.at(-1)?.at - at };
  });
}

// Without clients, nobody submits an event again, so some are never acknowledged.
test('the plot of the waits has a mark at the time and the wait of each event, and no other', () =>
  visit(ELECTIONS.replace('from: all', 'from: all, clients: 0'), async (page, records) => {
    await page.click('button:text-is("Details")');
    await page.click('button:text-is("Plot the waits")');
    const where = async (text, axis) => Number(await page.getAttribute(`.latency text:text-is("${text}")`, axis));
    const [start, later] = [await where('0 s', 'x'), await where('20 s', 'x')];
    const [milli, second] = [await where('1 ms', 'y'), await where('1 s', 'y')];
    const x = (at) => start + ((later - start) * at) / 20e9;
    const y = (wait) => milli + ((second - milli) * Math.log10(wait / 1e6)) / 3;
    const never = await where('never', 'y');
    const waits = waitsIn(records);
    const unacknowledged = waits.filter(({ ack }) => Number.isNaN(ack));
    for (const [series, wanted] of Object.entries({
      ok: waits.filter(({ ack }) => ack > 0).map(({ at, ack }) => [x(at), y(ack)]),
      delivered: waits.filter(({ delivery }) => delivery > 0).map(({ at, delivery }) => [x(at), y(delivery)]),
      wrong: unacknowledged.map(({ at }) => [x(at), never]),
    })) {
      const path = await page.getAttribute(`.latency path.${series}`, 'd');
      const marks = [...path.matchAll(/M(\d+) (\d+)/g)].map((mark) => mark.slice(1).map(Number));
      const apartFrom = (others) => ([a, b]) => !others.some(([c, d]) => Math.hypot(a - c, b - d) < 0.75);
      assert.ok(wanted.length > 10, series);
      assert.deepEqual([wanted.filter(apartFrom(marks)), marks.filter(apartFrom(wanted))], [[], []], series);
    }
    assert.match(await page.textContent('.latency-head'), new RegExp(`× ${unacknowledged.length} without an ack`));
    assert.equal(await page.locator('.latency .fault').count(), 2);
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.click('.latency', { position: { x: x(unacknowledged[5].at), y: never } });
    assert.equal(await page.evaluate(() => window.__viewer.state.cursor.value), unacknowledged[5].at);
  }));

test('a held event has a bar from its hold to its release, and keeps its name', () =>
  visit(HELD_BACK, async (page, records) => {
    const [[hold], [release]] = ['hold', 'release'].map((kind) => matching(records, { kind, name: 'm2' }));
    const lines = await page.evaluate(() => window.__viewer.state.shownAccount.value.story);
    for (const { text } of lines.filter(({ kind }) => kind === 'hold' || kind === 'release')) {
      await page.keyboard.press('0');
      assertFrames(await clickLine(page, text), hold.at, release.at);
    }
    const { from, to, layout, holds } = await seen(page);
    const time = (x) => Math.round(from + ((to - from) * (x - layout.left)) / (layout.right - layout.left));
    const bars = holds.map(({ x, end, longest }) => [time(x), time(end), longest.lane]);
    assert.deepEqual(bars, [[hold.at, release.at, 3]]);
    await assertLegible(page, new RegExp(`^m2 waits for m1 · ${Math.round(release.waited / 1e6)} ms$`), /^held back$/);
    await assertLegible(page, new RegExp(`^${matching(records, { kind: 'fate' })[0].text}$`));

    await clickLine(page, 'q submits m2');
    assert.match(await page.textContent('.sentence'), /q submits m2 \(q:1\), which depends on m1$/);
    await page.click('button:text-is("Follow m2")');
    const shown = () =>
      page.evaluate(() => Array.from(window.__viewer.state.places.value, (place) => window.__viewer.what(place)));
    const texts = await shown();
    assert.equal(texts.filter((text) => /\bm2\b/.test(text)).length, matching(records, { event: 'q:1' }).length);
    assert.ok(texts.some((text) => text.includes(`${(Math.floor(release.waited / 1e6) / 1e3).toFixed(3)} s`)));
    assert.match(await page.evaluate(() => window.__viewer.mermaid()), /Note over p: delivers m2 as no\. 3/);
    for (const query of ['event:q:1', 'm2', 'q:1']) {
      await page.fill('#search', query);
      await page.waitForFunction((text) => window.__viewer.state.query.value === text, query);
      // The row of a message that carries m2 has that word, too.
      const isCarrier = (text) => query === 'm2' && /^sends \w+ to \w+ with .*\bm2\b/.test(text);
      assert.deepEqual((await shown()).filter((text) => !isCarrier(text)), texts, query);
    }
  }));

test('the many holds of a run under load share a bar', () =>
  visit(readFileSync('scenarios/late-cause.yaml', 'utf8').split('version: 1')[1], async (page, records) => {
    const count = matching(records, { kind: 'hold' }).length;
    await page.keyboard.press('0');
    const { holds } = await seen(page);
    assert.equal(holds.reduce((sum, bar) => sum + bar.count, 0), count);
    assert.ok(count > 20 && holds.length < count / 2, `${holds.length} bars for ${count} holds`);
    assert.ok(holds.every((bar, i) => i === 0 || bar.x > holds[i - 1].end));
    await assertLegible(page);
  }));

const { Trace } = await importSource('trace/trace.ts');

/** Of nodes a and b, with a record for each `[at, kind, more fields]`. */
function traceOf(...records) {
  const trace = new Trace({ nodes: [{ name: 'a' }, { name: 'b' }], config: {} });
  for (const [at, kind, more] of records) trace.add(JSON.stringify({ kind, at, node: 'a', ...more }));
  return trace;
}

test('a hold without a release ends with the leadership of its node, or with the trace', async () => {
  const { readHolds } = await importSource('trace/holds.ts');
  for (const [kind, more, to] of [
    ['crash', {}, 1],
    ['restart', {}, 1],
    ['role', { role: 'follower' }, 1],
    ['role', { role: 'leader' }, 2],
    ['crash', { node: 'b' }, 2],
    ['release', { event: 'b:2' }, 2],
  ])
    assert.deepEqual(readHolds(traceOf([1, 'hold', { event: 'b:1' }], [2, kind, more])), [{ lane: 0, from: 0, to }]);
  const shortened = Object.assign(traceOf([1, 'hold', { event: 'b:1' }], [2, 'end']), { gaps: { release: 2 } });
  assert.deepEqual(readHolds(shortened), []);
});

test('a fate is momentary, lasts until its time, or lasts to the end', async () => {
  const { readFaults } = await importSource('diagram/faults.ts');
  const trace = traceOf([1, 'fate'], [2, 'fate', { until: 5 }], [3, 'fate', { until: null }], [9, 'log']);
  const periods = readFaults(trace).map(({ from, to, until }) => [from, to, until]);
  assert.deepEqual(periods, [[0, 0, 1], [1, 3, 5], [2, 3, 9]]);
});

test('a fault ends when the account says so', async () => {
  const { readFaults } = await importSource('diagram/faults.ts');
  const fault = (name, nodes) => ({ name, nodes, fault: 0 });
  const trace = traceOf([1, 'fault', fault('isolate', ['a'])], [2, 'fault', fault('calm', ['a'])], [9, 'log']);
  const ends = (spans) => readFaults(trace, spans).map(({ until }) => until);
  assert.deepEqual(ends([{ from: 1, to: null }, { from: 2, to: 2 }]), [9, 2]);
  assert.deepEqual(ends([{ from: 1, to: 2 }, { from: 2, to: 2 }]), [2, 2]);
});

test('where the deliveries of a shortened trace end, no wait for the last one is made up', async () => {
  const { readWaits } = await importSource('latency/waits.ts');
  const [first, second, third] = [1, 2, 3].map((seq) => ({ event: `a:${seq}`, seq }));
  const trace = traceOf(
    [10, 'submit', first], [11, 'ack', first], [12, 'deliver', first], [15, 'deliver', { ...first, node: 'b' }],
    [20, 'submit', second], [22, 'ack', second], [23, 'deliver', second],
    [30, 'submit', third], [33, 'ack', third], [40, 'end'],
  );
  const waits = readWaits(Object.assign(trace, { gaps: { deliver: 24 } }));
  assert.deepEqual(waits.acknowledged.map(({ wait }) => wait), [1, 2, 3]);
  assert.deepEqual([waits.delivered, waits.deliveriesEnd], [[{ place: 0, wait: 5 }], 23]);
});

const CUT_OFF = `
duration: 40s
nodes: 9
workload: [{submit: 30/s, from: all, start: 2s, stop: 36s}]
faults:
  - {at: 10s, partition: [[n8, n9], [n1, n2, n3, n4, n5, n6, n7]], for: 8s}
  - {at: 25s, power_off: n2, for: 2s}
  - {at: 30s, disk: {node: n3, fault: hang}, for: 3s}
`;

/** For each node, its entries from #1 on and how far they are committed, by the records up to this time. */
function logsIn(records, until) {
  const logs = {};
  for (const { kind, at, node, seq, event, epoch } of records) {
    if (at > until) break;
    if (kind === 'start' || kind === 'restart') logs[node] = { entries: [], committed: 0 };
    if (kind === 'store') logs[node].entries.splice(seq - 1, Infinity, `${event}e${epoch}`);
    if (kind === 'deliver' || kind === 'commit') logs[node].committed = Math.max(logs[node].committed, seq);
  }
  return logs;
}

const shownEntries = (page, selector) =>
  page.$$eval(`.logs .entries ${selector}`, (all) =>
    all.map((entry) => ({
      node: entry.closest('tr').firstChild.textContent,
      seq: Number(entry.parentElement.dataset.seq),
      text: entry.textContent,
      committed: entry.classList.contains('committed'),
    })));

test('the logs of nine nodes with a thousand entries are those of the records, also where entries are replaced', () =>
  visit(CUT_OFF, async (page, records) => {
    await page.click('button:text-is("Details")');
    await page.click('button:text-is("Show the logs")');
    for (const at of [5.004e9, 11e9, 17e9, 26e9, 32e9, 40e9]) {
      await page.evaluate((time) => (window.__viewer.state.cursor.value = time), at);
      await seen(page);
      const logs = logsIn(records, at);
      const shown = await shownEntries(page, '.entry:not(.replaced)');
      const numbers = [...new Set(shown.map(({ seq }) => seq))].sort((a, b) => a - b);
      const wanted = Object.entries(logs).flatMap(([node, { entries, committed }]) =>
        numbers.filter((seq) => seq <= entries.length)
          .map((seq) => ({ node, seq, text: entries[seq - 1], committed: seq <= committed })));
      assert.deepEqual(shown, wanted, `at ${at}`);
      for (const { entries } of Object.values(logs)) assert.ok(numbers.includes(entries.length), `an end at ${at}`);
      assert.equal((await page.locator('.logs td.differs').count()) > 0, at === 17e9);
    }
    assert.ok(logsIn(records, 40e9).n1.entries.length > 1000);
    const { bottom, right } = await page.$eval('.logs .entries', (table) => table.getBoundingClientRect().toJSON());
    assert.ok(bottom <= 768 && right <= 1366, `${right} × ${bottom}`);

    await page.click('button:text-is("Where entries are replaced")');
    const [dropped] = await shownEntries(page, '.replaced');
    assert.equal(dropped.text, logsIn(records, 17e9)[dropped.node].entries[dropped.seq - 1]);
    assert.deepEqual(await faultsOfAccess(page), []);
    await page.click('button:text-is("Step back")');
    assert.deepEqual(await shownEntries(page, '.replaced'), []);
  }));

test('the logs list what the leader holds back, for as long as it does', () =>
  visit(HELD_BACK, async (page, records) => {
    await page.click('#tab-logs');
    await page.evaluate(() => (window.__viewer.state.cursor.value = 5.9e9));
    await page.waitForSelector('.holds :text("seq holds m2 back: it waits for m1")');
    while ((await page.locator('.holds').count()) > 0) await page.click('button:text-is("Step on")');
    const [release] = matching(records, { kind: 'release' });
    assert.equal(await page.evaluate(() => window.__viewer.state.cursor.value), release.at);
  }));

test('a stall has a bar from the last ack to the next, and a disk that hangs a label', () =>
  visit(CUT_OFF, async (page, records) => {
    const acks = matching(records, { kind: 'ack' }).map(({ at }) => at);
    const next = acks.find((at, i) => at - acks[i - 1] > 1e9);
    const [stall, ...others] = await page.evaluate(() => window.__viewer.state.shownAccount.value.stalls);
    assert.deepEqual([stall.to, others], [next, []]);
    assert.ok(Math.abs(stall.from - acks.findLast((at) => at < next)) < 0.04e9);
    await assertLegible(page, /^unserved$/, /^its disk hangs$/);
    const { from, to } = await clickLine(page, 'nothing was acknowledged');
    assertFrames({ from, to }, stall.from, stall.to);
    await assertLegible(page, /^nobody is served for \d\.\d+ s$/);
  }));
