// What the terminal tells of a run: its main events, each a way into the diagram, and its results.
import { useState } from 'preact/hooks';
import type { StoryLine } from '../report/account';
import { showRecordOf } from '../report/look';
import { chain, current, selected, shownAccount, trace } from '../report/state';
import { NOWHERE, type Trace } from '../trace/trace';
import { clock } from '../trace/words';

const AT_FIRST = 16; // lines

function placeOf(all: Trace, { at, kind, node }: StoryLine): number {
  for (let place = all.first(at); place < all.size && all.at[place] === at; ++place)
    if (all.kindOf(place) === kind && all.node[place] === all.lane(node)) return place;
  return kind === 'violation' ? all.first(at + 1) - 1 : NOWHERE;
}

function goTo(place: number): void {
  chain.value = [];
  showRecordOf(current.value, place);
}

export function StoryLines() {
  const [most, setMost] = useState(AT_FIRST);
  const lines = shownAccount.value!.story ?? [];
  return (
    <>
      <ol class="steps story">
        {lines.slice(0, most).map((line, i) => {
          const place = placeOf(trace.value!, line);
          return (
            <li key={i} class={place === selected.value ? 'now' : ''}>
              <time>{clock(line.at, 3)}</time>
              <button onClick={() => goTo(place)}>{line.text}</button>
            </li>
          );
        })}
      </ol>
      {lines.length > most && <button onClick={() => setMost(most * 8)}>{lines.length - most} more lines …</button>}
    </>
  );
}

export function Results() {
  const { end, header } = trace.value!;
  if (end === null) return <BrokenOff />;
  const { figures = [], notes = [] } = shownAccount.value!;
  const watched = header.config.expect?.invariants;
  const violations = end.counts.violation ?? 0;
  return (
    <article class={end.verdict === 'pass' ? 'results held' : 'results'}>
      <h3>{end.verdict === 'pass' && violations === 0 ? 'Everything held' : 'Results'}</h3>
      <ul>
        <Result held={violations === 0} name="invariants">
          {`${violations === 0 ? 'none' : 'some'} violated; watched: ${[watched ?? 'all'].flat().join(', ')}`}
        </Result>
        {end.expectations?.map(({ name, held, detail }, i) => <Result key={i} {...{ name, held }}>{detail}</Result>)}
        {figures.map(({ name, text }) => <li key={name}><b>{name}:</b> {text}</li>)}
        {notes.map((note) => <li key={note} class="quiet">{note}</li>)}
      </ul>
    </article>
  );
}

function Result({ held, name, children }: { held: boolean; name: string; children: string }) {
  return <li><b class={held ? 'pass' : 'fail'}>{held ? '✓' : '✗'} {name}:</b> {children}</li>;
}

function BrokenOff() {
  return (
    <article class="card">
      <h3>The trace breaks off</h3>
      <p>It has no end, so nobody has judged the whole run.</p>
    </article>
  );
}
