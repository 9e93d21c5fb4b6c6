// Whether the engine in the playground does what the program does now. Their bytes are not compared. This is no part of
// `tools/test`, since the playground is not regenerated with each commit: `tools/test --playground` runs it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { file, folder } from '../support/folder.mjs';
import { program } from '../support/program.mjs';
import { element, engine, files, read, traceOf } from './engine.mjs';

const STALE = 'the engine of the playground differs from the program; regenerate it with tools/web/engine/build';

function native(command, text, ...flags) {
  writeFileSync(file('scenario.yaml'), text);
  const options = { cwd: folder, encoding: 'utf8', argv0: 'bellwether' };
  return spawnSync(program, [command, 'scenario.yaml', ...flags], options);
}

test(`all ${files.length} scenarios without programs have the same digest and verdict`, async () => {
  assert.ok(files.length > 200);
  for (const file of files) {
    const text = read('scenarios', file);
    const [wanted] = JSON.parse(native('run', text, '--json').stdout).results;
    const { result } = await engine('judge', text);
    assert.deepEqual({ ...result, wall_s: 0 }, { ...wanted, wall_s: 0 }, `${file}: ${STALE}`);
  }
});

test('traces, stories and explanations are the same', async () => {
  for (const file of ['split-brain.yaml', 'three-to-five.yaml', 'city/partition-during-a-corridor.yaml']) {
    const text = read('scenarios', file);
    native('run', text, '--trace', 'trace', '--report', 'page');
    const { account, trace } = await traceOf(text, 1e6);
    assert.ok(trace === read(folder, 'trace'), `${file}: ${STALE}`);
    const [wanted] = JSON.parse(element(read(folder, 'page'), 'account')).traces;
    assert.deepEqual(account, { ...wanted, save_as: 'scenario.yaml' }, `${file}: ${STALE}`);
  }
});

test('mistakes have the same places and words', async () => {
  const head = 'version: 1\nduration: 9s\n';
  for (const rest of ['nodes: [', 'nodes: 3\nzzzzz: 1', 'nodes: 3\nfaults: [{at: 1, zzzzz: n9}]', '['.repeat(9000)]) {
    const { errors } = await engine('check', head + rest);
    const told = errors.map(({ line, column, message }) => `scenario.yaml:${line}:${column}: ${message}`);
    const firstLines = told.map((text) => text.split('\n')[0]);
    assert.deepEqual(firstLines, native('validate', head + rest).stderr.match(/^scenario.yaml:.*/gm), STALE);
  }
  assert.match((await engine('judge', read('scenarios/programs/broadcast.yaml'))).errors[0].message, /cannot start/);
});

test('the header of each trace gives a scenario to edit, with the same header again', async () => {
  for (const file of files) {
    const { trace: header } = await traceOf(read('scenarios', file), 0);
    const { result: text } = await engine('edit', header);
    const withoutVariant = header.replace(/(?<="repeat":"run scenario\.yaml) --set .*(?= --seed \d+"}$)/m, '');
    assert.equal((await traceOf(text, 0)).trace, withoutVariant, file); // the edited text has it in place of a matrix
  }
});
