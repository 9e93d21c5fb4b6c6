// The city of a trace, read once; then it can be shown at any moment.
import { KIND } from '../trace/kinds';
import type { Fields, Trace } from '../trace/trace';
import { AFTER_PICKUP, parked, Streets } from './streets';
import type { CityView, Crossing, Drive, Point, Position } from './streets';

export interface CrashStep {
  at: number;
  step: string;
  ambulance: string | null;
  hospital: string | null;
}

export interface Crash {
  car: string;
  position: Position;
  steps: CrashStep[];
  /** When a corridor for it was delivered. */
  corridors: number[];
}

/** The field `map` of a record: see tools/runs/trace/map_json.hpp. */
interface MapField {
  ambulance?: string;
  hospital?: string;
  car?: string;
  crash: string;
  position: Position;
}

type Timelines<T> = Map<string, { at: number; value: T }[]>;

const SIDES = ['north', 'east', 'south', 'west'];
const MOST_CROSSINGS = 400; // that are drawn

export const lastBy = <T extends { at: number }>(all: T[] | undefined, at: number): T | undefined =>
  all?.findLast((one) => one.at <= at);

function note<T>(timelines: Timelines<T>, name: string, at: number, value: T): void {
  if (!timelines.has(name)) timelines.set(name, []);
  timelines.get(name)!.push({ at, value });
}

export class CityHistory {
  readonly crashes = new Map<string, Crash>();
  readonly #lamps: Timelines<string> = new Map();
  readonly #ambulances: Timelines<Position> = new Map();
  readonly #hospitals: Timelines<Position> = new Map();
  readonly #applied = new Set<string>();
  readonly #lights: { intersections: number; approaches: number };
  readonly #streets: Streets;

  constructor(readonly trace: Trace) {
    const loads: Record<string, any>[] = trace.header.config.workload ?? [];
    this.#lights = loads.find((load) => load.lights)?.lights ?? { intersections: 0, approaches: 0 };
    for (const [place, record] of trace.rare) this.#read(place, record);
    const positions = [...trace.rare.values()].map(({ map }) => (map as MapField | undefined)?.position);
    this.#streets = new Streets(this.#lights.intersections, positions.filter((one) => one !== undefined));
  }

  get empty(): boolean {
    return this.#lights.intersections + this.#ambulances.size + this.crashes.size === 0;
  }

  #read(place: number, record: Fields): void {
    const { at, kind } = record;
    if (kind === 'light') return note(this.#lamps, `${record.intersection}/${record.approach}`, at, `${record.colour}`);
    if (kind === 'dispatch') return this.#readStep(place, record);
    if (record.map === undefined) return;
    const { ambulance, hospital, car, crash, position } = record.map as MapField;
    if (ambulance !== undefined) note(this.#ambulances, ambulance, at, position);
    else if (hospital !== undefined) note(this.#hospitals, hospital, at, position);
    else if (car === undefined) this.crashes.get(crash)?.corridors.push(this.#deliveredAt(place));
    else if (!this.crashes.has(crash)) this.crashes.set(crash, { car, position, steps: [], corridors: [] });
  }

  /** Each node logs each step, and again after a restart. The delivery before the record tells which are the same. */
  #readStep(place: number, record: Fields): void {
    const { kind, node, event } = this.trace;
    let delivery = place;
    while (delivery > 0 && (kind[delivery] !== KIND.deliver || node[delivery] !== node[place])) --delivery;
    const step = `${event[delivery]} ${record.crash} ${record.step}`;
    if (!this.#applied.has(step)) this.crashes.get(record.crash as string)?.steps.push(record as Fields & CrashStep);
    this.#applied.add(step);
  }

  #deliveredAt(submit: number): number {
    const { kind, event, at, size } = this.trace;
    for (let i = submit; i < size; ++i) if (kind[i] === KIND.deliver && event[i] === event[submit]) return at[i]!;
    return Infinity;
  }

  /** `at`: nanoseconds. A car is where it has last reported a crash. */
  viewAt(at: number): CityView {
    const crashes = [...this.crashes.values()].filter(({ steps }) => lastBy(steps, at) !== undefined);
    const waits = ({ steps }: Crash) => !AFTER_PICKUP.includes(lastBy(steps, at)!.step);
    const newest = new Map(crashes.map((crash) => [crash.car, crash]));
    const admitted = crashes.flatMap(({ steps }) => steps).filter((one) => one.step === 'at_hospital' && one.at <= at);
    return {
      streets: this.#streets,
      crossings: this.#crossingsAt(at),
      cars: [...this.crashes]
        .filter(([, crash]) => lastBy(crash.steps, at) && (waits(crash) || newest.get(crash.car) === crash))
        .map(([name, crash]) => ({ name, at: this.#streets.point(crash.position), crashed: waits(crash) })),
      hospitals: [...this.#hospitals.keys()].map((name) => {
        const patients = admitted.filter(({ hospital }) => hospital === name).length;
        return { name, at: this.#pointOf(this.#hospitals, name, at)!, patients };
      }),
      ambulances: [...this.#ambulances.keys()].map((name) => ({ name, drive: this.#driveOf(name, crashes, at) })),
    };
  }

  #crossingsAt(at: number): Crossing[] {
    const { intersections, approaches } = this.#lights;
    const sides = approaches === 4 ? SIDES : Array.from({ length: approaches }, (_, i) => String(i));
    const colour = (lamp: string) => lastBy(this.#lamps.get(lamp), at)?.value ?? 'RED';
    return Array.from({ length: Math.min(intersections, MOST_CROSSINGS) }, (_, i) => ({
      intersection: i + 1,
      lamps: sides.map((approach) => ({ approach, colour: colour(`${i + 1}/${approach}`) })),
    }));
  }

  #pointOf(units: Timelines<Position>, name: string, at: number): Point | undefined {
    const reports = units.get(name);
    return reports && this.#streets.point((lastBy(reports, at) ?? reports[0]!).value);
  }

  #driveOf(name: string, crashes: Crash[], at: number): Drive {
    const home = this.#pointOf(this.#ambulances, name, at)!;
    for (const { steps, position, corridors } of crashes) {
      const now = lastBy(steps, at)!;
      if (now.ambulance !== name || now.step === 'completed' || now.step === 'released') continue;
      const next = steps[steps.indexOf(now) + 1];
      const done = next === undefined || next.step === 'released' ? 0 : (at - now.at) / (next.at - now.at);
      const hospital = this.#pointOf(this.#hospitals, now.hospital ?? '', at) ?? home;
      const corridor = corridors.some((opened) => opened >= now.at && opened <= at);
      return this.#streets.drive(now.step, { home, crash: this.#streets.point(position), hospital }, done, corridor);
    }
    return parked(home);
  }
}
