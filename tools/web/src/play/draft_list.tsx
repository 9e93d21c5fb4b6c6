// The way back to what the user has written, shown whenever there is a draft that is not in the editor.
import type { JSX } from 'preact';
import { Icon } from '../panels/icon';
import { Menu } from '../panels/menu';
import { drafts, storeDraft, unstored, type Draft } from './drafts';
import { openScenario } from './guide';
import { draftKey, text } from './text';

function titleOf({ text: scenario, changed }: Draft): string {
  const lines = scenario.trim().split('\n');
  const name = /^name: *(\S.*)/m.exec(scenario)?.[1] ?? lines[0]!;
  const time = new Date(changed).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
  return `${name.slice(0, 40)} · ${lines.length} ${lines.length === 1 ? 'line' : 'lines'} · ${time}`;
}

function Choice({ draft }: { draft: Draft }): JSX.Element {
  const title = titleOf(draft);
  return (
    <div class="draft">
      <button title={draft.text} onClick={() => openScenario(draft.text)}>{title}</button>
      <button aria-label={`Delete ${title}`} title="Delete this draft" onClick={() => storeDraft(draft.key, '')}>
        <Icon sign="close" />
      </button>
    </div>
  );
}

export function DraftList(): JSX.Element {
  const others = drafts.value.filter((draft) => draft.text !== text.value);
  return (
    <>
      {others.length > 0 && (
        <div class="acts drafts">
          {draftKey.value === '' && <button onClick={() => openScenario(others[0]!.text)}>Back to your text</button>}
          <Menu label={`Your drafts (${others.length})`} closes>
            {others.map((draft) => <Choice key={draft.key} draft={draft} />)}
          </Menu>
        </div>
      )}
      {unstored.value.length > 0 && (
        <p class="problem">This browser does not store your text. Download it with Share before you leave.</p>
      )}
    </>
  );
}
