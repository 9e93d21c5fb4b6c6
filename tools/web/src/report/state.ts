// The state of the page as signals. The parts of the page read and set them; they do not call each other.
import { computed, signal } from '@preact/signals';
import { runsServers, testsPrograms } from '../operations/history';
import { causalCone, lane } from '../trace/causes';
import { firstDifference } from '../trace/compare';
import { hideHeartbeats, hideNodes, matches, parse, rolesAndFaults } from '../trace/filters';
import { KIND } from '../trace/kinds';
import { NOBODY, NOWHERE, type Trace } from '../trace/trace';
import type { TraceAccount } from './account';

export type Axis = 'time' | 'rank';
export type Theme = 'auto' | 'light' | 'dark';
export type Tab = 'operations' | 'events' | 'phi' | 'waits' | 'logs' | 'compare';

/** The visible part of the axis: nanoseconds (time), or positions among the shown records (rank). */
export interface Window {
  from: number;
  to: number;
}

/** One for each trace. */
export const accounts = signal<TraceAccount[]>([]);
export const traces = signal<Trace[]>([]);
/** The index of the trace that is shown. */
export const current = signal(0);
export const trace = computed<Trace | null>(() => traces.value[current.value] ?? null);
/** Its nodes are programs, which have no leaders, epochs or suspicions to show. */
export const ofPrograms = computed(() => hasClients.value || (trace.value !== null && runsServers(trace.value)));
export const hasClients = computed(() => trace.value !== null && testsPrograms(trace.value));
export const hasWaits = computed(() => !ofPrograms.value && trace.value?.kind.includes(KIND.submit) === true);
export const hasLogs = computed(() => [KIND.store, KIND.deliver].some((kind) => trace.value?.kind.includes(kind)));
export const shownAccount = computed(() => accounts.value[current.value]);
/** The scenario as the address has it; '' while the page shows the run that the program wrote into it. */
export const linkedScenario = signal('');

export const axis = signal<Axis>('time');
export const view = signal<Window>({ from: 0, to: 1 });
/** Places; NOWHERE: none. */
export const selected = signal(NOWHERE);
export const hovered = signal(NOWHERE);
/** The cursor of time, in nanoseconds: the moment of the map, and of a new fault. */
export const cursor = signal(0);
/** The lanes of the node or link that was clicked last. */
export const pointed = signal({ node: 0, peer: NOBODY });
/** The record from which "why?" starts. */
export const pinned = signal(NOWHERE);
/** The causal chain that is highlighted, as ascending places. */
export const chain = signal<readonly number[]>([]);
/** The number of the violation whose card is open; NOWHERE: none. */
export const openCard = signal(NOWHERE);

/** False: only roles and faults are shown, without the filters, the tabs and most commands. */
export const detailed = signal(true);
/** Without the details: the one view below the diagram, if any. */
export const soleView = signal<Tab | null>(null);
/** A tour draws the messages even without the details, and shows no control that its step does not need. */
export const inTour = signal(false);
export const showHeartbeats = signal(false);
export const hiddenNodes = signal<ReadonlySet<number>>(new Set());
/** The text of the search box. */
export const query = signal('');
/** True: records that do not match are hidden. False: only the steps from hit to hit skip them. */
export const onlyMatches = signal(true);

export const theme = signal<Theme>('auto');
export const tab = signal<Tab>('events');
export const helpOpen = signal(false);
export const playing = signal(false);
/** Records a second. */
export const speed = signal(4);
/** A short message to the reader about the last command. */
export const notice = signal('');

export const comparison = computed(() => accounts.value[0]!.comparison);
/** The first places where the two traces differ; null if they are equal, or if there is only one. */
export const parting = computed(() => {
  const [a, b] = traces.value;
  return a === undefined || b === undefined ? null : firstDifference(a, b, comparison.value);
});
/** That place in the trace that is shown, or NOWHERE. */
export const firstDifferenceAt = computed(() => parting.value?.[current.value] ?? NOWHERE);

export const parsed = computed(() => parse(query.value));

/** 1 for each record that matches the search box. */
export const hits = computed<Uint8Array>(() =>
  trace.value === null ? new Uint8Array(0) : matches(trace.value, parsed.value),
);

/** 1 for each record that passes the filters. */
export const shown = computed<Uint8Array>(() => {
  const all = trace.value;
  if (all === null) return new Uint8Array(0);
  if (!detailed.value && !inTour.value) return rolesAndFaults(all);
  const mask = onlyMatches.value ? hits.value.slice() : new Uint8Array(all.size).fill(1);
  if (!showHeartbeats.value) hideHeartbeats(mask, all);
  hideNodes(mask, all, hiddenNodes.value);
  return mask;
});

/** The shown records, ascending. */
export const places = computed<Int32Array>(() => {
  const mask = shown.value;
  const out = new Int32Array(mask.length);
  let size = 0;
  for (let i = 0; i < mask.length; ++i) if (mask[i]) out[size++] = i;
  return out.subarray(0, size);
});

/**
 * The causal relation of each record to the selected one (CONCURRENT, PAST, FUTURE, SELF). For a lost message its
 * `send` counts. null if no record is selected, or one that belongs to no node.
 */
export const causes = computed<Uint8Array | null>(() => {
  const all = trace.value;
  if (all === null || selected.value === NOWHERE) return null;
  const place = all.kind[selected.value] === KIND.drop ? all.partner[selected.value]! : selected.value;
  return place === NOWHERE || lane(all, place) === NOBODY ? null : causalCone(all, place);
});
