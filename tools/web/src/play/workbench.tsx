// The column beside the run: examples and tours, the editor, and what can be done with its scenario.
import { copy } from '../panels/copy';
import { copyLink } from '../panels/copy_link';
import { download } from '../panels/export';
import { Menu } from '../panels/menu';
import { cursor, detailed, traces } from '../report/state';
import { MOST_NODES_TO_SHRINK, run, SEEDS, shrink, stop, trySeeds } from './actions';
import { DraftList } from './draft_list';
import { Editor } from './editor';
import { EXAMPLES, forEditor } from './examples';
import { goToStep, Guide, openScenario } from './guide';
import { encodeScenario } from './link';
import { editorHidden, outcome, progress, shownText, task, tour } from './state';
import { text } from './text';
import { TOURS } from './tours';

export function Workbench() {
  const step = detailed.value ? undefined : tour.value?.of.steps[tour.value.step];
  const mayRun = step === undefined || step.invites === true || text.value !== shownText.value;
  return (
    <section class="workbench" aria-label="Scenario" hidden={editorHidden.value && detailed.value}>
      <div class="acts">
        <b class="brand">bellwether</b>
        <Menu label="Tours" closes>
          {TOURS.map((one) => <button key={one.title} onClick={() => void goToStep(one, 0)}>{one.title}</button>)}
        </Menu>
        <Menu label="Examples" closes><Examples /></Menu>
        {mayRun && <Menu label="Share" closes><Share /></Menu>}
      </div>
      <DraftList />
      <Guide />
      {mayRun && <Actions />}
      <Status />
      <Editor />
    </section>
  );
}

export function EditorSwitch() {
  const toggle = (): void => void (editorHidden.value = !editorHidden.value);
  return detailed.value && <button onClick={toggle}>{editorHidden.value ? 'Show' : 'Hide'} the editor</button>;
}

function Examples() {
  const open = (file: string): void => openScenario(forEditor(file));
  return Object.entries(EXAMPLES).flatMap(([topic, files]) => [
    <h2 key={topic}>{topic}</h2>,
    ...Object.entries(files).map(([title, file]) => <button key={title} onClick={() => open(file)}>{title}</button>),
  ]);
}

async function copyScenarioLink(): Promise<void> {
  const moment = text.value === shownText.value && cursor.value > 0 ? `&cursor=${Math.floor(cursor.value)}` : '';
  await copyLink(`scenario=${await encodeScenario(text.value)}${moment}`);
}

function Share() {
  const command = 'tools/run scenario.yaml --report run.html';
  return (
    <>
      <button onClick={() => void copyScenarioLink()}>Copy a link that holds the scenario</button>
      <button onClick={() => download(text.value, 'scenario.yaml', 'application/yaml')}>Download scenario.yaml</button>
      <p class="quiet">The same run, with the same digest, in a clone of bellwether:</p>
      <button onClick={() => void copy(command)}>Copy <code>{command}</code></button>
    </>
  );
}

function Actions() {
  const last = traces.value[0];
  const shrinkable = last?.end?.verdict === 'fail' && last.nodes.length <= MOST_NODES_TO_SHRINK;
  const about = `The smallest scenario that still fails; for failed runs of up to ${MOST_NODES_TO_SHRINK} nodes`;
  return (
    <div class="acts">
      <button class="primary" title="Ctrl+Enter" onClick={() => void run()}>Run</button>
      <button title="Other random delays and losses" onClick={() => void trySeeds()}>Try {SEEDS} seeds</button>
      <button disabled={!shrinkable} title={about} onClick={() => void shrink()}>Shrink</button>
      {task.value !== null && <button onClick={stop}>Stop</button>}
      {last !== undefined && text.value !== shownText.value && <span class="quiet">not run yet</span>}
    </div>
  );
}

function Status() {
  return (
    <div class="status" data-busy={task.value !== null}>
      {task.value !== null && <p><progress aria-label="Working" /> {progress.value}</p>}
      <p role="status">{outcome.value}</p>
    </div>
  );
}
