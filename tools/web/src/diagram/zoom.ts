// Wheel, pinch, drag and double click move the window: d3-zoom's transform and the signal `view` are kept equal.
import { select } from 'd3-selection';
import { zoom, zoomIdentity, type D3ZoomEvent, type ZoomBehavior } from 'd3-zoom';
import { trace, view } from '../report/state';
import { KIND } from '../trace/kinds';
import { NOBODY, NOWHERE } from '../trace/trace';
import { inside, smallest, stopSliding } from './moves';
import { scale } from './scale';
import { layoutNow, scroll } from './stage';

type Canvas = HTMLCanvasElement & { __zoom?: unknown };
export type Zoom = ZoomBehavior<HTMLCanvasElement, unknown>;

export function attachZoom(canvas: HTMLCanvasElement): Zoom {
  const behaviour = zoom<HTMLCanvasElement, unknown>()
    .filter((event: WheelEvent & MouseEvent) => !event.button && !isSideways(event) && inPlot(canvas, event))
    .clickDistance(5)
    .on('start', stopSliding)
    .on('zoom', follow);
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) behaviour.duration(0);
  leaveSwipesToPage(canvas);
  select(canvas).call(behaviour);
  canvas.addEventListener('wheel', (event) => pan(canvas, event), { passive: false });
  return behaviour;
}

/** One finger that sets off up or down scrolls the page. d3 would prevent that, so it does not see those moves. */
function leaveSwipesToPage(canvas: HTMLCanvasElement): void {
  let start: Touch;
  let isSwipe: boolean | undefined;
  const begin = ({ touches }: TouchEvent): void => {
    start = touches[0]!;
    isSwipe = touches.length > 1 ? false : undefined;
  };
  const move = (event: TouchEvent): void => {
    const { screenX, screenY } = event.touches[0]!;
    isSwipe ??= Math.abs(screenY - start.screenY) > Math.abs(screenX - start.screenX);
    if (isSwipe) event.stopImmediatePropagation();
  };
  canvas.addEventListener('touchstart', begin, { capture: true, passive: true });
  canvas.addEventListener('touchmove', move, { capture: true, passive: true });
}

function follow({ transform, sourceEvent }: D3ZoomEvent<HTMLCanvasElement, unknown>): void {
  const [layout, now] = [layoutNow(), scale.value];
  if (layout === null || now === null) return;
  const perPixel = now.end / (layout.right - layout.left) / transform.k;
  const from = (layout.left - transform.x) * perPixel;
  view.value = inside(now, { from, to: from + now.end / transform.k });
  if (sourceEvent instanceof MouseEvent && sourceEvent.type === 'mousemove') scrollBy(-sourceEvent.movementY);
}

/** Sets d3's transform to the current window, which may have been moved by other means. */
export function syncZoom(canvas: HTMLCanvasElement, behaviour: Zoom): void {
  const [layout, now] = [layoutNow(), scale.value];
  if (layout === null || now === null) return;
  const { from, to } = view.value;
  const k = now.end / (to - from);
  const width = layout.right - layout.left;
  behaviour
    .scaleExtent([1, now.end / smallest(now)])
    .extent([[layout.left, 0], [layout.right, layout.height]])
    .translateExtent([[0, -Infinity], [width, Infinity]]);
  (canvas as Canvas).__zoom = zoomIdentity.translate(layout.left - (from / now.end) * width * k, 0).scale(k);
}

export function scrollBy(pixels: number): void {
  const layout = layoutNow();
  if (layout === null) return;
  const most = Math.max(0, layout.content + layout.top - layout.height);
  scroll.value = Math.min(Math.max(scroll.value + pixels, 0), most);
}

/** Scrolls until the lane of a record is visible; lamps and ambulances have lanes of their own. */
export function reveal(place: number): void {
  const [layout, all] = [layoutNow(), trace.value];
  const row = place === NOWHERE ? undefined : layout?.lanes[all?.node[place] ?? NOBODY];
  if (layout === null || row === undefined || all === null) return;
  if (all.kind[place] === KIND.light || all.kind[place] === KIND.dispatch) return;
  const above = row.y - scroll.peek();
  const below = row.y + row.height - scroll.peek() - (layout.height - layout.top);
  if (above < 0) scrollBy(above);
  else if (below > 0) scrollBy(below);
}

function isSideways(event: WheelEvent): boolean {
  return event.type === 'wheel' && (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY));
}

function inPlot(canvas: HTMLCanvasElement, event: MouseEvent): boolean {
  if (event.clientX === undefined) return true; // a finger
  return event.clientX - canvas.getBoundingClientRect().left > (layoutNow()?.left ?? 0) - 6;
}

/** A horizontal wheel pans; over the titles of the lanes the wheel scrolls them. */
function pan(canvas: HTMLCanvasElement, event: WheelEvent): void {
  const [layout, now] = [layoutNow(), scale.value];
  if (layout === null || now === null) return;
  if (isSideways(event)) {
    event.preventDefault();
    const pixels = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
    const { from, to } = view.value;
    const step = (pixels / (layout.right - layout.left)) * (to - from);
    view.value = inside(now, { from: from + step, to: to + step });
  } else if (!inPlot(canvas, event)) {
    event.preventDefault();
    scrollBy(event.deltaY);
  }
}
