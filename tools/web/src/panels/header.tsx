// The scenario, its verdict and its main figures.
import type { ComponentChildren } from 'preact';
import { operations } from '../operations/state';
import { leadersOf } from '../trace/outcome';
import type { Trace } from '../trace/trace';
import { span } from '../trace/words';
import { accounts, current, detailed, hasClients, ofPrograms, shownAccount, trace, traces } from '../report/state';
import { stories } from '../report/stories';
import { switchToTrace } from '../report/look';
import { Copy } from './copy';
import { DetailsSwitch } from './toolbar';

export function Header({ children }: { children: ComponentChildren }) {
  const all = trace.value!;
  const { description } = all.header.config;
  return (
    <header class="top">
      <div class="title">
        <h1>{all.header.scenario}</h1>
        <Badge trace={all} />
        {shownAccount.value?.notes?.filter((note) => note.startsWith('not tested')).map((note) => (
          <span key={note} class="badge untested" title={note}>{note.split(';')[0]}</span>
        ))}
        {traces.value.length > 1 && <Switch />}
        {children}
      </div>
      {description && (
        <p class="description" title={description}>
          {description}
        </p>
      )}
      <DetailsSwitch />
      {detailed.value && <Figures trace={all} />}
    </header>
  );
}

function Badge({ trace: all }: { trace: Trace }) {
  if (all.end === null) return <span class="badge torn">no end: the trace was cut off</span>;
  const passed = all.end.verdict === 'pass';
  const as = passed && stories.value.length > 0 ? ', with declared violations' : '';
  return <span class={`badge ${all.end.verdict}`}>{passed ? `✓ passed${as}` : '✗ failed'}</span>;
}

function Switch() {
  return (
    <div class="segmented" role="group" aria-label="Trace">
      {traces.value.map((_, i) => (
        <button key={i} aria-pressed={current.value === i} onClick={() => switchToTrace(i)}>
          {'AB'[i]}: {accounts.value[i]!.name}
        </button>
      ))}
    </div>
  );
}

function Figures({ trace: all }: { trace: Trace }) {
  const { seed, mode, config } = all.header;
  const figures: [string, string | number][] = [
    ['run', mode === 'sim' ? 'simulated' : 'live'],
    ['seed', seed],
    ['nodes', all.nodes.length],
    ['duration', config.duration ?? span(all.until)],
    ['records', recordsText(all)],
  ];
  const deliveries = all.end?.counts.deliver ?? all.count('deliver');
  if (hasClients.value) figures.push(['operations', operations.value.length.toLocaleString('en')]);
  if (!ofPrograms.value || deliveries > 0) figures.push(['deliveries', deliveries.toLocaleString('en')]);
  if (!ofPrograms.value) figures.push(['elections', leadersOf(all).length], ['epochs', highestEpoch(all)]);
  const digest = all.end?.digest ?? '';
  return (
    <dl class="figures">
      {figures.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
      {digest !== '' && (
        <div>
          <dt>digest</dt>
          <dd>
            <code title={digest}>{digest.slice(0, 8)}…</code> <Copy text={digest} label="Copy the digest" />
          </dd>
        </div>
      )}
    </dl>
  );
}

function recordsText(all: Trace): string {
  const kept = all.size.toLocaleString('en');
  if (all.knownUntil() === Infinity) return kept;
  return `${kept} of ${Object.values(all.end!.counts).reduce((sum, count) => sum + count).toLocaleString('en')}`;
}

function highestEpoch(all: Trace): number {
  let out = 0;
  for (let i = 0; i < all.size; ++i) out = Math.max(out, all.epoch[i]!);
  return out;
}
