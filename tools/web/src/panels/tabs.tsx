// The views below the diagram: as tabs, or one alone.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Waits } from '../latency/panel';
import { Operations } from '../operations/panel';
import { hasClients, hasLogs, hasWaits, inTour, ofPrograms, soleView, tab, traces, type Tab } from '../report/state';
import { Compare } from './compare';
import { Logs } from './logs';
import { Strips } from './strips';
import { Table } from './table';

const CONTENTS: Record<Tab, () => ComponentChildren> = {
  operations: () => <Operations />,
  events: () => <Table />,
  phi: () => <Strips />,
  waits: () => <Waits />,
  logs: () => <Logs />,
  compare: () => <Compare />,
};

export function SoleView(): ComponentChildren {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!inTour.value) box.current?.scrollIntoView({ block: 'nearest' }); // on a narrow page it may be out of sight
  }, [soleView.value]);
  if (soleView.value === null) return null;
  return (
    <section ref={box} class="bottom" aria-label="View below the diagram">
      <div class="sole">{CONTENTS[soleView.value]()}</div>
    </section>
  );
}

export function Tabs() {
  const tabs: [Tab, string][] = [['events', 'Records']];
  if (hasClients.value) tabs.unshift(['operations', 'Operations']);
  if (!ofPrograms.value) tabs.push(['phi', 'Suspicion φ']);
  if (hasWaits.value) tabs.push(['waits', 'Waits']);
  if (hasLogs.value) tabs.push(['logs', 'Logs']);
  if (traces.value.length > 1) tabs.push(['compare', 'Differences']);
  const chosen = tabs.some(([id]) => id === tab.value) ? tab.value : 'events';
  return (
    <section class="bottom" aria-label="Records, suspicion, waits, logs, differences">
      <div role="tablist" aria-label="Views" onKeyDown={(event) => onKey(event, tabs.map(([id]) => id))}>
        {tabs.map(([id, name]) => (
          <button
            key={id}
            role="tab"
            id={`tab-${id}`}
            aria-selected={chosen === id}
            aria-controls="tab-panel"
            tabIndex={chosen === id ? 0 : -1}
            onClick={() => (tab.value = id)}
          >
            {name}
          </button>
        ))}
      </div>
      <div role="tabpanel" id="tab-panel" aria-labelledby={`tab-${chosen}`}>
        {CONTENTS[chosen]()}
      </div>
    </section>
  );
}

function onKey(event: KeyboardEvent, ids: Tab[]): void {
  const way = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (way === undefined) return;
  event.preventDefault();
  tab.value = ids[(ids.indexOf(tab.value) + way + ids.length) % ids.length]!;
  document.getElementById(`tab-${tab.value}`)?.focus();
}
