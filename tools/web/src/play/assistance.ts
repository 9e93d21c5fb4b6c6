// What the editor knows about scenarios: completion and meanings from the schema, mistakes from the real decoder.
import {
  autocompletion, closeCompletion, selectedCompletion, type Completion, type CompletionContext, type CompletionResult,
} from '@codemirror/autocomplete';
import { linter, type Diagnostic } from '@codemirror/lint';
import { Prec, type EditorState, type Text } from '@codemirror/state';
import { hoverTooltip, keymap, type EditorView, type Tooltip } from '@codemirror/view';
import { signal } from '@preact/signals';
import type { Problem } from './engine';
import { keysAt, meaningAt, placeAfter, takesOtherWords, valuesAt } from './schema';
import { Simulator } from './simulator';

const PAUSE = 150; // ms after the last key
/** It has a worker of its own, so that it answers during a long run. */
const decoder = new Simulator();

export const problems = signal<(Diagnostic & Problem)[]>([]);

/** The type of the option that leaves the text as it is. */
const AS_TYPED = 'as-typed';

/** Enter takes the first option. So a finished word gets no list, and one that may be finished comes first in it. */
function complete(context: CompletionContext): CompletionResult | null {
  const { from, text } = context.matchBefore(/[^\s,:[\]{}]*/)!;
  if (context.matchBefore(/#.*/)) return null;
  const { path, inValue } = placeAfter(context.state.sliceDoc(0, from));
  const next = context.state.sliceDoc(context.pos, context.pos + 1);
  const isFinished = inValue && (/^\d/.test(text) || valuesAt(path).includes(text));
  if (!context.explicit && (text === '' || isFinished || /[^\s,:\]}]/.test(next))) return null;
  const colon = next === ':' ? '' : ': ';
  const key = (label: string) => ({ label, apply: label + colon, info: meaningAt([...path, label]) });
  const known: Completion[] = inValue ? valuesAt(path).map((label) => ({ label })) : keysAt(path).map(key);
  if (text === '' || !(isFinished || takesOtherWords(path))) return { from, options: known };
  const fitting = known.filter(({ label }) => label.toLowerCase().includes(text.toLowerCase()));
  const longer = fitting.filter(({ label, apply = label }) => apply !== text);
  return longer.length === 0 ? null : { from, options: [{ label: text, type: AS_TYPED, boost: 99 }, ...longer] };
}

/** Lets Enter pass on to make a new line. */
function keepTyped(view: EditorView): boolean {
  if (selectedCompletion(view.state)?.type === AS_TYPED) closeCompletion(view);
  return false;
}

/** Of the key at this position, or of the key whose value is there; '' if there is none. */
export function meaningNear(state: EditorState, at: number): string {
  const end = state.wordAt(at)?.to ?? at;
  const { path, inValue } = placeAfter(state.sliceDoc(0, state.sliceDoc(end, end + 1) === ':' ? end + 1 : end));
  const meaning = inValue && path.length > 0 ? meaningAt(path) : '';
  return meaning && `${path.at(-1)}: ${meaning}`;
}

function explain({ state }: EditorView, at: number): Tooltip | null {
  const [word, textContent] = [state.wordAt(at), meaningNear(state, at)];
  if (word === null || textContent === '') return null;
  const dom = Object.assign(document.createElement('p'), { textContent, className: 'meaning' });
  return { pos: word.from, end: word.to, create: () => ({ dom }) };
}

function located(doc: Text, problem: Problem, severity: Diagnostic['severity']): Diagnostic & Problem {
  const line = doc.line(Math.min(Math.max(problem.line, 1), doc.lines));
  const from = Math.min(line.from + Math.max(problem.column - 1, 0), line.to);
  const word = /^.?[^\s,:}\]]*/.exec(doc.sliceString(from, line.to))![0];
  return { ...problem, severity, from, to: from + word.length };
}

async function check({ state: { doc } }: EditorView): Promise<Diagnostic[]> {
  const { errors = [], warnings = [] } = await decoder.ask({ command: 'check', text: doc.toString() });
  return (problems.value = [
    ...errors.map((one) => located(doc, one, 'error')),
    ...warnings.map((one) => located(doc, one, 'warning')),
  ]);
}

export const assistance = [
  Prec.highest(keymap.of([{ key: 'Enter', run: keepTyped }])),
  autocompletion({ override: [complete], icons: false }),
  hoverTooltip(explain),
  linter(check, { delay: PAUSE }),
];
