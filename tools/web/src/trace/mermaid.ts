// A part of a trace as a sequence diagram for Mermaid: the same text as that of `export --to mermaid`. With its reader
// of traces, the program's code would make a report too large, so tests/pages/copies.mjs compares the two.
import { inert } from './inert';
import { NOBODY, type Trace } from './trace';
import { clock, what } from './words';

const MOST_IN_NOTE = 4; // records of a node
const MANY_HIDDEN = 10; // so many heartbeats get a note at once

const HEARTBEATS = ['HEARTBEAT', 'PROBE', 'PROBE_ACK'];
const OF_EVENTS = ['submit', 'hold', 'release', 'deliver', 'ack', 'reject', 'request', 'answer'];
const OF_NODE = ['role', 'restart', 'crash', 'pause', 'resume', 'leave', 'snapshot'];
const KEYWORDS = (
  'accdescr acctitle activate actor alt and as autonumber box break create critical deactivate destroy details else ' +
  'end left link links loop note nowrap of off opt option over par par_over participant properties rect right ' +
  'sequencediagram title wrap'
).split(' ');

/** In Mermaid `;` ends a line, `#` begins a character code, `<` a tag, and `%%` a directive. */
const plain = (text: string): string =>
  inert(text).replaceAll('#', 'no. ').replaceAll(';', ',').replaceAll('<', '#60;').replaceAll('%%', '%#37;');

const isReserved = (name: string): boolean => !/^[a-z_]\w*$/i.test(name) || KEYWORDS.includes(name.toLowerCase());

/** `places` and `lanes` are ascending. After `most` messages, a note says that the rest is left out. */
export function mermaid(trace: Trace, places: readonly number[], lanes: readonly number[], most: number): string {
  const diagram = new Diagram(trace, lanes);
  const shown = new Set([NOBODY, ...lanes]);
  let arrows = 0;
  for (const place of places) {
    const [kind, node] = [trace.kindOf(place), trace.node[place]!];
    if (!shown.has(node)) continue;
    if (kind === 'recv' || kind === 'drop') {
      if (!shown.has(trace.peer[place]!)) continue;
      if (HEARTBEATS.includes(trace.labelOf(place)) && trace.fields(place).body === undefined) diagram.hideHeartbeat();
      else if (++arrows > most) return diagram.end(`… the messages from ${clock(trace.at[place]!, 3)} on are left out`);
      else diagram.arrow(place);
    } else if (OF_EVENTS.includes(kind)) {
      diagram.event(place);
    } else if (OF_NODE.includes(kind)) {
      diagram.moment(place, node);
    } else if (kind === 'fate' || kind === 'violation' || (/^(fault|heal)$/.test(kind) && trace.fields(place).text)) {
      diagram.moment(place, NOBODY);
    }
  }
  return diagram.end();
}

class Diagram {
  readonly #lines = ['sequenceDiagram'];
  /** By lane. */
  readonly #names: string[];
  /** The records of each lane, and the heartbeats, that have no note yet. */
  readonly #events = new Map<number, string[]>();
  #hidden = 0;

  constructor(readonly trace: Trace, readonly lanes: readonly number[]) {
    const numbered = lanes.some((lane) => isReserved(trace.nodes[lane]!));
    this.#names = trace.nodes.map((name, lane) => (numbered ? `p${lane + 1}` : name));
    for (const lane of lanes)
      this.#lines.push(`  participant ${this.#names[lane]}${numbered ? ` as ${plain(trace.nodes[lane]!)}` : ''}`);
  }

  hideHeartbeat(): void {
    ++this.#hidden;
  }

  arrow(place: number): void {
    this.#noteEvents();
    if (this.#hidden >= MANY_HIDDEN) this.#noteHidden();
    const { kind, type, reason } = this.trace.fields(place);
    const [from, to] = [this.#names[this.trace.peer[place]!], this.#names[this.trace.node[place]!]];
    const lost = kind === 'drop' ? plain(` (${String(reason)})`) : '';
    this.#lines.push(`  ${from}${lost ? '-x' : '->>'}${to}: ${plain(String(type))}${lost}`);
  }

  event(place: number): void {
    const lane = this.trace.node[place]!;
    if (!this.#events.has(lane)) this.#events.set(lane, []);
    this.#events.get(lane)!.push(what(this.trace, place));
  }

  moment(place: number, lane: number): void {
    this.#noteEvents();
    this.#note(lane, `${clock(this.trace.at[place]!, 3)} ${what(this.trace, place)}`);
  }

  end(lastNote = ''): string {
    this.#noteEvents();
    if (this.#hidden > 0) this.#noteHidden();
    if (lastNote !== '') this.#note(NOBODY, lastNote);
    return this.#lines.join('\n') + '\n';
  }

  /** NOBODY: over all lanes. */
  #note(lane: number, text: string): void {
    const ends = new Set(lane === NOBODY ? [this.lanes[0]!, this.lanes.at(-1)!] : [lane]);
    this.#lines.push(`  Note over ${[...ends].map((end) => this.#names[end]).join()}: ${plain(text)}`);
  }

  #noteEvents(): void {
    for (const [lane, texts] of [...this.#events].sort(([one], [other]) => one - other)) {
      const more = texts.length > MOST_IN_NOTE ? ` … ${texts.length - MOST_IN_NOTE} more` : '';
      this.#note(lane, texts.slice(0, MOST_IN_NOTE).join(', ') + more);
    }
    this.#events.clear();
  }

  #noteHidden(): void {
    this.#note(NOBODY, `… ${this.#hidden} heartbeat${this.#hidden === 1 ? '' : 's'} hidden`);
    this.#hidden = 0;
  }
}
