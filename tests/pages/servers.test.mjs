// The page of servers shows their sockets and what they send.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { file, program, visit } from './reports.mjs';

const run = spawnSync(program, ['run', 'scenarios/servers/bully.yaml', '--report', file('bully.html')]);
const skip = /does not permit|only on Linux/.test(run.stderr) && String(run.stderr);

test('packets are readable, and there are no panels for clients or suspicions', { skip }, () =>
  visit('bully.html', async (page) => {
    assert.deepEqual(await page.getByRole('tab').allTextContents(), ['Records', 'Logs']);
    const packet = /sends UDP to n\d \(10\.0\.0\.\d:7000 → 10\.0\.0\.\d:7000\): \["n\d", "[A-Z]+"/;
    await page.getByRole('gridcell').filter({ hasText: packet }).first().waitFor();
  }));
