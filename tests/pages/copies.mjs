// Holds what the page works out from a trace against what the program says of the same trace.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { file } from '../support/folder.mjs';
import { bellwether } from '../support/program.mjs';
import { importSource } from './browser.mjs';

const { Trace } = await importSource('trace/trace.ts');
const { mermaid } = await importSource('trace/mermaid.ts');
const { curve, detectorHistory } = await importSource('trace/phi.ts');
const compare = await importSource('trace/compare.ts');

const MOST_MESSAGES = 100_000;

export function traceIn(path) {
  const [line, ...records] = readFileSync(path, 'utf8').trimEnd().split('\n');
  const trace = new Trace({ ...JSON.parse(line), line });
  for (const record of records) trace.add(record);
  return trace;
}

/** The run as a page has it; null if the scenario does not make a single run here. */
export function runOf(name, scenario, ...flags) {
  const [path, page] = [file(`${name}.jsonl`), file(`${name}.html`)];
  if (bellwether('run', scenario, ...flags, '--trace', path, '--report', page).status > 1) return null;
  const [account] = JSON.parse(/id="account">([^<]*)/.exec(readFileSync(page, 'utf8'))[1]).traces;
  return { path, account, trace: traceIn(path) };
}

/** Of a long run, as much as `export` takes. */
export function assertSameMermaid({ path, trace }, lanes = [...trace.nodes.keys()]) {
  const places = [...Array(trace.size).keys()];
  const arrivals = places.filter((place) => ['recv', 'drop'].includes(trace.kindOf(place)));
  const end = trace.at[arrivals[MOST_MESSAGES]] ?? trace.until + 1;
  const part = ['--until', `${end}ns`, '--nodes', lanes.map((lane) => trace.nodes[lane]).join()];
  const { stdout, stderr } = bellwether('export', path, '--to', 'mermaid', '--messages', `${MOST_MESSAGES}`, ...part);
  const made = mermaid(trace, places.slice(0, trace.first(end)), lanes, Infinity).split('\n');
  for (const [i, line] of stdout.split('\n').entries()) assert.equal(made[i], line, `line ${i + 1} ${stderr}`);
  assert.equal(made.length, stdout.split('\n').length);
}

/** Then the record of a suspicion may wait for a sync, while φ goes on rising. */
function hasHadDiskFault(trace, node, until) {
  const isOfDisk = ({ kind, name, nodes }) => kind === 'fault' && name === 'disk' && nodes.includes(trace.nodes[node]);
  return [...trace.rare.values()].some((record) => record.at <= until && isOfDisk(record));
}

/** Returns the number of suspicions that it has checked. */
export function assertSamePhi({ trace, account: { detectors, gaps } }) {
  if (detectors === undefined || gaps !== undefined) return 0;
  const histories = new Map();
  let checked = 0;
  for (let place = 0; place < trace.size; ++place) {
    const told = trace.kindOf(place) === 'suspect' ? trace.fields(place).phi_milli / 1000 : 0;
    if (told === 0) continue; // a connection that breaks is no silence
    const [node, at] = [trace.node[place], trace.at[place]];
    const { threshold } = detectors.nodes[node];
    if (threshold === undefined) continue; // the plot of a fixed timeout shows seconds
    if (!histories.has(node)) histories.set(node, detectorHistory(trace, detectors, node));
    const history = histories.get(node);
    const [drawn] = curve(history, history.peers.find(({ peer }) => peer === trace.peer[place]), at - 1, at, 1);
    const top = 1.5 * threshold; // of the plot
    const error = Math.min(drawn, top) - Math.min(told, top);
    assert.ok(error > -0.02 && (error < 0.02 || hasHadDiskFault(trace, node, at)), `${drawn} for ${told} at ${at}`);
    ++checked;
  }
  return checked;
}

/** Returns what `diff` says. */
export function assertSameDifference(a, b, rules) {
  const wanted = JSON.parse(bellwether('diff', a.path, b.path, '--json').stdout);
  const parting = compare.firstDifference(a.trace, b.trace, rules);
  assert.equal(parting && compare.lineNumberOf(a.trace, parting), wanted.line);
  const inOrder = (fields) => [...fields].sort((one, other) => one.field.localeCompare(other.field));
  assert.deepEqual(inOrder(compare.headerDifferences(a.trace, b.trace, rules)), inOrder(wanted.header));
  if (wanted.a && wanted.b) assert.deepEqual([...compare.differing(wanted.a, wanted.b, rules)], wanted.differs);
  return wanted;
}
