// The state of the view in the address of the page, so that a link opens the same view.
import { batch, effect } from '@preact/signals';
import { NOWHERE } from '../trace/trace';
import {
  axis, chain, current, cursor, detailed, hiddenNodes, linkedScenario, onlyMatches, openCard, pinned, query, selected,
  showHeartbeats, soleView, tab, theme, trace, traces, view, type Tab, type Theme,
} from './state';

const PAUSE = 350; // ms: browsers limit how often an address changes
const TABS: [Tab, ...Tab[]] = ['events', 'operations', 'phi', 'waits', 'logs', 'compare'];
const SOLE_VIEWS: Tab[] = ['phi', 'waits', 'logs'];

/** Only the values that differ from the defaults. */
export function encodeAddress(): string {
  const all = trace.value!;
  const { from, to } = view.value;
  const parts: [string, string | false][] = [
    ['scenario', linkedScenario.value !== '' && linkedScenario.value],
    ['run', current.value > 0 && 'AB'[current.value]!],
    ['show', !detailed.value && 'roles'],
    ['axis', axis.value === 'rank' && 'order'],
    ['view', `${round(from)}..${round(to)}`],
    ['record', selected.value !== NOWHERE && String(selected.value)],
    ['cursor', cursor.value !== (all.at[selected.value] ?? 0) && String(Math.floor(cursor.value))],
    ['pin', pinned.value !== NOWHERE && String(pinned.value)],
    ['chain', chain.value.length > 0 && chain.value.join('.')],
    ['card', openCard.value !== NOWHERE && String(openCard.value)],
    ['find', query.value.trim() !== '' && query.value.trim()],
    ['all', !onlyMatches.value && '1'],
    ['heartbeats', showHeartbeats.value && '1'],
    ['hide', hiddenNodes.value.size > 0 && [...hiddenNodes.value].map((lane) => all.nodes[lane]).join(',')],
    ['tab', tab.value !== 'events' && tab.value],
    ['below', soleView.value ?? false],
    ['theme', theme.value !== 'auto' && theme.value],
  ];
  const told = parts.filter((part): part is [string, string] => part[1] !== false);
  return told.map(([key, value]) => `${key}=${encodeURIComponent(value).replace(/%(3A|2C|20)/g, readable)}`).join('&');
}

const readable = (code: string) => ({ '%3A': ':', '%2C': ',', '%20': '+' })[code]!;
const round = (value: number) => Number(value.toFixed(axis.value === 'time' ? 0 : 1));

/** '' if it has none. */
export const scenarioIn = (hash: string): string => new URLSearchParams(hash.slice(1)).get('scenario') ?? '';

/** False if the address names no view. Invalid values, such as places of another trace, are ignored. */
export function restore(hash: string): boolean {
  const said = new URLSearchParams(hash.replace(/^#/, ''));
  if (trace.value === null) return false;
  const hasView = [...said.keys()].some((key) => key !== 'scenario' && key !== 'cursor');
  if (hasView) restoreView(said);
  const moment = Number(said.get('cursor') ?? (hasView ? (trace.value.at[selected.value] ?? 0) : NaN));
  if (moment >= 0) cursor.value = Math.min(moment, trace.value.until); // last, since it follows the selection
  return hasView;
}

function restoreView(said: URLSearchParams): void {
  batch(() => {
    current.value = said.get('run') === 'B' && traces.value.length > 1 ? 1 : 0;
    detailed.value = said.get('show') !== 'roles';
    axis.value = said.get('axis') === 'order' ? 'rank' : 'time';
    query.value = said.get('find') ?? '';
    onlyMatches.value = said.get('all') !== '1';
    showHeartbeats.value = said.get('heartbeats') === '1';
    const lanes = (said.get('hide') ?? '').split(',').map((name) => trace.value!.lane(name));
    hiddenNodes.value = new Set(lanes.filter((lane) => lane >= 0));
    selected.value = place(said.get('record'));
    pinned.value = place(said.get('pin'));
    chain.value = (said.get('chain') ?? '').split('.').map(place).filter((at) => at !== NOWHERE);
    openCard.value = Number(said.get('card') ?? NOWHERE);
    tab.value = oneOf<Tab>(said.get('tab'), TABS);
    soleView.value = SOLE_VIEWS.find((one) => one === said.get('below')) ?? null;
    theme.value = oneOf<Theme>(said.get('theme'), ['auto', 'light', 'dark']);
    const [from, to] = (said.get('view') ?? '').split('..').map(Number);
    if (to !== undefined && to > from!) view.value = { from: from!, to };
  });
}

function place(text: string | null): number {
  const at = Number(text || NOWHERE);
  return Number.isInteger(at) && at >= 0 && at < trace.value!.size ? at : NOWHERE;
}

function oneOf<T extends string>(text: string | null, values: [T, ...T[]]): T {
  return values.find((value) => value === text) ?? values[0];
}

/** Updates the address when the view changes. */
export function keepAddress(): void {
  let [timer, written] = [0, -PAUSE];
  const write = (hash: string): void => {
    if (hash === location.hash) return;
    written = performance.now();
    history.replaceState(history.state ?? {}, '', hash);
  };
  effect(() => {
    clearTimeout(timer);
    if (trace.value === null) return;
    timer = window.setTimeout(write, written + PAUSE - performance.now(), `#${encodeAddress()}`);
  });
  addEventListener('popstate', () => clearTimeout(timer)); // what waits is meant for the address that was left
}
