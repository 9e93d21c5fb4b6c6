// Leads from a line of the story to its record, and to the part of the diagram that tells the same.
import { modelOf } from '../diagram/stage';
import { electionOf, isVictory } from '../trace/elections';
import { KIND } from '../trace/kinds';
import { NOWHERE, type Trace } from '../trace/trace';
import type { StoryLine } from './account';
import { showMoment, showRecordOf } from './look';
import { chain, current, shownAccount, trace } from './state';

/** Of several records with the time, kind and node of the line, the one whose event the line mentions first. */
export function placeOf(all: Trace, { at, kind, node, text }: StoryLine): number {
  const places: number[] = [];
  for (let place = all.first(at); place < all.size && all.at[place] === at; ++place)
    if (all.kindOf(place) === kind && all.node[place] === all.lane(node)) places.push(place);
  for (const word of text.split(/[,:;]? /)) {
    const mentioned = places.find((place) => all.eventName(place) === word);
    if (mentioned !== undefined) return mentioned;
  }
  return places[0] ?? (kind === 'violation' ? all.first(at + 1) - 1 : NOWHERE);
}

/** The ends of the election or of the wait that a record belongs to; else only the record. */
function episodeOf(all: Trace, place: number): number[] {
  if (isVictory(all, place)) return electionOf(all, place);
  if (all.kind[place] !== KIND.hold && all.kind[place] !== KIND.release) return [place];
  const hold = modelOf(all).holds.find(({ from, to }) => from === place || to === place);
  return hold === undefined ? [place] : [hold.from, hold.to];
}

const AROUND_STALL = 0.15; // of its length
const AROUND_MOMENT = 1e9; // ns, for a line without a record, such as the end of a load

export function showLine(line: StoryLine): void {
  const isOfClients = line.node === null && (line.kind === 'ack' || line.kind === 'answer');
  const stall = shownAccount.value?.stalls?.find(({ to }) => isOfClients && to === line.at);
  if (stall !== undefined) {
    const length = stall.to - stall.from;
    return showMoment(stall.to, length * (1 + AROUND_STALL), length * AROUND_STALL);
  }
  const all = trace.value!;
  const place = placeOf(all, line);
  if (place === NOWHERE) return showMoment(line.at, AROUND_MOMENT, AROUND_MOMENT);
  const episode = episodeOf(all, place);
  const lasts = all.timeOf(episode.at(-1)!) > all.timeOf(episode[0]!);
  chain.value = [];
  showRecordOf(current.value, place, lasts ? episode : [place]);
}
