// The overlay: the cursor of time, the causal chain, the selected record, and the record under the pointer.
import { hops } from '../../trace/chains';
import { KIND } from '../../trace/kinds';
import { NOBODY, NOWHERE } from '../../trace/trace';
import { bandHalf, middle } from '../layout';
import type { Pen } from '../pen';
import type { Scene } from '../scene';
import { head, SHORT_BY } from './arrows';

export function drawOver(pen: Pen, scene: Scene): void {
  const { layout, selected, hovered, colours } = scene.input;
  const { left, top, width, height } = layout;
  pen.within(left - 6, top, width - left + 6, height - top, () => {
    drawCursor(pen, scene);
    drawChain(pen, scene);
    if (hovered !== NOWHERE && hovered !== selected) drawOne(pen, scene, hovered, colours.of.quiet, 1.5);
    if (selected !== NOWHERE) drawOne(pen, scene, selected, colours.of.text, 2.5);
  });
}

function drawCursor(pen: Pen, scene: Scene): void {
  const { cursor, scale, model, layout, colours } = scene.input;
  const x = scale.sort === 'time' ? scene.xOf(cursor) : scene.x(model.trace.first(cursor));
  if (cursor === 0 || x < layout.left || x > layout.right) return;
  pen.lines([x, layout.top, x, layout.height], { colour: colours.of.text, alpha: 0.5 });
  pen.triangles([x - 5, layout.top, x + 5, layout.top, x, layout.top + 7], colours.of.text);
}

/** A vertical line, a ring around the record, and its whole message. */
function drawOne(pen: Pen, scene: Scene, place: number, colour: string, width: number): void {
  const { layout, model } = scene.input;
  const x = scene.x(place);
  if (x < layout.left - 20 || x > layout.right + 20) return;
  pen.lines([x, layout.top, x, layout.height], { colour, width: 1, alpha: 0.6, dash: [2, 3] });
  const lane = model.trace.node[place]!;
  if (lane === NOBODY) return;
  const partner = model.trace.partner[place]!;
  if (partner !== NOWHERE) drawHop(pen, scene, Math.min(place, partner), Math.max(place, partner), colour, width);
  if (model.trace.kind[place] !== KIND.drop)
    pen.shapes('ring', [x, scene.y(middle(layout, lane))], bandHalf(layout) + 3, colour, scene.input.colours.of.ground);
}

function drawChain(pen: Pen, scene: Scene): void {
  const { chain, colours, layout, model } = scene.input;
  const { trace } = model;
  const places = chain.filter((place) => place >= 0 && place < trace.size && trace.node[place] !== NOBODY);
  for (const [from, to] of hops(trace, places)) drawHop(pen, scene, from, to, colours.of.past, 3);
  const reached = places.filter((place) => trace.kind[place] !== KIND.drop);
  const dots = reached.flatMap((place) => [scene.near(place), scene.y(middle(layout, trace.node[place]!))]);
  pen.shapes('disc', dots, 5, colours.of.past, colours.of.ground);
  scene.count('chain', places.length);
}

/** A line from one record to a later one, with an arrow head if it changes the lane; a lost message ends in a cross. */
function drawHop(pen: Pen, scene: Scene, from: number, to: number, colour: string, width: number): void {
  const { layout, model, colours } = scene.input;
  const [a, b] = [model.trace.node[from]!, model.trace.node[to]!];
  if (a === NOBODY || b === NOBODY) return;
  const [x1, x2] = [scene.near(from), scene.near(to)];
  const [y1, y2] = [scene.y(middle(layout, a)), scene.y(middle(layout, b))];
  if (model.trace.kind[to] === KIND.drop) {
    const end = [x2, y2 - Math.sign(y2 - y1) * (bandHalf(layout) + SHORT_BY)];
    pen.lines([x1, y1, ...end], { colour, width, dash: [4, 4] });
    return pen.shapes('cross', end, 6, colour, colours.of.ground);
  }
  pen.lines([x1, y1, x2, y2], { colour: colours.of.ground, width: width + 3, alpha: 0.7 });
  pen.lines([x1, y1, x2, y2], { colour, width });
  if (a !== b) pen.triangles(head(x1, y1, x2, y2, 8 + width), colour);
}
