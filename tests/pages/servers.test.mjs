// The page of servers shows their sockets and what they send.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { visit } from './reports.mjs';

const run = bellwether('run', 'scenarios/servers/bully.yaml', '--report', file('bully.html'));
const skip = /does not permit|only on Linux/.test(run.stderr) && run.stderr;

test('packets are readable, and there are no panels for clients or suspicions', { skip }, () =>
  visit('bully.html', async (page) => {
    assert.deepEqual(await page.getByRole('tab').allTextContents(), ['Records', 'Logs']);
    const packet = /sends UDP to n\d \(10\.0\.0\.\d:7000 → 10\.0\.0\.\d:7000\): \["n\d", "[A-Z]+"/;
    await page.getByRole('gridcell').filter({ hasText: packet }).first().waitFor();
  }));
