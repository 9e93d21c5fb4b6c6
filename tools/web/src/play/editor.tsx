// The editor of the scenario (CodeMirror); below it its mistakes, or else what the key at the cursor means.
import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, syntaxHighlighting } from '@codemirror/language';
import type { Transaction } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';
import { effect, signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { run } from './actions';
import { assistance, meaningNear, problems } from './assistance';
import { editText, openText, text, wasOpened } from './text';

const HINT = matchMedia('(pointer: coarse)').matches
  ? 'Tap a key to read what it means.'
  : 'Ctrl+Space lists the keys and values that fit. Ctrl+Enter runs.';
const meaning = signal('');

/** To undo the choice of an example, or to redo it, opens the other scenario; it must not overwrite the draft. */
function takeText(fresh: string, transactions: readonly Transaction[]): void {
  const isHistory = transactions.some((one) => one.isUserEvent('undo') || one.isUserEvent('redo'));
  if (isHistory && wasOpened(fresh)) openText(fresh);
  else editText(fresh);
}

const EXTENSIONS = [
  keymap.of([{ key: 'Mod-Enter', run: () => (void run(), true) }, ...defaultKeymap, ...historyKeymap]),
  history(),
  lineNumbers(),
  bracketMatching(),
  yaml(),
  syntaxHighlighting(classHighlighter),
  assistance,
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({ 'aria-label': 'The scenario, in YAML', tabindex: '0' }),
  EditorView.updateListener.of(({ state, docChanged, selectionSet, transactions }) => {
    if (docChanged) takeText(state.doc.toString(), transactions);
    if (docChanged || selectionSet) meaning.value = meaningNear(state, state.selection.main.head);
  }),
];

/** As one step that can be undone; the cursor goes to the first change. */
function replaceText(view: EditorView, fresh: string): void {
  const old = view.state.doc.toString();
  if (old === fresh) return;
  let from = 0;
  while (old[from] === fresh[from]) ++from;
  const changes = { from, to: old.length, insert: fresh.slice(from) };
  view.dispatch({ changes, selection: { anchor: from }, annotations: isolateHistory.of('full') });
  view.scrollDOM.scrollTop = view.lineBlockAt(from).top - view.scrollDOM.clientHeight / 2; // the page itself stays
}

export function Editor() {
  const box = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView | null>(null);
  useEffect(() => {
    const view = (editor.current = new EditorView({ doc: text.value, parent: box.current!, extensions: EXTENSIONS }));
    const end = effect(() => replaceText(view, text.value));
    return () => (end(), view.destroy());
  }, []);
  const goTo = (at: number): void => {
    editor.current!.dispatch({ selection: { anchor: Math.min(at, text.value.length) }, scrollIntoView: true });
    editor.current!.focus();
  };
  return (
    <>
      <div class="editor" ref={box} />
      <div class="advice" tabIndex={0} role="group" aria-label="Mistakes and hints">
        <div aria-live="polite">
          {problems.value.map(({ severity, from, line, column, message }, i) => (
            <button key={i} class={`line ${severity}`} onClick={() => goTo(from)}>
              {line}:{column} {severity}: {message}
            </button>
          ))}
        </div>
        {problems.value.length === 0 && <p class="quiet">{meaning.value || HINT}</p>}
      </div>
    </>
  );
}
