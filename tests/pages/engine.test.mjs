// Whether the engine in the playground still does what the program does. Their bytes are not compared.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { importSource } from './browser.mjs';

const STALE = 'the engine of the playground differs from the program; make it anew with tools/web/engine/build';
const program = resolve(process.env.BELLWETHER ?? 'build/release/bellwether');
const folder = mkdtempSync(join(tmpdir(), 'bellwether-engine-'));
after(() => rmSync(folder, { recursive: true }));

const read = (...path) => readFileSync(join(...path), 'utf8');
const element = (page, id) => new RegExp(`id="${id}">([^<]*)`).exec(page)[1];
const code = gunzipSync(Buffer.from(element(read('scenarios/playground.html'), 'engine'), 'base64'));
const module = await WebAssembly.compile(code);
const { callEngine } = await importSource('play/engine.ts');
const engine = (command, text, more = {}, output = {}) => callEngine(module, { command, text, ...more }, output);

function native(command, text, ...flags) {
  writeFileSync(join(folder, 'scenario.yaml'), text);
  const options = { cwd: folder, encoding: 'utf8', argv0: 'bellwether' };
  return spawnSync(program, [command, 'scenario.yaml', ...flags], options);
}

async function traceOf(text, records) {
  const pieces = [];
  const { result } = await engine('run', text, { records }, { trace: (bytes) => pieces.push(bytes) });
  return { account: result, trace: Buffer.concat(pieces).toString() };
}

const files = readdirSync('scenarios', { recursive: true }).filter((file) => /^(?!programs).*\.yaml$/.test(file));

test(`all ${files.length} scenarios without programs have the same digest and verdict`, async () => {
  assert.ok(files.length > 200);
  for (const file of files) {
    const text = read('scenarios', file);
    const [wanted] = JSON.parse(native('run', text, '--json').stdout).results;
    const { result } = await engine('judge', text);
    assert.deepEqual({ ...result, wall_s: 0 }, { ...wanted, wall_s: 0 }, `${file}: ${STALE}`);
  }
});

test('the header of each trace gives a scenario to edit, with the same header again', async () => {
  for (const file of files) {
    const { trace: header } = await traceOf(read('scenarios', file), 0);
    const { result: text } = await engine('edit', header);
    assert.equal((await traceOf(text, 0)).trace, header, file);
  }
});

test('traces, stories and explanations are the same', async () => {
  for (const file of ['split-brain.yaml', 'three-to-five.yaml', 'city/partition-during-a-corridor.yaml']) {
    const text = read('scenarios', file);
    native('run', text, '--trace', 'trace', '--report', 'page');
    const { account, trace } = await traceOf(text, 1e6);
    assert.ok(trace === read(folder, 'trace'), `${file}: ${STALE}`);
    assert.deepEqual([account], JSON.parse(element(read(folder, 'page'), 'account')).traces, `${file}: ${STALE}`);
  }
});

test('mistakes have the same places and words', async () => {
  const head = 'version: 1\nduration: 9s\n';
  for (const rest of ['nodes: [', 'nodes: 3\nzzzzz: 1', 'nodes: 3\nfaults: [{at: 1, zzzzz: n9}]', '['.repeat(9000)]) {
    const { errors } = await engine('check', head + rest);
    const told = errors.map(({ line, column, message }) => `scenario.yaml:${line}:${column}: ${message}`);
    assert.deepEqual(told, native('validate', head + rest).stderr.match(/^scenario.yaml:.*/gm), STALE);
  }
  assert.match((await engine('judge', read('scenarios/programs/broadcast.yaml'))).errors[0].message, /cannot start/);
});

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
