// The whole page: a run, and beside it the editor, if that is open.
import { Announcements } from '../panels/announcements';
import { App } from '../report/app';
import { trace } from '../report/state';
import { editShownRun, run } from './actions';
import './play.css';
import { hasEngine } from './simulator';
import { editing, task } from './state';
import { Strike } from './strike';
import { EditorSwitch, Workbench } from './workbench';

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
  return (
    <main class="empty">
      <h1>Break a distributed protocol</h1>
      <p>
        The scenario in the editor has not run yet. It says which nodes fail, and when. It is simulated in this page;
        nothing leaves your machine.
      </p>
      {task.value === null && <button class="primary" onClick={() => void run()}>Run this scenario</button>}
    </main>
  );
}
