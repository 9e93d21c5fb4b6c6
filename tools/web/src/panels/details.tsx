// The selected record: its fields, what led to it, and the state of its node at that time.
import { modelOf } from '../diagram/stage';
import { FUTURE, PAST } from '../trace/causes';
import { historyOf, path } from '../trace/chains';
import { originText } from '../trace/origin';
import { KIND, meaningOf, type KindName } from '../trace/kinds';
import { nodeStateAt, type NodeState } from '../trace/node_state';
import { findNext } from '../trace/steps';
import { NOBODY, NOWHERE, type Trace } from '../trace/trace';
import { clock, nameOf, sentence, span } from '../trace/words';
import { byId, why } from '../report/commands';
import { zoomToRecords, select } from '../report/look';
import { causes, chain, ofPrograms, onlyMatches, pinned, places, query, selected, trace } from '../report/state';
import { Icon } from './icon';

export function Details() {
  const place = selected.value;
  return (
    <section class={place === NOWHERE ? 'details nothing' : 'details'} aria-labelledby="details-title">
      <h2 id="details-title">Record</h2>
      {place === NOWHERE ? <Nothing /> : <Chosen trace={trace.value!} place={place} />}
    </section>
  );
}

function Nothing() {
  return (
    <p class="quiet">
      Click a record in the diagram or in the table, or press <kbd>J</kbd>. <kbd>?</kbd> shows all keys.
    </p>
  );
}

function Chosen({ trace: all, place }: { trace: Trace; place: number }) {
  const origin = originText(all, place);
  const wait = modelOf(all).waits.find(({ from }) => from === place);
  return (
    <>
      <p class="sentence">
        <time>{clock(all.at[place]!)}</time> {sentence(all, place)}
      </p>
      {wait !== undefined && <p>{wait.text}</p>}
      <RelatedRecords trace={all} place={place} />
      <Causes />
      {origin !== '' && <p class="origin"><b>Why?</b> {origin}</p>}
      <Chain trace={all} place={place} />
      {!ofPrograms.value && <State trace={all} place={place} />}
      <FieldList trace={all} place={place} />
    </>
  );
}

function Go({ to, label, children }: { to: number; label?: string; children: string }) {
  return (
    <button class="small" disabled={to === NOWHERE} aria-label={label} title={label} onClick={() => select(to)}>
      {children}
    </button>
  );
}

/** Links to related records: its neighbours on the node, the other end of its message, the history of its event. */
function RelatedRecords({ trace: all, place }: { trace: Trace; place: number }) {
  const node = all.node[place]!;
  const name = nameOf(all, node);
  const same = (i: number) => all.node[i] === node;
  const partner = all.partner[place]!;
  const event = all.eventName(place);
  const arrived = partner !== NOWHERE && all.kind[partner] === KIND.recv;
  return (
    <div class="ways">
      {node !== NOBODY && (
        <>
          <Go to={findNext(all, place, -1, same)} label={`Previous record of ${name}`}>{`← ${name}`}</Go>
          <Go to={findNext(all, place, 1, same)} label={`Next record of ${name}`}>{`${name} →`}</Go>
        </>
      )}
      {partner !== NOWHERE && (
        <Go to={partner}>
          {`${all.kind[place] !== KIND.send ? 'sent' : arrived ? 'received' : 'lost'} ${delay(all, place, partner)}`}
        </Go>
      )}
      {event !== '' && (
        <button class="small" onClick={() => follow(all, place)}>
          Follow {event}
        </button>
      )}
      <button class="small" aria-pressed={pinned.value === place} onClick={byId.get('pin')!.run}>
        <Icon sign="pin" /> {pinned.value === place ? 'Pinned' : 'Pin'}
      </button>
      <button class="small" onClick={why}>
        <Icon sign="why" /> Why?
      </button>
    </div>
  );
}

/** Shows only the records of one event. A name that the filter would take apart gives way to the id. */
function follow(all: Trace, place: number): void {
  const name = all.eventName(place);
  query.value = `event:${/[\s,]/.test(name) ? all.events[all.event[place]!] : name}`;
  onlyMatches.value = true;
  zoomToRecords(places.value);
}

function delay(all: Trace, place: number, partner: number): string {
  const between = all.at[partner]! - all.at[place]!;
  return `${span(Math.abs(between))} ${between < 0 ? 'before' : 'later'}`;
}

function Causes() {
  const all = causes.value;
  if (all === null) return null;
  if (trace.value!.knownUntil() < Infinity)
    return <p class="quiet">A shortened report cannot count its causes and effects.</p>;
  let past = 0;
  let future = 0;
  for (let i = 0; i < all.length; ++i) {
    if (all[i] === PAST) ++past;
    else if (all[i] === FUTURE) ++future;
  }
  return (
    <p class="causes">
      <span class="past">{past.toLocaleString('en')} before it</span> can have caused it;{' '}
      <span class="future">{future.toLocaleString('en')} after it</span> can be due to it.
    </p>
  );
}

/** The chain from the pinned record, else from the origin. */
function Chain({ trace: all, place }: { trace: Trace; place: number }) {
  const from = pinned.value;
  const asked = from !== NOWHERE && from !== place;
  const found = asked ? path(all, Math.min(from, place), Math.max(from, place)) : historyOf(all, place);
  if (!asked && found.length < 2) return null;
  return (
    <div class="thread">
      <h3>{asked ? 'From the pinned record' : 'Why? What led to it'}</h3>
      {found.length === 0 && <p class="quiet">Neither can have caused the other.</p>}
      <ol class="steps">
        {found.map((at) => (
          <li key={at} class={[at === place && 'now', chain.value.includes(at) && 'chained'].filter(Boolean).join(' ')}>
            <time>{clock(all.at[at]!, 3)}</time>
            <button onClick={() => select(at)}>{sentence(all, at)}</button>
          </li>
        ))}
      </ol>
    </div>
  );
}

const NAMES: [keyof NodeState, string][] = [
  ['up', 'is'],
  ['role', 'role'],
  ['epoch', 'epoch'],
  ['leader', 'follows'],
  ['delivered', 'delivered'],
  ['committed', 'committed'],
  ['suspects', 'suspects'],
];

/** The records that a value comes from, if a shortened report may lack them. */
const SOURCES: Record<string, KindName> = { delivered: 'deliver', committed: 'commit', suspects: 'suspect' };

/** Values that this record has changed are emphasised. */
function State({ trace: all, place }: { trace: Trace; place: number }) {
  const node = all.node[place]!;
  if (node === NOBODY) return null;
  const now = nodeStateAt(all, node, place);
  const isKnown = (key: string): boolean => !(key in SOURCES) || all.at[place]! < all.knownUntil(SOURCES[key]!);
  const before = nodeStateAt(all, node, place - 1);
  return (
    <>
      <h3>{nameOf(all, node)} then</h3>
      <dl class="pairs two">
        {NAMES.filter(([key]) => isKnown(key)).map(([key, name]) => (
          <div key={key} class={now[key] === before[key] ? '' : 'changed'}>
            <dt>{name}</dt>
            <dd>
              {now[key]}
              {now[key] !== before[key] && <span class="was"> was {before[key]}</span>}
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function FieldList({ trace: all, place }: { trace: Trace; place: number }) {
  const fields = all.fields(place);
  const text = (name: string, value: unknown) => {
    if (name === 'at') return `${(value as number).toLocaleString('en')} ns`;
    return typeof value === 'object' ? JSON.stringify(value) : String(value);
  };
  return (
    <>
      <h3>Record {place.toLocaleString('en')}</h3>
      <p class="quiet">{meaningOf(fields.kind)}</p>
      <dl class="pairs">
        {Object.entries(fields).map(([name, value]) => (
          <div key={name}>
            <dt>{name.replaceAll('_', ' ')}</dt>
            <dd>{text(name, value)}</dd>
          </div>
        ))}
      </dl>
      <details class="json">
        <summary>JSON</summary>
        <pre>{JSON.stringify(fields)}</pre>
      </details>
    </>
  );
}
