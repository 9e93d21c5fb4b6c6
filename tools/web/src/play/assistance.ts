// What the editor knows about scenarios: completion and meanings from the schema, mistakes from the real decoder.
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { linter, type Diagnostic } from '@codemirror/lint';
import type { EditorState, Text } from '@codemirror/state';
import { hoverTooltip, type EditorView, type Tooltip } from '@codemirror/view';
import { signal } from '@preact/signals';
import type { Problem } from './engine';
import { keysAt, meaningAt, placeAfter, valuesAt } from './schema';
import { Simulator } from './simulator';

const PAUSE = 150; // ms after the last key
/** It has a worker of its own, so that it answers during a long run. */
const decoder = new Simulator();

export const problems = signal<(Diagnostic & Problem)[]>([]);

function complete(context: CompletionContext): CompletionResult | null {
  const { from, text } = context.matchBefore(/[\w.%/]*/)!;
  if ((text === '' && !context.explicit) || context.matchBefore(/#.*/)) return null;
  const { path, inValue } = placeAfter(context.state.sliceDoc(0, from));
  const colon = context.state.sliceDoc(context.pos, context.pos + 1) === ':' ? '' : ': ';
  const key = (label: string) => ({ label, apply: label + colon, info: meaningAt([...path, label]) });
  if (!inValue) return { from, options: keysAt(path).map(key) };
  if (/^\d/.test(text)) return null; // Enter shall not replace a number by an example
  return { from, options: valuesAt(path).filter((label) => label !== text).map((label) => ({ label })) };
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
  autocompletion({ override: [complete], icons: false }),
  hoverTooltip(explain),
  linter(check, { delay: PAUSE }),
];
