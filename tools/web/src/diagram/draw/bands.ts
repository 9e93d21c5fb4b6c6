// The band of each node: its role and epoch, the leader that it follows, and when it was down, paused or hanging.
import { bandHalf, middle } from '../layout';
import type { RoleSpan, Span } from '../timelines';
import type { Hue } from '../colours';
import type { Labels } from '../labels';
import type { Pen } from '../pen';
import type { Scene } from '../scene';

const HUES: Record<string, Hue> = {
  follower: 'follower',
  electing: 'candidate',
  claiming: 'candidate',
  leader: 'leader',
  recovering: 'follower',
  learner: 'follower',
};
const SHORTEST_TEXT = 30; // px
const GAP = 6; // px from a text to the end of its band, at least
const SLENDER = 1.5; // px: the least width of a band
const JOINT = 1; // px between two bands, so that the label of one is not taken for that of both

interface Extent {
  x: number;
  width: number;
  y: number;
}

export function drawBands(pen: Pen, scene: Scene): void {
  const { courses } = scene.input.model;
  drawCourseLines(pen, scene);
  const half = bandHalf(scene.input.layout);
  for (const span of courses.roles) {
    const at = extent(scene, span);
    if (at !== null) drawRole(pen, scene, span, at, half);
  }
  drawBeliefs(pen, scene, half);
  for (const span of courses.outages) {
    const at = extent(scene, span);
    if (at === null) continue;
    const { colours } = scene.input;
    const ink = span.sort === 'hanging' ? colours.of.bad : colours.of.outage;
    if (span.sort !== 'paused') pen.rect(at.x, at.y - half, at.width, 2 * half, colours.of.ground);
    pen.hatch(at.x, at.y - half, at.width, 2 * half, ink, span.sort === 'down' ? 'lines' : 'dots');
    scene.boxes.push({ ...at, y: at.y - half, height: 2 * half, place: span.from });
    scene.count(span.sort);
  }
}

/** A line through the whole run, to guide the eye where a lane has no band. */
function drawCourseLines(pen: Pen, scene: Scene): void {
  const { layout, colours } = scene.input;
  const ends: number[] = [];
  for (const row of layout.lanes) {
    if (!scene.inSight(row.y, row.height)) continue;
    const y = Math.round(scene.y(middle(layout, row.index))) + 0.5;
    ends.push(layout.left - 6, y, layout.right, y);
  }
  pen.lines(ends, { colour: colours.of.line });
}

function drawRole(pen: Pen, scene: Scene, span: RoleSpan, at: Extent, half: number): void {
  const { colours } = scene.input;
  const quiet = HUES[span.role] === 'follower';
  const height = quiet ? half * 0.75 : half;
  const width = Math.max(at.width - JOINT, SLENDER);
  pen.rect(at.x, at.y - height, width, 2 * height, colours.of[HUES[span.role] ?? 'follower']);
  if (span.role === 'recovering' || span.role === 'learner')
    pen.hatch(at.x, at.y - height, at.width, 2 * height, colours.of.quiet, 'lines');
  scene.count('bands');
  scene.boxes.push({ x: at.x, y: at.y - half, width: at.width, height: 2 * half, place: span.from });
}

function drawBeliefs(pen: Pen, scene: Scene, half: number): void {
  const { colours, model, layout } = scene.input;
  const height = layout.lanes[0]!.height >= 40 ? 3 : 2;
  for (const span of model.courses.follows) {
    const at = extent(scene, span);
    if (at === null) continue;
    pen.rect(at.x, at.y + half + 1.5, at.width, height, colours.of.leader, 0.5);
    scene.count('beliefs');
  }
}

/** Roles and epochs as text above their bands. If a band begins before the window, its text is at the window's edge. */
export function drawBandTexts(labels: Labels, scene: Scene): void {
  const { layout, colours, model } = scene.input;
  if ((layout.lanes[0]?.height ?? 0) < 34) return;
  const half = bandHalf(layout);
  drawHangTexts(labels, scene, half);
  for (const span of model.courses.roles) {
    const at = extent(scene, span);
    if (at === null) continue;
    const x = Math.max(at.x, layout.left) + 1;
    const right = at.x + at.width;
    if (right - x < SHORTEST_TEXT) continue;
    const role = roleText(scene, span, x);
    const hue = HUES[span.role] === 'follower' ? 'quiet' : HUES[span.role]!;
    const look = { colour: colours.of[hue], size: 10, halo: colours.of.ground, bold: hue !== 'quiet' };
    for (const text of [`${role} · epoch ${span.epoch}`, role]) {
      const fits = x + labels.pen.width(text, look.size, look.bold) + GAP <= right;
      if (!fits || !labels.write(x, at.y - half - 7, text, look)) continue;
      scene.count('epochs');
      break;
    }
  }
}

function drawHangTexts(labels: Labels, scene: Scene, half: number): void {
  const { layout, colours, model } = scene.input;
  const look = { colour: colours.of.bad, size: 10, halo: colours.of.ground, bold: true };
  for (const span of model.courses.outages) {
    const at = span.sort === 'hanging' ? extent(scene, span) : null;
    if (at !== null && at.width >= SHORTEST_TEXT)
      labels.write(Math.max(at.x, layout.left) + 1, at.y - half - 7, 'its disk hangs', look);
  }
}

/** "follows n5" where a follower knows its leader at the pixel where the text begins. */
function roleText(scene: Scene, { role, lane }: RoleSpan, x: number): string {
  const { model, scale } = scene.input;
  const place = scale.first(scene.value(x + 2)) - 1;
  const known = model.courses.follows.find((one) => one.lane === lane && one.from <= place && place < one.to);
  return role === 'follower' && known !== undefined ? `follows ${model.trace.nodes[known.leader]}` : role;
}

/** The pixels of a span; null if it is outside the window. */
function extent(scene: Scene, span: Span): Extent | null {
  const { layout, view, scale } = scene.input;
  if (scale.of(span.to) < view.from || scale.of(span.from) > view.to) return null;
  const row = layout.lanes[span.lane]!;
  if (!scene.inSight(row.y, row.height)) return null;
  const x = scene.near(span.from);
  return { x, width: Math.max(scene.near(span.to) - x, 0), y: scene.y(middle(layout, span.lane)) };
}
