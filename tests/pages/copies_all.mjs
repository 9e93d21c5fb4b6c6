// The page and the program agree on all shipped scenarios. This is slow: `tools/test --rest pages` runs it.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { assertSameDifference, assertSameMermaid, assertSamePhi, runOf } from './copies.mjs';

const files = readdirSync('scenarios', { recursive: true }).filter((name) => name.endsWith('.yaml')).sort();

test('Mermaid, φ and the first difference from the scenario before', async (t) => {
  let [before, runs, suspicions] = [null, 0, 0];
  for (const name of files)
    await t.test(name, (own) => {
      const run = runOf(`run-${runs % 2}`, `scenarios/${name}`);
      if (run === null) return own.diagnostic('it has a matrix, or its programs are not installed');
      const other = before ?? run;
      [before, runs] = [run, runs + 1];
      assertSameMermaid(run);
      suspicions += assertSamePhi(run);
      assertSameDifference(run, other, run.account.comparison);
    });
  t.diagnostic(`${runs} of ${files.length} scenarios, ${suspicions} suspicions`);
  assert.ok(runs > files.length * 0.75 && suspicions > 1000);
});
