// The first difference between two traces, and a summary of all differences.
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import {
  countDifferences, differing, firstDifferencePerNode, headerDifferences, lineNumberOf, type Parting,
} from '../trace/compare';
import { leadersOf, orderDifference } from '../trace/outcome';
import { NOWHERE, type Trace } from '../trace/trace';
import { clock, sentence } from '../trace/words';
import { showRecordOf } from '../report/look';
import { accounts, comparison, current, parting, selected, traces } from '../report/state';

const BEFORE = 3;
const AFTER = 8;
const MOST_SETTINGS = 12;

const pair = computed(() => traces.value as [Trace, Trace]);
const nodes = computed(() => firstDifferencePerNode(...pair.value, parting.value!, comparison.value));
const settings = computed(() => headerDifferences(...pair.value, comparison.value));
const leaders = computed(() => traces.value.map(leadersOf));
const order = computed(() => orderDifference(...pair.value));
const counts = computed(() => countDifferences(...pair.value, comparison.value));

export function Compare() {
  const at = parting.value;
  if (at === null)
    return (
      <div class="compare">
        <p>The two traces are equal, record by record.</p>
        <section><Settings /></section>
      </div>
    );
  return (
    <div class="compare">
      {leaders.value.some((places) => places.length > 0) && <Leaders />}
      {traces.value.some((one) => one.count('deliver') > 0) && <Order />}
      <section class="parting">
        <h2>They part at line {lineNumberOf(pair.value[0], at).toLocaleString('en')}</h2>
        <Both places={at} />
        <SideBySide places={at} />
      </section>
      <section>
        <Settings />
        <h2>Where each node parts</h2>
        <Nodes />
        <h2>Records of each kind</h2>
        <Counts />
      </section>
    </div>
  );
}

const name = (i: number) => `${'AB'[i]}: ${accounts.value[i]!.name}`;

function Leaders() {
  return (
    <section>
      <h2>Who led</h2>
      {traces.value.map((one, i) => (
        <p key={i} class="ways">
          {name(i)}
          {leaders.value[i]!.map((place) => (
            <button key={place} class="small" onClick={() => showRecordOf(i, place)}>
              {one.nodes[one.node[place]!]} from {clock(one.at[place]!, 3)}
            </button>
          ))}
        </p>
      ))}
    </section>
  );
}

function Order() {
  const first = order.value;
  return (
    <section>
      <h2>{first === null ? 'The same events in the same order' : `The order differs from number ${first.seq} on`}</h2>
      {first?.places.map((place, i) => (
        <div key={i}>
          {name(i)} {place === NOWHERE ? 'delivers no more' : <Line of={traces.value[i]!} place={place} number={i} />}
        </div>
      ))}
    </section>
  );
}

/** The fields of both records; differences are emphasised. */
function Both({ places }: { places: Parting }) {
  const both: Record<string, unknown>[] = traces.value.map((one, i) =>
    places[i]! < one.size ? one.fields(places[i]!) : { ...one.end },
  );
  const differ = differing(both[0]!, both[1]!, comparison.value);
  const names = [...new Set(both.flatMap((one) => Object.keys(one)))];
  const text = (value: unknown) => (typeof value === 'object' ? JSON.stringify(value) : String(value ?? '–'));
  return (
    <table class="fields">
      <thead>
        <tr>
          <th scope="col">field</th>
          {both.map((_, i) => (
            <th key={i} scope="col">
              <button class="small" onClick={() => showRecordOf(i, places[i]!)}>
                {name(i)}
              </button>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names.map((field) => (
          <tr key={field} class={differ.has(field) ? 'differs' : ''}>
            <th scope="row">{field}</th>
            {both.map((one, i) => (
              <td key={i}>{text(one[field])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Settings(): JSX.Element | null {
  if (settings.value.length === 0) return null;
  const more = settings.value.length - MOST_SETTINGS;
  return (
    <>
      <h2>The settings differ</h2>
      <ul class="settings">
        {settings.value.slice(0, MOST_SETTINGS).map(({ field, a, b }) => (
          <li key={field}>
            <b>{field}:</b> {JSON.stringify(a)} in A, {JSON.stringify(b)} in B
          </li>
        ))}
        {more > 0 && <li class="quiet">and {more} more</li>}
      </ul>
    </>
  );
}

function SideBySide({ places }: { places: Parting }) {
  const first = -Math.min(BEFORE, ...places);
  const last = Math.min(AFTER, Math.max(...traces.value.map((one, i) => one.size - places[i]!)));
  const rows = Array.from({ length: last - first }, (_, i) => first + i);
  return (
    <table class="beside">
      <caption>Before and after</caption>
      <tbody>
        {rows.map((row) => (
          <tr key={row} class={row < 0 ? '' : 'differs'}>
            {traces.value.map((one, i) => {
              const place = places[i]! + row;
              return <td key={i}>{place < one.size && <Line of={one} place={place} number={i} />}</td>;
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Line({ of, place, number }: { of: Trace; place: number; number: number }) {
  const now = number === current.value && place === selected.value;
  return (
    <button class={now ? 'line now' : 'line'} onClick={() => showRecordOf(number, place)}>
      <time>{clock(of.at[place]!)}</time> {sentence(of, place)}
    </button>
  );
}

function Nodes() {
  if (nodes.value.length === 0) return <p class="quiet">Every node does the same in both.</p>;
  return (
    <ul class="partings">
      {nodes.value.map(({ node, places }) => (
        <li key={node}>
          <b>{node}</b> {places.map((place, i) => <End key={i} number={i} place={place} />)}
        </li>
      ))}
    </ul>
  );
}

function End({ number, place }: { number: number; place: number }) {
  if (place === traces.value[number]!.size) return <span class="quiet">{'AB'[number]} has no more</span>;
  return (
    <button class="small" onClick={() => showRecordOf(number, place)}>
      {'AB'[number]} {clock(traces.value[number]!.at[place]!, 3)}
    </button>
  );
}

function Counts() {
  if (counts.value.length === 0) return <p class="quiet">As many of each.</p>;
  return (
    <table class="counts">
      <thead>
        <tr>
          {['kind', 'A', 'B', 'B − A'].map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {counts.value.map(({ kind, a, b }) => (
          <tr key={kind}>
            <th scope="row">{kind}</th>
            <td>{a.toLocaleString('en')}</td>
            <td>{b.toLocaleString('en')}</td>
            <td>{b > a ? `+${b - a}` : `−${a - b}`}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
