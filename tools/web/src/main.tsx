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
import { runOpened } from './play/actions';
import { watchDrafts } from './play/drafts';
import { FIRST } from './play/examples';
import { openScenario } from './play/guide';
import { followAddress } from './play/navigation';
import { Page } from './play/page';
import { hasEngine } from './play/simulator';
import { editing, shownText } from './play/state';
import { openText, withPlainLines } from './play/text';
import { readAccount, traceText, type Account } from './report/account';
import { acceptDroppedFiles } from './report/drop';
import { restore } from './report/hash';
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
const loading = place.firstElementChild!;

/** The first view is that of the address, the first difference of two traces, the first violation, or the whole run. */
async function openReport({ traces }: Account): Promise<void> {
  const loaded = [];
  for (const [i, { name }] of traces.entries())
    loaded.push(
      await loadTrace(traceText(i), (records) => {
        loading.textContent = `Reading ${name}: ${records.toLocaleString('en')} records …`;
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
  openText((shownText.value = FIRST));
  void runOpened();
}

function openDropped(scenario: string): void {
  if (!hasEngine()) throw new Error('This page has no simulator. Drop the file onto playground.html.');
  editing.value = true;
  openScenario(withPlainLines(scenario));
}

async function start(): Promise<void> {
  keepTheme();
  keepCursor();
  watchDrafts();
  await followAddress(openOwn);
  place.textContent = '';
  render(<Page />, place);
  listen();
  startPlayer();
  acceptDroppedFiles(openDropped);
  exposeToTests();
}

start().catch((problem: unknown) => (place.textContent = `This page cannot be shown: ${String(problem)}`));
