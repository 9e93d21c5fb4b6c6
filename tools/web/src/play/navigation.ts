// Shows what the address names: at the start, and after a link, Back or Forward.
import { keepAddress, restore, scenarioIn } from '../report/hash';
import { showTraces } from '../report/show';
import { detailed, linkedScenario, trace } from '../report/state';
import { runOpened, stop } from './actions';
import { drafts, readDrafts } from './drafts';
import { endTour } from './guide';
import { decodeScenario } from './link';
import { hasEngine } from './simulator';
import { editing, outcome, shownText } from './state';
import { openText, withPlainLines } from './text';
import { currentVisit, noteInVisit } from './visit';

/** Shows what the page has without a link: its report, or the first example. */
type OpenOwn = () => Promise<void>;

/** The scenario of a new link is shown, but not run: it may take long. */
async function openLink(link: string, hasRun: boolean): Promise<void> {
  const scenario = withPlainLines(await decodeScenario(link).catch(() => ''));
  if (link !== linkedScenario.value) return;
  openText((shownText.value = scenario));
  editing.value = true;
  if (scenario === '') outcome.value = 'This link is damaged, cut short or too large. Choose an example.';
  else if (hasRun) void runOpened();
}

function clearPage(link: string): void {
  stop();
  endTour();
  showTraces([], []);
  linkedScenario.value = link;
  outcome.value = '';
  detailed.value = link === '';
  editing.value &&= link !== '';
}

let openings = 0;

async function openAddress(openOwn: OpenOwn, isFirst: boolean): Promise<void> {
  const visit = currentVisit();
  const link = hasEngine() ? scenarioIn(location.hash) : '';
  const isOnlyView = !isFirst && link === '' && (visit === null || !hasEngine());
  if (isOnlyView) return void restore(location.hash);
  const opening = ++openings;
  if (isFirst || link !== linkedScenario.value || trace.value === null) {
    clearPage(link);
    await (link === '' ? openOwn() : openLink(link, visit?.hasRun === true));
  } else {
    stop();
    outcome.value = '';
    openText(shownText.value);
    restore(location.hash);
  }
  if (opening !== openings) return; // the user has gone on meanwhile
  readDrafts();
  const draft = drafts.value.find(({ key }) => key === visit?.draft);
  if (draft !== undefined) {
    openText(draft.text);
    editing.value = true;
  }
  noteInVisit({ draft: draft?.key ?? '' });
}

/** A link that names only a file is opened by pasting it anywhere into the page. */
function openPastedLink(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text/plain').trim() ?? '';
  const hash = /^[^\s#]*(#(?:scenario|run|show|axis|view)=\S+)$/.exec(pasted)?.[1];
  if (hash === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  history.pushState(null, '', hash);
  dispatchEvent(new PopStateEvent('popstate'));
}

export async function followAddress(openOwn: OpenOwn): Promise<void> {
  await openAddress(openOwn, true);
  keepAddress();
  addEventListener('popstate', () => void openAddress(openOwn, false));
  addEventListener('paste', openPastedLink, true);
}
