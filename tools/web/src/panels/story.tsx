// What the terminal tells of a run: its main events, each a way into the diagram, and its results.
import { useState } from 'preact/hooks';
import type { RuleAccount, StoryLine } from '../report/account';
import { detailed, selected, shownAccount, trace } from '../report/state';
import { placeOf, showLine } from '../report/story_lines';
import { NOWHERE } from '../trace/trace';
import { clock } from '../trace/words';

const AT_ONCE = 250; // lines

export function StoryLines() {
  const [unfolded, setUnfolded] = useState(0);
  const lines = shownAccount.value!.story ?? [];
  const isShown = lines.map(({ folded }, i) => !folded || i < unfolded);
  const more = isShown.filter((shown) => !shown).length;
  return (
    <>
      <ol class="steps story">
        {lines.map((line, i) => isShown[i] && <Line key={i} line={line} followsGap={isShown[i - 1] === false} />)}
      </ol>
      {more > 0 && (
        <button onClick={() => setUnfolded(Math.max(AT_ONCE, isShown.indexOf(false) * 8))}>
          {more} more {more === 1 ? 'line' : 'lines'} in between …
        </button>
      )}
    </>
  );
}

function Line({ line, followsGap }: { line: StoryLine; followsGap: boolean }) {
  const place = placeOf(trace.value!, line);
  const classes = [place !== NOWHERE && place === selected.value && 'now', followsGap && 'after-gap'].filter(Boolean);
  return (
    <li class={classes.join(' ')}>
      <time>{clock(line.at, 3)}</time>
      <button onClick={() => showLine(line)}>{line.text}</button>
    </li>
  );
}

export function Results() {
  const { end } = trace.value!;
  if (end === null) return <BrokenOff />;
  const { figures = [], notes = [], rules } = shownAccount.value!;
  const shown = figures.filter((one) => detailed.value || !one.detail);
  const violations = end.counts.violation ?? 0;
  const expectations = end.expectations ?? [];
  const remarks = notes.filter((note) => !note.startsWith('not exercised'));
  const untested =
    rules === undefined ||
    notes.some((note) => note.startsWith('not tested')) ||
    expectations.some((one) => one.tested === false) ||
    rules?.some((rule) => rule.status === 'barely tested');
  const ifHeld = (name: string) =>
    rules?.some((rule) => rule.name === `expect ${name}` && rule.status === 'barely tested') ? 'barely tested' : 'held';
  return (
    <article class={end.verdict === 'pass' ? 'results held' : 'results'}>
      <h3>{end.verdict === 'pass' && violations === 0 && !untested ? 'Everything held' : 'Results'}</h3>
      <ul>
        {rules ? <Rules rules={rules} /> : <li><b>invariants:</b> {violations === 0 ? 'none' : 'some'} violated</li>}
        {!rules && <li class="quiet">A trace does not say how well its run has tested them.</li>}
        {expectations.map(({ name, held, tested, detail }, i) => (
          <Result key={i} name={name} status={!held ? 'failed' : tested === false ? 'not tested' : ifHeld(name)}>
            {detail}
          </Result>
        ))}
        {shown.map(({ name, text }) => <li key={name}><b>{name}:</b> {text}</li>)}
        {remarks.map((note) => <li key={note} class="quiet">{note}</li>)}
      </ul>
    </article>
  );
}

const MARKS = {
  failed: ['fail', '✗'],
  held: ['pass', '✓'],
  'barely tested': ['untested', '!'],
  'not tested': ['untested', '!'],
} as const;

function Rules({ rules }: { rules: RuleAccount[] }) {
  const invariants = rules.filter((rule) => !rule.name.startsWith('expect '));
  const lines = (['failed', 'held', 'barely tested', 'not tested'] as const).flatMap((status) => {
    const alike = invariants.filter((rule) => rule.status === status);
    return [...new Set(alike.map((rule) => rule.why))].map((why) => {
      const names = alike.filter((rule) => rule.why === why).map((rule) => rule.name);
      const text = names.join(', ') + (why === undefined ? '' : ` (${why})`);
      return <Result key={text} name={status} status={status}>{text}</Result>;
    });
  });
  return <>{lines}</>;
}

function Result({ status, name, children }: { status: RuleAccount['status']; name: string; children: string }) {
  const [style, mark] = MARKS[status];
  return <li><b class={style}>{mark} {name}:</b> {children}</li>;
}

function BrokenOff() {
  return (
    <article class="card">
      <h3>The trace breaks off</h3>
      <p>It has no end, so nobody has judged the whole run.</p>
    </article>
  );
}
