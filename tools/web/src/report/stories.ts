// The violations that the page explains: with the explanation that the program provided, else with the record's detail.
import { computed } from '@preact/signals';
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

export interface Story extends Explanation {
  /** The place of the violation's record; NOWHERE if it was found after the end of the run. */
  place: number;
  /** The number of further violations of this invariant in the trace. */
  more: number;
}

export const stories = computed<Story[]>(() => {
  const all = trace.value;
  if (all === null) return [];
  const found = violations(all);
  const told = shownAccount.value?.explanations ?? [];
  const explained = told.map((one) => story(one, found));
  const rest = found.filter(({ invariant }) => !told.some((one) => one.invariant === invariant));
  const firsts = rest.filter((one, i) => rest.findIndex(({ invariant }) => invariant === one.invariant) === i);
  return [...explained, ...firsts.map((one) => story(one, found))].sort((a, b) => a.at - b.at);
});

type Found = Explanation & { place: number };

function violations(all: Trace): Found[] {
  const { violations: wanted = [], tolerated = [] } = all.header.config.expect ?? {};
  const declared: string[] = [...wanted, ...tolerated];
  const out: Found[] = [];
  for (const [place, fields] of all.rare) {
    if (all.kind[place] !== KIND.violation) continue;
    const invariant = fields.invariant as string;
    const breach = fields.detail as string;
    const at = (fields.happened as number | undefined) ?? fields.at;
    const told = { invariant, at, breach, declared: declared.includes(invariant) };
    out.push({ ...told, rule: '', threads: [], place });
  }
  return out;
}

function story(one: Explanation, found: Found[]): Story {
  const same = found.filter(({ invariant }) => invariant === one.invariant);
  return { ...one, place: same.find(({ at }) => at === one.at)?.place ?? NOWHERE, more: Math.max(0, same.length - 1) };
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

/** Opens the card of the violation of this record. */
export function openStoryOf(place: number): void {
  const invariant = trace.value!.labelOf(place);
  open(stories.value.findIndex((one) => one.invariant === invariant));
}

/** Unexpected violations come first. */
export function openFirst(): void {
  const undeclared = stories.value.findIndex(({ declared }) => !declared);
  open(Math.max(0, undeclared));
}

const READABLE = 1500; // records in sight; more are a wall of arrows

/** A report without a violation shows the whole run; of a long one with built-in nodes, only the roles and faults. */
export function openOnStory(): void {
  if (stories.value.length > 0) return openFirst();
  if (places.value.length > READABLE && !ofPrograms.value) detailed.value = false;
}
