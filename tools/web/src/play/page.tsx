// The whole page: a run, and beside it the editor, if that is open.
import { Announcements } from '../panels/announcements';
import { App } from '../report/app';
import { restore, scenarioIn } from '../report/hash';
import { showTraces } from '../report/show';
import { detailed, linkedScenario, trace } from '../report/state';
import { editShownRun, run, stop } from './actions';
import { endTour } from './guide';
import { decodeScenario } from './link';
import './play.css';
import { hasEngine } from './simulator';
import { editing, outcome, shownText, task, text } from './state';
import { Strike } from './strike';
import { EditorSwitch, Workbench } from './workbench';

/** The scenario of a link is shown, but not run: it may take long. */
export async function openLink(): Promise<void> {
  const link = scenarioIn(location.hash);
  if (link === '' || link === linkedScenario.value || !hasEngine()) return;
  stop();
  showTraces([], []);
  linkedScenario.value = link;
  detailed.value = false;
  endTour();
  text.value = shownText.value = await decodeScenario(link).catch(() => '');
  outcome.value = text.value === '' ? 'This link is damaged, cut short or too large. Choose an example.' : '';
  editing.value = true;
}

export function Page() {
  const edit = <button class="primary" onClick={() => void editShownRun()}>Edit and run</button>;
  return (
    <>
      {editing.value && <Workbench />}
      <div id="run">
        <div id="app">
          {trace.value === null ? (
            <NoRun />
          ) : (
            <App action={editing.value ? <EditorSwitch /> : hasEngine() && edit} bar={editing.value && <Strike />} />
          )}
        </div>
      </div>
      <Announcements />
    </>
  );
}

function NoRun() {
  const runAsLinked = async (): Promise<void> => {
    const { hash } = location;
    if (await run()) restore(hash);
  };
  return (
    <main class="empty">
      <h1>Break a distributed protocol</h1>
      <p>The scenario says which nodes fail, and when. It is simulated in this page; nothing leaves your machine.</p>
      {task.value === null && <button class="primary" onClick={() => void runAsLinked()}>Run this scenario</button>}
    </main>
  );
}
