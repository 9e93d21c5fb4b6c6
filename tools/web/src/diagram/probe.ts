// Data for the tests of the page, also useful for measuring: `__viewer` in the browser's console.
import * as state from '../report/state';
import type { HoldBar } from './draw/holds';
import type { WaitBar } from './draw/waits';
import type { Fault } from './faults';
import type { Layout } from './layout';
import type { Scene } from './scene';

const KEPT = 600;

export interface Probe {
  /** Milliseconds from opening the page to the first picture, and until the whole trace was read. */
  firstPaintMs: number;
  loadMs: number;
  records: number;
  /** Records in the window that pass the filters. */
  visible: number;
  mode: 'single' | 'density';
  /** How long the last pictures took to draw, ms. */
  frames: number[];
  /** The number of drawn items of each kind. */
  drawn: Record<string, number>;
  /** Where it was drawn: see Scene. */
  arrows: number[];
  marks: number[];
  holds: HoldBar[];
  waits: WaitBar[];
  faults: readonly Fault[];
  /** The rows, and how far they are scrolled. */
  layout: Layout;
  scroll: number;
  exportSvg: () => string;
  /** The signals of the page. */
  state: typeof state;
}

/** Other parts of the page add their own fields. */
export function viewer(): Partial<Probe> {
  const page = window as unknown as { __viewer?: Partial<Probe> };
  return (page.__viewer ??= {});
}

export function recordFrame(scene: Scene, took: number): void {
  const probe = viewer();
  probe.firstPaintMs ??= performance.now();
  probe.loadMs ??= probe.firstPaintMs;
  const frames = [...(probe.frames ?? []), took].slice(-KEPT);
  Object.assign(probe, {
    faults: scene.input.model.faults,
    records: scene.input.model.trace.size,
    visible: scene.visible,
    mode: scene.single ? 'single' : 'density',
    frames,
    drawn: { ...scene.counts },
    arrows: scene.arrows,
    marks: scene.marks,
    holds: scene.holds.flat(),
    waits: scene.waits,
    layout: scene.input.layout,
    scroll: scene.input.scroll,
    state,
  });
}
