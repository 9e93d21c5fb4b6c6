// The part of a run of which a shortened report has only some records.
import type { KindName } from '../../trace/kinds';
import { clock } from '../../trace/words';
import type { Labels } from '../labels';
import type { Pen } from '../pen';
import type { Scene } from '../scene';

export function drawGap(pen: Pen, labels: Labels, scene: Scene): void {
  const { layout, colours, model } = scene.input;
  const begin = model.trace.knownUntil();
  if (begin === Infinity) return;
  const x = Math.max(scene.near(model.trace.first(begin)), layout.left);
  if (x >= layout.right) return;
  pen.rect(x, layout.top, layout.right - x, layout.height - layout.top, colours.of.quiet, 0.15);
  pen.lines([x, layout.top, x, layout.height], { colour: colours.of.quiet });
  const lettering = { colour: colours.of.text, halo: colours.of.ground, size: 11, align: 'right' } as const;
  const texts = [`shortened: most records after ${clock(begin, 3)} are left out`, 'shortened'];
  texts.some((text) => labels.write(layout.right - 4, layout.top + 8, text, lettering));
  scene.count('gaps');
}

/** Draws what follows from records of this kind only as far as the report has them. */
export function drawWhileKnown(pen: Pen, scene: Scene, kind: KindName, draw: (pen: Pen, scene: Scene) => void): void {
  const { model, layout } = scene.input;
  if (!model.trace.lacks(kind)) return draw(pen, scene);
  const end = scene.near(model.trace.first(model.trace.knownUntil(kind)));
  pen.within(0, 0, end, layout.height, () => draw(pen, scene));
}
