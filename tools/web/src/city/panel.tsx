// The map of a run at the cursor of time, with a player, and the steps of one crash from its report to the bed.
import { computed } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { Icon } from '../panels/icon';
import { cursor, trace } from '../report/state';
import { clock } from '../trace/words';
import { CityHistory, lastBy, type Crash, type CrashStep } from './history';
import { CityMap } from './map';
import { shortName, stepText } from './words';

const SPEED = 3; // times as fast as the run
const FRAME = 40; // ms

const history = computed(() => (trace.value === null ? null : new CityHistory(trace.value)));

export function CityPanel() {
  const [followed, follow] = useState('');
  const city = history.value;
  if (city === null || city.empty) return null;
  const crash = city.crashes.get(followed);
  const step = lastBy(crash?.steps, cursor.value);
  const choose = (event: Event): void => {
    const name = (event.target as HTMLSelectElement).value;
    follow(name);
    cursor.value = city.crashes.get(name)?.steps[0]?.at ?? cursor.value;
  };
  const known = city.trace.knownUntil('light', 'dispatch');
  return (
    <section class="city" aria-label="City">
      {cursor.value < known ? (
        <CityMap city={city.viewAt(cursor.value)} followed={[followed, step?.ambulance ?? '', step?.hospital ?? '']} />
      ) : (
        <p class="map gap">This shortened report has no map after {clock(known, 3)}.</p>
      )}
      <Player until={city.trace.until} />
      {city.crashes.size > 0 && (
        <select aria-label="Follow a crash" value={crash ? followed : ''} onChange={choose}>
          <option value="">Follow a crash …</option>
          {[...city.crashes.keys()].map((name) => <option key={name} value={name}>{shortName(name)}</option>)}
        </select>
      )}
      {crash !== undefined && <Steps crash={crash} now={step} />}
    </section>
  );
}

function Player({ until }: { until: number }) {
  const [playing, play] = useState(false);
  useEffect(() => {
    if (!playing) return undefined;
    if (cursor.value >= until) cursor.value = 0;
    const played = trace.value;
    const timer = setInterval(() => {
      if (trace.value !== played) return play(false);
      cursor.value = Math.min(cursor.value + SPEED * FRAME * 1e6, until);
      if (cursor.value === until) play(false);
    }, FRAME);
    return () => clearInterval(timer);
  }, [playing]);
  return (
    <div class="acts">
      <button aria-label="Play the map" aria-pressed={playing} onClick={() => play(!playing)}>
        <Icon sign={playing ? 'pause' : 'play'} />
      </button>
      <input
        type="range" aria-label="Time of the map, in seconds" max={until / 1e9} step={0.25} value={cursor.value / 1e9}
        onInput={(event) => (cursor.value = event.currentTarget.valueAsNumber * 1e9)}
      />
      <time>{clock(cursor.value, 1)}</time>
    </div>
  );
}

function Steps({ crash, now }: { crash: Crash; now: CrashStep | undefined }) {
  return (
    <ol class="steps">
      {crash.steps.map((step, i) => (
        <li key={i} class={step === now ? 'now' : ''}>
          <time>{clock(step.at, 3)}</time>
          <button onClick={() => (cursor.value = step.at)}>{stepText(step)}</button>
        </li>
      ))}
    </ol>
  );
}
