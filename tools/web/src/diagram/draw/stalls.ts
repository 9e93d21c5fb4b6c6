// The row above the lanes for the times in which clients wait, and none is served.
import { clock } from '../../trace/words';
import { FIRST_ROW, HEAD_ROW } from '../layout';
import type { Pen } from '../pen';
import type { Scene } from '../scene';

const SIZE = 10; // px: of the text
const PADDING = 5; // px

export function drawStalls(pen: Pen, scene: Scene): void {
  const { layout, colours, model, scale, view } = scene.input;
  const y = FIRST_ROW + layout.stallRow * HEAD_ROW;
  for (const stall of model.stalls) {
    if (scale.endOf(stall) < view.from || scale.of(stall.from) > view.to) continue;
    const from = scene.near(stall.from);
    const width = Math.max(scene.nearEnd(stall) - from, 2);
    pen.rect(from, y + 1, width, HEAD_ROW - 3, colours.of.bad, 0.35);
    const length = clock(stall.length, 3);
    const whole = `nobody is served for ${length}`;
    const x = Math.max(from, layout.left) + PADDING;
    const text = [whole, length].find((one) => x + pen.width(one, SIZE) <= from + width);
    if (text !== undefined) pen.text(x, y + 8, text, { colour: colours.of.text, size: SIZE });
    scene.boxes.push({ x: from, y, width, height: HEAD_ROW, place: stall.from, text: whole });
    scene.count('stalls');
  }
}
