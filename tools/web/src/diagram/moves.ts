// Moves the window along the axis, and keeps it inside the run.
import { selected, shown, trace, view, type Window } from '../report/state';
import { NOWHERE } from '../trace/trace';
import { scale, type Scale } from './scale';

/** The smallest window: nanoseconds, or records. */
const SMALLEST = { time: 20, rank: 4 };
/** The number of records in the window after a jump to one of them, unless it was smaller before. */
const AROUND = 240;
const GLIDE = 180; // ms

export function smallest(of: Scale): number {
  return Math.min(SMALLEST[of.sort], of.end);
}

/** The window nearest to `wanted` that the axis has. */
export function inside(of: Scale, wanted: Window): Window {
  const span = Math.min(Math.max(wanted.to - wanted.from, smallest(of)), of.end);
  const middle = (wanted.from + wanted.to) / 2;
  const from = Math.min(Math.max(middle - span / 2, 0), of.end - span);
  return { from, to: from + span };
}

/** The whole run. */
export function fit(): void {
  const now = scale.value;
  if (now !== null) slideTo({ from: 0, to: now.end });
}

/** Centres a record, and zooms in until its neighbours are separate. */
export function zoomTo(place: number): void {
  const now = scale.value;
  if (now === null || place < 0 || place >= now.values.length) return;
  const span = Math.min(view.value.to - view.value.from, spanAround(now, place));
  const middle = now.of(place);
  slideTo(inside(now, { from: middle - span / 2, to: middle + span / 2 }));
}

/** `factor` > 1 shows more detail. The selected record keeps its place if it is in sight, else the middle does. */
export function zoomBy(factor: number): void {
  const now = scale.value;
  if (now === null) return;
  const { from, to } = target();
  const part = selected.value === NOWHERE ? -1 : (now.of(selected.value) - from) / (to - from);
  const at = part >= 0 && part <= 1 ? part : 0.5;
  const fixed = from + (to - from) * at;
  const span = Math.max((to - from) / factor, smallest(now));
  slideTo(inside(now, { from: fixed - span * at, to: fixed + span * (1 - at) }));
}

/** Moves by a part of the window: 0.5 is half a window later. */
export function panBy(fraction: number): void {
  const now = scale.value;
  if (now === null) return;
  const { from, to } = target();
  const step = (to - from) * fraction;
  slideTo(inside(now, { from: from + step, to: to + step }));
}

/** The span that holds about AROUND shown records with `place` in the middle. */
function spanAround(now: Scale, place: number): number {
  const mask = shown.value;
  const reach = (step: 1 | -1): number => {
    let left = AROUND / 2;
    let at = place;
    while (left > 0 && at + step >= 0 && at + step < now.values.length) left -= mask[(at += step)]!;
    return Math.abs(now.of(at) - now.of(place));
  };
  return Math.max(smallest(now), 2 * Math.min(reach(1), reach(-1)) || reach(1) + reach(-1));
}

let gliding = 0;
/** The window at the end of the current animation; null: there is none. */
let goal: Window | null = null;

/** The window that the next command starts from: during an animation, its end. */
function target(): Window {
  return goal ?? view.value;
}

/** Sets the window, with an animation unless the reader prefers reduced motion. A new move replaces the current one. */
function slideTo(to: Window): void {
  stopSliding();
  const calm = matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (calm || (trace.value?.size ?? 0) > 200_000) {
    view.value = to;
    return;
  }
  goal = to;
  const from = view.value;
  const begun = performance.now();
  const step = (now: number): void => {
    const part = Math.min(1, Math.max(0, now - begun) / GLIDE);
    const eased = part * (2 - part);
    view.value =
      part === 1 ? to : { from: mix(from.from, to.from, eased), to: mix(from.to, to.to, eased) };
    if (part < 1) gliding = requestAnimationFrame(step);
    else goal = null;
  };
  gliding = requestAnimationFrame(step);
}

/** Ends the animation when the pointer moves the window. */
export function stopSliding(): void {
  cancelAnimationFrame(gliding);
  goal = null;
}

function mix(a: number, b: number, part: number): number {
  return a + (b - a) * part;
}
