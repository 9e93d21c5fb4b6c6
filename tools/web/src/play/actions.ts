// What the playground does with a scenario: run it, try seeds, shrink it. New work ends the work before it.
import type { TraceAccount } from '../report/account';
import { restore } from '../report/hash';
import { showRun } from '../report/show';
import { linkedScenario, notice, trace, traces } from '../report/state';
import { readTrace } from '../trace/load';
import { differenceText } from '../trace/outcome';
import type { End, Trace } from '../trace/trace';
import { clock } from '../trace/words';
import type { Command, Output, Request, Results } from './engine';
import { encodeScenario } from './link';
import { Simulator } from './simulator';
import { editing, outcome, progress, shownText, task } from './state';
import { editText, openText, text } from './text';
import { noteInVisit } from './visit';
import { withFault, withSeed } from './yaml_edits';

const MOST_RECORDS = 1_000_000;
export const MOST_NODES_TO_SHRINK = 9;
export const SEEDS = 100;

const simulator = new Simulator();

/** Throws an Error with a message for people. */
async function ask<C extends Command>(request: Request<C>, signal: AbortSignal, output?: Output): Promise<Results[C]> {
  const { result, errors, failure } = await simulator.ask(request, output, signal);
  if (errors) throw new Error(`Line ${errors[0]!.line}: ${errors[0]!.message}`);
  if (failure) throw new Error(`The simulator has stopped (${failure}). Download the file and try the program.`);
  return result as Results[C];
}

/** `work` returns what it has come to. False: it has failed or was stopped. */
async function perform(title: string, work: (signal: AbortSignal) => Promise<string>): Promise<boolean> {
  stop();
  const { signal } = (task.value = new AbortController());
  outcome.value = '';
  progress.value = title;
  const end = (words: string, done: boolean): boolean => {
    if (signal.aborted) return false;
    task.value = null;
    outcome.value = words;
    return done;
  };
  return work(signal).then((words) => end(words, true), (problem: Error) => end(problem.message, false));
}

export function stop(): void {
  task.value?.abort();
  task.value = null;
  outcome.value = 'Stopped.';
}

/** The trace is read while the worker makes it. */
async function simulate(scenario: string, signal: AbortSignal): Promise<[TraceAccount, Trace]> {
  let pieces!: ReadableStreamDefaultController<Uint8Array>;
  const stream = new ReadableStream<Uint8Array>({ start: (controller) => void (pieces = controller) });
  const request = { command: 'run', text: scenario, records: MOST_RECORDS } as const;
  const account = ask(request, signal, { trace: (bytes) => pieces.enqueue(bytes) });
  account.then(() => pieces.close(), (problem) => pieces.error(problem));
  const read = readTrace(stream, (records, at) => {
    signal.throwIfAborted();
    progress.value = `Running: ${clock(at, 0)} of virtual time, ${records.toLocaleString('en')} records …`;
  });
  return Promise.all([account, read]);
}

function verdictText({ verdict, expectations = [] }: End, { explanations }: TraceAccount): string {
  if (verdict === 'pass') return explanations.length > 0 ? 'Passed, with the violations that it declares.' : 'Passed.';
  const violated = explanations.find(({ declared, invariant }) => !declared && !invariant.startsWith('expect '));
  if (violated !== undefined) return `Failed: ${violated.invariant} is violated.`;
  const { name, detail } = expectations.find(({ held }) => !held)!;
  return `Failed: ${name === 'faults' ? detail : `${name} does not hold`}.`;
}

async function runAndShow(scenario: string, compared: boolean, signal: AbortSignal): Promise<string> {
  const [account, fresh] = await simulate(scenario, signal);
  const link = await encodeScenario(scenario);
  signal.throwIfAborted();
  showRun(fresh, account, compared);
  shownText.value = scenario;
  linkedScenario.value = link;
  noteInVisit({ hasRun: true });
  if (fresh.end === null)
    return `Cut off at ${clock(fresh.until, 1)}: a page shows ${MOST_RECORDS.toLocaleString('en')} records at most. ` +
      'Choose fewer nodes or a shorter duration, or download the file for the program.';
  const verdict = verdictText(fresh.end, account);
  const before = traces.value[1];
  return before === undefined ? verdict : `${verdict} ${differenceText(fresh, before)}`;
}

/** Runs the scenario of the editor. `compared`: with the run before. */
export function run(compared = true): Promise<boolean> {
  if (trace.value === null && text.value === shownText.value) return runOpened();
  return perform('Running …', (signal) => runAndShow(text.value, compared, signal));
}

/** Runs the scenario that the page was opened with, and shows the view that the address names. */
export function runOpened(): Promise<boolean> {
  const { hash } = location;
  return perform('Running …', async (signal) => {
    const verdict = await runAndShow(shownText.value, false, signal);
    restore(hash);
    return verdict;
  });
}

/** Changes the text only if the decoder accepts it before and afterwards. Else it throws `refusal` and the reason. */
async function change(before: string, edited: () => string, refusal: string, signal: AbortSignal): Promise<void> {
  try {
    await ask({ command: 'check', text: before }, signal);
    const after = edited();
    const { errors } = await simulator.ask({ command: 'check', text: after }, {}, signal);
    if (errors) throw new Error(`The result would be wrong: ${errors[0]!.message}`);
    if (text.value !== before) throw new Error('The scenario was changed meanwhile.');
    editText(after);
  } catch (problem) {
    signal.throwIfAborted();
    notice.value = refusal; // the status may be out of sight
    throw new Error(`${refusal} ${(problem as Error).message}`);
  }
}

/** `fault`: "{at: 1s, crash: n1}". */
export const addFault = (fault: string): Promise<boolean> =>
  perform('Running …', async (signal) => {
    const before = text.value;
    const refusal = 'The fault cannot be added, so the text is unchanged.';
    await change(before, () => withFault(before, fault), refusal, signal);
    if (text.value === before && before === shownText.value) return 'The scenario has this fault already.';
    return runAndShow(text.value, true, signal);
  });

/** The first seed that fails is written into the scenario, and shown. */
export const trySeeds = () =>
  perform('Seed 1 …', async (signal) => {
    const scenario = text.value;
    for (let seed = 1; seed <= SEEDS; ++seed) {
      progress.value = `Seed ${seed} of ${SEEDS} …`;
      if ((await ask({ command: 'judge', text: scenario, seed }, signal)).verdict === 'pass') continue;
      const found = `Seed ${seed} is the first that fails.`;
      await change(scenario, () => withSeed(scenario, seed), `${found} It cannot be written into the text.`, signal);
      return `${found} ${await runAndShow(text.value, true, signal)}`;
    }
    return `All ${SEEDS} seeds pass.`;
  });

export const shrink = () =>
  perform('Shrinking …', async (signal) => {
    const output: Output = { progress: (line) => (progress.value = line) };
    const large = text.value;
    const small = await ask({ command: 'shrink', text: large }, signal, output);
    if (text.value !== large) return 'The scenario was changed meanwhile, so it stays as it is.';
    if (small === null) return 'There is nothing to shrink: no invariant and no expectation fails.';
    openText(small.text);
    await runAndShow(small.text, false, signal);
    return `Shrunk from ${small.from} to ${small.to}. Ctrl+Z in the editor brings the large one back.`;
  });

/** Opens the editor of a report, with the scenario of its trace. */
export const editShownRun = () =>
  perform('Reading the scenario …', async (signal) => {
    const { line, mode } = trace.value!.header;
    editing.value = true;
    shownText.value = await ask({ command: 'edit', text: line }, signal);
    openText(shownText.value);
    return `This is the scenario of the report.${mode === 'live' ? ' It ran live; here it is simulated.' : ''}`;
  });
