// The engine in the playground, and the code that edits scenarios for it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importSource } from './browser.mjs';
import { engine, read, traceOf } from './engine.mjs';

test('a run that reaches the limit has so many records, and no end', async () => {
  const lines = (await traceOf(read('scenarios/leader-crash.yaml'), 5000)).trace.trim().split('\n');
  assert.equal(lines.length, 5001);
  assert.notEqual(JSON.parse(lines.at(-1)).kind, 'end');
});

test('faults and seeds are written into files of any layout', async () => {
  const { withFault, withSeed } = await importSource('play/yaml_edits.ts');
  const head = 'version: 1\nduration: 9s\nnodes: 3';
  const old = '{at: 1s, pause: n2}';
  for (const text of [
    head,
    `${head}  # faults: none\n# the end\n`,
    `faults:\n${head}`,
    `${head}\nfaults: []\nseed: 4  # mine\n`,
    `${head}\nfaults: [${old},]`,
    `faults:\n- ${old}  # first\n\n# more\n${head}`,
    `${head}\nfaults:\n    - at: 1s\n      pause: n2\nname: x\n`,
    `---\n${head}\ndescription: |\n  two\n  lines\n`,
    '{"version": 1, "duration": "9s", "nodes": 3}',
  ]) {
    const changed = withSeed(withFault(text, '{at: 2s, crash: n1}'), 7);
    assert.equal((await engine('check', changed)).errors, undefined, changed);
    const { seed, config } = JSON.parse((await traceOf(changed, 0)).trace);
    assert.deepEqual([seed, ...config.faults.map(({ at }) => at)], /pause/.test(text) ? [7, '1s', '2s'] : [7, '2s']);
    assert.deepEqual(changed.match(/#.*/g), text.match(/#.*/g));
  }
});

test('completion knows where it is in unfinished text', async () => {
  const { placeAfter, keysAt, valuesAt } = await importSource('play/schema.ts');
  for (const [before, wanted] of [
    ['group:\n  quorum: none\n', 'faults'],
    ['group:  # {a: \n  ', 'quorum'],
    ['group: {quorum: ', 'none'],
    ['faults:\n- ', 'crash'],
    ['faults:\n  - at: 1s\n    ', 'crash'],
    ['faults:\n  - {at: 1s, partition: [[n1], [n2]], ', 'for'],
    ['faults: [{at: 1s, disk: {node: n1, fault: ', 'hang'],
    ['network:\n  default:\n    latency: {', 'lognormal'],
  ]) {
    const { path, inValue } = placeAfter(before);
    assert.ok((inValue ? valuesAt : keysAt)(path).includes(wanted), before);
  }
});
