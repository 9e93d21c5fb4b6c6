// `bellwether city` as a user has it: a terminal and a page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { importSource, launch, open } from './browser.mjs';

test('a city starts, shows corridors, outlives its leader and leaves nothing behind', async (t) => {
  const [folder, browser] = [mkdtempSync(join(tmpdir(), 'bellwether-city-')), await launch()];
  const options = { env: { TMPDIR: folder, HOME: folder }, stdio: ['pipe', 'pipe', 'inherit'] };
  const city = spawn(process.env.BELLWETHER, ['city', '--down', '1s', '--for', '2m'], options);
  t.after(() => (city.kill('SIGKILL'), rmSync(folder, { recursive: true }), browser.close()));
  const lines = createInterface({ input: city.stdout })[Symbol.asyncIterator]();
  const says = async (pattern) => {
    for (let line; !(line = await lines.next()).done; ) if (pattern.test(line.value)) return pattern.exec(line.value);
    assert.fail(`it has not said ${pattern}`);
  };

  const { page, errors } = await open(browser, (await says(/http:\S+/))[0]);
  await says(/n3 leads/);
  city.stdin.write('c\n');
  for (const sight of ['.car[data-name="yours/1"]', '.lamp.GREEN', 'polyline.corridor'])
    await page.waitForSelector(sight, { state: 'attached' });
  city.stdin.write('\n');
  for (const pattern of [/n3 is dead/, /n2 leads/, /n3 leads/]) await says(pattern);
  assert.deepEqual(errors, []);

  const children = readdirSync('/proc').filter((id) => /^\d+$/.test(id) && parentOf(id) === city.pid);
  assert.equal(children.length, 3 + 36 + 7); // nodes, lamps, other clients
  city.kill('SIGINT');
  assert.deepEqual(await once(city, 'exit'), [130, null]);
  assert.deepEqual([...readdirSync(folder), ...children.filter((id) => existsSync(`/proc/${id}`))], []);
});

test('a unit that has not said yet where it is does not squeeze the others into a corner of the map', async () => {
  const { Streets } = await importSource('city/streets.ts');
  const positions = [[0, 0], [48_770_000, 9_190_000], [48_790_000, 9_170_000]];
  const points = positions.map(new Streets(0, positions).point);
  assert.deepEqual(points.flat().map((value) => value.toFixed(1)), ['0.0', '0.0', '2.3', '-0.3', '-0.3', '2.3']);
});

function parentOf(id) {
  try {
    return Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]);
  } catch {
    return 0; // it has just ended
  }
}
