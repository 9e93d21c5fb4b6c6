// The view "Logs": what each node has stored and committed at the cursor, and which events a leader holds back.
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { modelOf, size } from '../diagram/stage';
import { select } from '../report/look';
import { cursor, hiddenNodes, selected, trace } from '../report/state';
import { KIND } from '../trace/kinds';
import { differAt, endOfStep, nextChange, numbersOfNote, readLogs, startOfStep, type Log } from '../trace/logs';
import { NOWHERE, type Trace } from '../trace/trace';
import { clock, sentence } from '../trace/words';
import { Entry, EntryTable } from './entry_table';

const FACTS_WIDTH = 210; // px, about
const COLUMN_WIDTH = 68; // px, about
const LEAST_NUMBERS = 5;
const MOST_NODES = 50;
const MOST_HELD = 3;

const isAtSelected = computed(() => selected.value !== NOWHERE && trace.value!.at[selected.value] === cursor.value);

/** The place after the last record that counts. Until the cursor is set, that is the end of the run. */
const until = computed<number>(() => {
  const all = trace.value!;
  if (isAtSelected.value) return endOfStep(all, selected.value);
  return cursor.value === 0 ? all.size : all.first(cursor.value + 1);
});

const replacements = computed<number[]>(() => readLogs(trace.value!, trace.value!.size).replacements);

export function Logs(): JSX.Element {
  const all = trace.value!;
  const known = all.knownUntil('store', 'commit', 'deliver');
  if (until.value > all.first(known))
    return (
      <div class="logs">
        <div class="acts">
          <h2>This shortened report has no logs after {clock(known, 3)}</h2>
          <button onClick={() => select(all.first(known) - 1)}>Show them until then</button>
        </div>
      </div>
    );
  const { logs } = readLogs(all, until.value);
  const lanes = all.nodes.map((_, lane) => lane).filter((lane) => !hiddenNodes.value.has(lane));
  const chosen = isAtSelected.value && all.kind[selected.value] === KIND.store;
  const room = Math.max(LEAST_NUMBERS, Math.floor((size.value.width - FACTS_WIDTH) / COLUMN_WIDTH));
  const numbers = numbersOfNote(all, logs, chosen ? all.seq[selected.value]! : 0, room);
  const facts = { last: (lane: number) => logs[lane]!.last, committed: (lane: number) => logs[lane]!.committed };
  return (
    <div class="logs">
      <Steps all={all} />
      <EntryTable
        trace={all}
        lanes={lanes.slice(0, MOST_NODES)}
        columns={numbers.map((seq) => ({ seq, differs: differAt(all, logs, seq) }))}
        cell={(lane, seq) => <Cell all={all} log={logs[lane]!} seq={seq} />}
        facts={facts}
      />
      {lanes.length > MOST_NODES && <p class="quiet">and {lanes.length - MOST_NODES} more nodes</p>}
      <Held all={all} />
    </div>
  );
}

function Steps({ all }: { all: Trace }): JSX.Element {
  const earlier = nextChange(all, (isAtSelected.value ? startOfStep(all, selected.value) : until.value) - 1, -1);
  const later = nextChange(all, until.value, 1);
  const replaces = replacements.value.find((place) => place >= until.value) ?? replacements.value[0];
  return (
    <div class="acts">
      <h2>Logs {until.value === all.size && cursor.value === 0 ? 'at the end' : `at ${clock(cursor.value, 3)}`}</h2>
      <button disabled={earlier === NOWHERE} onClick={() => select(earlier)}>Step back</button>
      <button disabled={later === NOWHERE} onClick={() => select(later)}>Step on</button>
      {replaces !== undefined && <button onClick={() => select(replaces)}>Where entries are replaced</button>}
      <Key all={all} />
    </div>
  );
}

function Key({ all }: { all: Trace }): JSX.Element {
  if (!modelOf(all).kinds.has(KIND.store)) return <span class="quiet key">The trace has only the deliveries.</span>;
  return (
    <span class="quiet key">
      <span class="entry committed">committed</span>
      <span class="entry stored">only stored</span>
      <span class="entry replaced"><span>replaced</span></span>
      e2: epoch 2
    </span>
  );
}

function Cell({ all, log, seq }: { all: Trace; log: Log; seq: number }): JSX.Element {
  const [place, old] = [log.entries[seq], log.replaced[seq]];
  return (
    <>
      {place !== undefined && <Entry trace={all} place={place} state={seq <= log.committed ? 'committed' : 'stored'} />}
      {place === undefined && seq <= log.last && <span class="quiet">snapshot</span>}
      {old !== undefined && <Entry trace={all} place={old} state="replaced" />}
    </>
  );
}

function Held({ all }: { all: Trace }): JSX.Element | null {
  const held = modelOf(all).holds.filter(({ from, to }) => from < until.value && until.value <= to);
  if (held.length === 0) return null;
  return (
    <ul class="holds">
      {held.slice(0, MOST_HELD).map(({ from }) => <li key={from}>{sentence(all, from)}</li>)}
      {held.length > MOST_HELD && <li class="quiet">and {held.length - MOST_HELD} more</li>}
    </ul>
  );
}
