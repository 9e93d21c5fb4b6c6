// The page and the program agree on awkward traces, and on a sample of the shipped scenarios.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { importSource } from './browser.mjs';
import { assertSameDifference, assertSameMermaid, assertSamePhi, runOf, traceIn } from './copies.mjs';

const AWKWARD = [
  '=1+1<b>%%', '%%%{init}%%', 'a;b#c', '-1', '-1+1', '+x', ' @x', "'=x", 'a,"b"', '::error::x', '##[x]', 'é ::a::',
  '\t=x', 'a\nb', 'a\u202eb\u001b[31m', 'HEARTBEAT',
];

function scenario(name, text) {
  writeFileSync(file(`${name}.yaml`), `version: 1\nname: ${name}\n${text}`);
  return file(`${name}.yaml`);
}

test('Mermaid of the page is that of `export`', () => {
  for (const name of ['split-brain', 'late-cause', 'city/two-crashes-one-ambulance']) {
    const run = runOf('run', `scenarios/${name}.yaml`);
    assertSameMermaid(run);
    assertSameMermaid(run, [0, 2]);
  }
  assertSameMermaid(runOf('names', scenario('names', 'duration: 3s\nnodes: [{name: end}, {name: a-x}, {name: b}]')));
});

test('so it is for awkward text', () => {
  const words = AWKWARD.map((text) => `'${JSON.stringify(text).slice(1, -1).replaceAll("'", '\\u0027')}'`);
  const program = `python3 tests/pages/gossip.py x ${words.join(' ')}`;
  const run = runOf('awkward', 'tests/pages/gossip.yaml', '--program', program);
  assert.ok(AWKWARD.every((text) => run.trace.labels.includes(text)));
  assertSameMermaid(run);
});

test('a cell of CSV is that of `run --csv`', async () => {
  const { csvCell } = await importSource('trace/inert.ts');
  for (const text of AWKWARD) {
    writeFileSync(file('named.yaml'), JSON.stringify({ version: 1, name: text, duration: '1s', nodes: 1 }));
    const { stderr } = bellwether('run', file('named.yaml'), '--csv', file('cells.csv'));
    assert.ok(readFileSync(file('cells.csv'), 'utf8').includes(`\n${csvCell(text)},`), `${text}: ${stderr}`);
  }
});

test('φ is that of the nodes, also with other settings, pauses and clocks that drift', () => {
  const faults = `faults:
  - {every: 7s, from: 5s, pause: random, for: 1200ms}
  - {every: 5s, from: 3s, clock: {node: random, drift: -20%}, for: 3s}
  - {at: 30s, crash: n1, for: 2s}`;
  const timing = 'timing: {phi_threshold: 3, phi_acceptable_pause: 0s}\nnetwork: {latency: 10ms..300ms, loss: 5%}';
  const refused = 'nodes: [{name: a}, {name: b, timing: {heartbeat_interval: 2s, phi_threshold: 1}}, {name: c}]';
  for (const more of ['nodes: 3', `nodes: 3\n${faults}`, refused])
    assert.ok(assertSamePhi(runOf('phi', scenario('phi', `duration: 90s\n${timing}\n${more}`))) > 20);
});

test('traces part where `diff` says', () => {
  const text = 'duration: 9s\nnodes: 3\nworkload: [{submit: 2/s}]\nfaults: [{at: 6s, crash: n1}]';
  const restart = scenario('restart', text);
  const run = runOf('restart', restart);
  const lines = readFileSync(run.path, 'utf8').trimEnd().split('\n');
  const changed = (name, all) => {
    writeFileSync(file(name), all.join('\n') + '\n');
    return { path: file(name), trace: traceIn(file(name)) };
  };
  const old = lines.filter((line) => !line.includes('"kind":"store"')).map((line) => line.replace(/,"store":\d+/, ''));
  const others = [
    [true, changed('old', old)],
    [false, changed('old-and-other', old.map((line) => line.replace('"seq":5,', '"seq":99,')))],
    [false, changed('cut', lines.slice(0, -9))],
    [false, changed('verdict', lines.map((line) => line.replace(/"verdict":"\w+"/, '"verdict":"other"')))],
    [false, runOf('seed', restart, '--seed', '2', '--set', 'group.quorum=none')],
    [false, runOf('regions', 'scenarios/three-regions.yaml')],
  ];
  for (const [equal, other] of others)
    for (const pair of [[run, other], [other, run]])
      assert.equal(assertSameDifference(...pair, run.account.comparison).equal, equal, other.path);
});
