// The input of one drawing, and the conversion from values of the axis to pixels.
import type { Window } from '../report/state';
import { CONCURRENT } from '../trace/causes';
import type { Colours } from './colours';
import type { HoldBar } from './draw/holds';
import type { WaitBar } from './draw/waits';
import type { Period } from './faults';
import type { Layout } from './layout';
import type { Model } from './model';
import type { Scale, Stretch } from './scale';

/** Up to this number of visible records, each is drawn; above it, their density. */
export const SINGLE = 6000;

export interface SceneInput {
  model: Model;
  scale: Scale;
  view: Window;
  shown: Uint8Array;
  causes: Uint8Array | null;
  chain: readonly number[];
  selected: number;
  hovered: number;
  /** Nanoseconds. */
  cursor: number;
  colours: Colours;
  layout: Layout;
  scroll: number;
}

/** The area of a drawn item, to find it under the pointer. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
  place: number;
  text?: string;
}

export class Scene {
  /** The places in the window: from `first`, before `last`. */
  readonly first: number;
  readonly last: number;
  /** Of them, how many pass the filters. */
  readonly visible: number;
  /** x1, y1, x2, y2, place for each; x, y, place for each. */
  readonly arrows: number[] = [];
  readonly marks: number[] = [];
  readonly boxes: Box[] = [];
  /** For each lane from left to right. */
  holds: HoldBar[][] = [];
  /** By lane, then from left to right. */
  waits: WaitBar[] = [];
  readonly counts: Record<string, number> = {};
  readonly #pixels: number;

  constructor(readonly input: SceneInput) {
    const { scale, view, layout } = input;
    this.first = scale.first(view.from);
    this.last = scale.first(Math.min(view.to * (1 + 1e-15) + 1e-9, scale.end + 1));
    this.visible = countOnes(input.shown, this.first, this.last);
    this.#pixels = (layout.right - layout.left) / (view.to - view.from);
  }

  /** Whether there are few enough records to draw each. */
  get single(): boolean {
    return this.visible <= SINGLE;
  }
  get width(): number {
    return this.input.layout.right - this.input.layout.left;
  }

  /** The pixel of a value of the axis. */
  xOf(value: number): number {
    return this.input.layout.left + (value - this.input.view.from) * this.#pixels;
  }
  /** The pixel of a record. */
  x(place: number): number {
    return this.xOf(this.input.scale.of(place));
  }
  /** The same, limited to a little outside the plot: canvases cannot draw far outside. */
  near(place: number): number {
    return this.#limited(this.x(place));
  }
  /** The same for the begin of a period. */
  nearBegin(stretch: Stretch): number {
    return this.#limited(this.xOf(this.input.scale.beginOf(stretch)));
  }
  /** The same for the end of a period. */
  nearEnd(period: Period): number {
    return this.#limited(this.xOf(this.input.scale.endOf(period)));
  }
  #limited(x: number): number {
    const { left, right } = this.input.layout;
    return Math.min(Math.max(x, left - 60), right + 60);
  }
  /** The pixel of a height in the rows. */
  y(y: number): number {
    return this.input.layout.top + y - this.input.scroll;
  }
  value(x: number): number {
    return this.input.view.from + (x - this.input.layout.left) / this.#pixels;
  }
  /** Whether any of a period is in the window. */
  shows(stretch: Stretch): boolean {
    const { scale, view } = this.input;
    return scale.endOf(stretch) >= view.from && scale.beginOf(stretch) <= view.to;
  }
  /** Whether any of a row can be seen. */
  inSight(y: number, height: number): boolean {
    const top = this.y(y);
    return top + height > this.input.layout.top && top < this.input.layout.height;
  }

  apart(place: number): boolean {
    return this.input.causes !== null && this.input.causes[place] === CONCURRENT;
  }

  count(sort: string, number = 1): void {
    this.counts[sort] = (this.counts[sort] ?? 0) + number;
  }
}

function countOnes(mask: Uint8Array, from: number, to: number): number {
  let ones = 0;
  for (let i = from; i < to; ++i) ones += mask[i]!;
  return ones;
}
