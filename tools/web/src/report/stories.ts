// The violations that the page explains: with the explanation that the program provided, else with the record's detail.
import { batch, computed } from '@preact/signals';
import { inside } from '../diagram/moves';
import { scale } from '../diagram/scale';
import { through } from '../trace/chains';
import { KIND } from '../trace/kinds';
import { ordersAround, type Order } from '../trace/orders';
import { NOWHERE, type Trace } from '../trace/trace';
import type { Explanation, Thread } from './account';
import { zoomToRecords, select } from './look';
import {
  chain, detailed, hasClients, ofPrograms, openCard, places, selected, shownAccount, trace, view,
} from './state';

/** What the scenario says of a violation, from the most to the least important. */
const STANDINGS = ['unexpected', 'expected', 'tolerated'] as const;
type Standing = (typeof STANDINGS)[number];

export interface Story extends Explanation {
  /** The place of the violation's record; NOWHERE if it was found after the end of the run. */
  place: number;
  standing: Standing;
  /** Among the violations of its invariant, from 0. */
  turn: number;
}

/** The first violation of each invariant, the most important first; then all further ones. */
export const stories = computed<Story[]>(() => {
  const all = trace.value;
  if (all === null) return [];
  const found = violations(all);
  const told = shownAccount.value?.explanations ?? [];
  const invariants = new Set([...told, ...found].map(({ invariant }) => invariant));
  const rules = [...invariants].map((invariant) => {
    const isIts = (one: Explanation): boolean => one.invariant === invariant;
    return storiesOf(told.filter(isIts), found.filter(isIts), standingOf(all, invariant));
  });
  const rank = ([first]: Story[]): number => STANDINGS.indexOf(first!.standing);
  rules.sort((a, b) => rank(a) - rank(b) || a[0]!.at - b[0]!.at);
  return [...rules.map(([first]) => first!), ...rules.flatMap((rule) => rule.slice(1))];
});

type Found = Explanation & { place: number };

function standingOf(all: Trace, invariant: string): Standing {
  const { violations: expected = [], tolerated = [] } = all.header.config.expect ?? {};
  return expected.includes(invariant) ? 'expected' : tolerated.includes(invariant) ? 'tolerated' : 'unexpected';
}

function violations(all: Trace): Found[] {
  const out: Found[] = [];
  for (const [place, fields] of all.rare) {
    if (all.kind[place] !== KIND.violation) continue;
    const invariant = fields.invariant as string;
    const breach = fields.detail as string;
    const at = (fields.happened as number | undefined) ?? fields.at;
    const declared = standingOf(all, invariant) !== 'unexpected';
    out.push({ invariant, at, breach, declared, rule: '', threads: [], place });
  }
  return out;
}

/** Of one invariant. */
function storiesOf(told: Explanation[], found: Found[], standing: Standing): Story[] {
  return Array.from({ length: Math.max(told.length, found.length) }, (_, turn) => {
    const one = told[turn] ?? { ...found[turn]!, rule: told[0]?.rule ?? '' };
    return { ...one, place: found[turn]?.place ?? NOWHERE, standing, turn };
  });
}

function placesOf(thread: Thread): number[] {
  return thread.steps.flatMap(({ place }) => (place === null ? [] : [place])).sort((a, b) => a - b);
}

/** Adds the `send` of each lost message. */
function withSendings(all: Trace, places: number[]): number[] {
  const sent = places.filter((place) => all.kind[place] === KIND.drop).map((place) => all.partner[place]!);
  return [...places, ...sent.filter((place) => place !== NOWHERE)];
}

/** The steps of all threads, and the causal paths between them. */
export function chainOf(all: Trace, { threads }: Explanation): number[] {
  const places = threads.flatMap((thread) => through(all, placesOf(thread)));
  return [...new Set(withSendings(all, places))].sort((a, b) => a - b);
}

/** The place where the invariant was violated: the last evidence, else the record of the violation. */
export function witnessOf({ threads, place }: Story): number {
  const witnesses = threads.flatMap(({ steps }) => steps).filter((step) => step.witness && step.place !== null);
  return witnesses.length > 0 ? Math.max(...witnesses.map((step) => step.place!)) : place;
}

/** The deliveries of all nodes around the violation; empty if they do not differ. */
export function ordersOf(all: Trace, one: Story): Order[] {
  const at = witnessOf(one);
  if (at === NOWHERE || all.kind[at] !== KIND.deliver) return [];
  const orders = ordersAround(all, all.seq[at]!, at);
  return orders.some(({ differs }) => differs) ? orders : [];
}

/** Opens a card, and shows the violation in the diagram. */
export function open(number: number): void {
  const one = stories.value[number];
  if (one === undefined) return;
  openCard.value = number;
  if (hasClients.value && one.place !== NOWHERE && showOperations(one)) return;
  const at = witnessOf(one);
  const around = chainOf(trace.value!, one);
  const near = around.filter((place) => trace.value!.at[place]! > one.at - NEAR);
  chain.value = around;
  zoomToRecords(at === NOWHERE ? around : [...near, at]);
  const { from, to } = view.value;
  view.value = inside(scale.value!, { from, to: to + (to - from) * AFTER });
  if (at !== NOWHERE) select(at);
}

/** All operations that contradict each other, and the messages that led there. False: it is about none. */
function showOperations(one: Story): boolean {
  const all = trace.value!;
  const { requests, happened } = all.rare.get(one.place)!;
  if (requests === undefined && happened === undefined) return false;
  const steps = (requests === undefined ? [] : (one.threads[0]?.steps ?? [])).filter(({ place }) => place !== null);
  const near = steps.filter(({ witness, place, at }) => witness || (!all.rare.has(place!) && at > one.at - NEAR));
  const last = happened === undefined ? witnessOf(one) : all.happenedAt(one.place);
  const messages = steps.flatMap(({ place }) => [place!, all.partner[place!]!]).filter((place) => place !== NOWHERE);
  chain.value = [...new Set([...messages, last])].sort((a, b) => a - b);
  selected.value = NOWHERE;
  zoomToRecords([...near.map(({ place }) => place!), last]);
  const { from, to } = view.value;
  view.value = inside(scale.value!, { from, to: to + ((to - from) * AFTER) / 2 });
  return true;
}

const AFTER = 0.3; // of the window is added behind a violation, to show what comes of it
const NEAR = 4e9; // ns before a violation that are visible when its card opens

const numberOf = (place: number): number => stories.value.findIndex((one) => one.place === place);

/** Opens the card of the violation of this record. */
export function openStoryOf(place: number): void {
  open(numberOf(place));
}

/** Selects the record of a violation, and shows what it is about. */
export function selectViolation(place: number): void {
  batch(() => {
    openStoryOf(place);
    selected.value = place;
  });
}

/** A selected violation has its card open, so that no marks of another one remain. */
export function followSelection(): void {
  const number = selected.value === NOWHERE ? NOWHERE : numberOf(selected.value);
  if (number === NOWHERE || number === openCard.value) return;
  openCard.value = number;
  chain.value = [];
}

/** A run is not about what its scenario only tolerates. */
const hasMainStory = (): boolean => stories.value.some(({ standing }) => standing !== 'tolerated');

export function openFirst(): void {
  if (hasMainStory()) open(0);
}

const READABLE = 1500; // records in sight; more are a wall of arrows

/** A report without a violation shows the whole run; of a long one with built-in nodes, only the roles and faults. */
export function openOnStory(): void {
  if (hasMainStory()) return open(0);
  if (places.value.length > READABLE && !ofPrograms.value) detailed.value = false;
}
