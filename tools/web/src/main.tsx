// The page is the report of a run if the program has written one into it; else it is the playground.
import { render } from 'preact';
import './style.css';
import './report/base.css';
import './panels/compare.css';
import './panels/details.css';
import './panels/help.css';
import './panels/logs.css';
import './panels/strips.css';
import './panels/table.css';
import './panels/verdict.css';
import './report/report.css';
import { run } from './play/actions';
import { FIRST } from './play/examples';
import { openLink, Page } from './play/page';
import { editing, shownText, text } from './play/state';
import { readAccount, traceText, type Account } from './report/account';
import { acceptDroppedTraces } from './report/drop';
import { keepAddress, restore } from './report/hash';
import { listen } from './report/keys';
import { keepCursor, showRecordOf } from './report/look';
import { startPlayer } from './report/player';
import { showTraces } from './report/show';
import { detailed, firstDifferenceAt, tab } from './report/state';
import { openOnStory } from './report/stories';
import { keepTheme } from './report/theme';
import { exposeToTests } from './report/viewer';
import { loadTrace } from './trace/load';

const place = document.getElementById('page')!;

/** The first view is that of the address, the first difference of two traces, the first violation, or the whole run. */
async function openReport({ traces }: Account): Promise<void> {
  const loaded = [];
  for (const [i, { name }] of traces.entries())
    loaded.push(
      await loadTrace(traceText(i), (records) => {
        place.firstElementChild!.textContent = `Reading ${name}: ${records.toLocaleString('en')} records …`;
      }),
    );
  showTraces(loaded, traces);
  if (restore(location.hash)) return;
  if (loaded.length < 2) return openOnStory();
  tab.value = 'compare';
  showRecordOf(0, firstDifferenceAt.value);
}

async function openOwn(): Promise<void> {
  const report = readAccount();
  if (report !== null) return openReport(report);
  editing.value = true;
  detailed.value = false;
  void run(FIRST);
}

async function start(): Promise<void> {
  keepTheme();
  keepCursor();
  await openLink();
  if (!editing.value) await openOwn();
  place.textContent = '';
  render(<Page />, place);
  addEventListener('hashchange', () => void openLink());
  // The address holds only what has run.
  addEventListener('beforeunload', (event) => text.value !== shownText.value && event.preventDefault());
  listen();
  startPlayer();
  acceptDroppedTraces();
  keepAddress();
  exposeToTests();
}

start().catch((problem: unknown) => (place.textContent = `This page cannot be shown: ${String(problem)}`));
