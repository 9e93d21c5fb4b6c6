// `bellwether city` as a user has it: a terminal and a page.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { emptyFolder } from '../support/folder.mjs';
import { program } from '../support/program.mjs';
import { faultsOfAccess, importSource, launch, open } from './browser.mjs';

test('a city starts, shows corridors, outlives its leader and leaves nothing behind', async (t) => {
  const [folder, browser] = [emptyFolder(), await launch()];
  const options = { env: { TMPDIR: folder, HOME: folder }, stdio: ['pipe', 'pipe', 'inherit'] };
  const city = spawn(program, ['city', '--down', '3s', '--for', '2m'], options);
  t.after(() => (city.kill('SIGKILL'), browser.close()));
  const lines = createInterface({ input: city.stdout })[Symbol.asyncIterator]();
  const says = async (pattern) => {
    for (let line; !(line = await lines.next()).done; ) if (pattern.test(line.value)) return pattern.exec(line.value);
    assert.fail(`it has not said ${pattern}`);
  };

  const [url] = await says(/http:\S+/);
  const { page, errors } = await open(browser, url);
  await says(/n3 leads/);
  await assertGuarded(browser, url);
  city.stdin.write('c\n');
  for (const sight of ['.car[data-name="yours/1"]', '.lamp.GREEN', 'polyline.corridor'])
    await page.waitForSelector(sight, { state: 'attached' });
  city.stdin.write('\n');
  for (const pattern of [/n3 is dead/, /n2 leads/, /n3 leads/]) await says(pattern);
  assert.doesNotMatch(await page.innerText('.feed'), /replays/); // n1 has founded the group
  assert.doesNotMatch(await page.innerText('.feed'), /yours\/2/, 'a refused request has crashed a car');
  await page.click('button:text-is("Crash a car")');
  await page.waitForSelector('.car[data-name="yours/2"]', { state: 'attached' });
  const meanwhile = await page.locator('button:text-is("Kill the leader (n3)")').evaluate(async (button) => {
    button.click();
    await new Promise((resolve) => setTimeout(resolve, 700)); // n2 leads by now, but a second click is not for it
    button.click();
    return [button.textContent, button.disabled];
  });
  assert.deepEqual(meanwhile, ['n3 is killed', true]);
  assert.equal(await page.textContent('.lamp.unknown'), 'R');
  await says(/n3 is dead.*lamps turn red/);
  assert.equal((await says(/n2 is dead|n3 restarts/))[0], 'n3 restarts');
  await says(/n3 leads/);
  assert.deepEqual(await faultsOfAccess(page), []);
  assert.deepEqual(errors, []);

  const children = readdirSync('/proc').filter((id) => /^\d+$/.test(id) && parentOf(id) === city.pid);
  assert.equal(children.length, 3 + 36 + 7); // nodes, lamps, other clients
  for (const id of children) assert.ok(!readFileSync(`/proc/${id}/cmdline`, 'utf8').includes(secretOf(url)));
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

const secretOf = (url) => /#secret=([0-9a-f]{32})$/.exec(url)[1];

/** Only a POST with the secret acts, and only a page with the secret has the buttons. */
async function assertGuarded(browser, url) {
  const secret = secretOf(url);
  const status = async (path, method, shown) => {
    const headers = shown === undefined ? {} : { Authorization: `Bearer ${shown}` };
    return (await fetch(new URL(path, url), { method, headers })).status;
  };
  for (const path of ['city/crash-car', 'city/kill-leader']) {
    for (const wrong of [undefined, '', secret.slice(0, -1), '0'.repeat(32)])
      assert.equal(await status(path, 'POST', wrong), 403);
    assert.equal(await status(path, 'GET', secret), 404);
    assert.equal(await status(path, 'OPTIONS', secret), 405); // the preflight of another site
  }
  for (const query of ['', '?node=', '?node=n3%0Ac'])
    assert.equal(await status(`city/kill-leader${query}`, 'POST', secret), 400);
  for (const path of ['/', 'status.json', 'metrics'])
    assert.ok(!(await (await fetch(new URL(path, url))).text()).includes(secret));
  const { page, context } = await open(browser, url.replace(secret, 'wrong'));
  await page.waitForSelector('header [role=alert]');
  assert.equal(await page.locator('header button').count(), 0);
  await page.goto(url);
  await page.waitForSelector('header button');
  await context.close();
}

function parentOf(id) {
  try {
    return Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]);
  } catch {
    return 0; // it has just ended
  }
}
