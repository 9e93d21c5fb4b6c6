// The legend: every colour and shape that the shown records can have, in as many rows as that takes.
import { testsPrograms } from '../../operations/history';
import { KIND, type KindName } from '../../trace/kinds';
import type { Colours, Hue } from '../colours';
import { TOPICS, type Model, type Topic } from '../model';
import type { Pen } from '../pen';
import type { Scene } from '../scene';
import { signsOf, type Signs } from '../signs';
import { LOOKS } from './arrows';
import { inksOf, MARKS } from './marks';

interface Entry {
  text: string;
  draw: (pen: Pen, colours: Colours, x: number, y: number) => void;
}

const [SIGN, LETTER, GAP, ROW, MARGIN] = [14, 5.6, 12, 14, 8]; // px

const band = (hue: Hue, text: string, height = 8, alpha = 1): Entry => ({
  text,
  draw: (pen, { of }, x, y) => pen.rect(x, y - height / 2, SIGN, height, of[hue], alpha),
});

const hatch = (sort: 'lines' | 'dots', text: string, ground: Hue = 'ground', ink: Hue = 'outage'): Entry => ({
  text,
  draw: (pen, { of }, x, y) => {
    pen.rect(x, y - 4, SIGN, 8, of[ground]);
    pen.hatch(x, y - 4, SIGN, 8, of[ink], sort);
  },
});

const arrow = (look: Topic | 'lost'): Entry => ({
  text: look === 'order' ? 'events' : look === 'state' ? 'other message' : look,
  draw: (pen, { of }, x, y) => {
    const { hue, width, dash = [] } = LOOKS[look];
    pen.lines([x, y, x + SIGN - 4, y], { colour: of[hue], width, dash });
    if (look === 'lost') pen.shapes('cross', [x + SIGN - 3, y], 3, of[hue], of.ground);
    else pen.triangles([x + SIGN, y, x + SIGN - 6, y - 3, x + SIGN - 6, y + 3], of[hue]);
  },
});

const MOVE: Entry = {
  text: 'client moves',
  draw: (pen, { of }, x, y) => {
    pen.lines([x, y, x + SIGN - 4, y], { colour: of.client, width: 2 });
    pen.triangles([x + SIGN, y, x + SIGN - 7, y - 4, x + SIGN - 7, y + 4], of.client);
  },
};

const mark = (kind: KindName): Entry => ({
  text: MARKS[kind]!.numbered ? `${kind} #` : kind,
  draw: (pen, colours, x, y) => pen.shapes(MARKS[kind]!.shape, [x + SIGN / 2, y], 4, ...inksOf(kind, colours)),
});

/** `single`: records are drawn one by one. `cones`: one of them is selected. */
function entriesOf(model: Model, signs: Signs, single: boolean, cones: boolean): Entry[] {
  const { kinds, sent, faults, trace, courses, waits } = model;
  const given = (kind: KindName, ...entries: Entry[]) => (kinds.has(KIND[kind]) ? entries : []);
  const dense = [band('traffic', 'messages'), band('text', 'other messages'), band('good', 'what a node did')];
  const arrows = TOPICS.filter((_, i) => signs.sent.has(i)).map(arrow);
  if (testsPrograms(trace) && sent.size === 1 && arrows.length === 1) arrows[0]!.text = 'message';
  if (signs.kinds.has(KIND.drop)) arrows.push(arrow('lost'));
  const marks = (Object.keys(MARKS) as KindName[]).filter((kind) => signs.kinds.has(KIND[kind])).map(mark);
  const voteless = ['learner', 'recovering'].filter((role) => trace.labels.includes(role));
  return [
    ...given('role', band('leader', 'leader'), band('candidate', 'electing'), band('follower', 'follower')),
    ...voteless.map((role) => hatch('lines', role, 'follower')),
    ...given('leader', band('leader', 'knows a leader', 3, 0.5)),
    ...given('crash', hatch('lines', 'down')),
    ...given('pause', hatch('dots', 'paused', 'follower')),
    ...(courses.outages.some(({ sort }) => sort === 'hanging') ? [hatch('dots', 'disk hangs', 'ground', 'bad')] : []),
    ...given('hold', band('held', 'held back')),
    ...(waits.length > 0 ? [band('waiting', 'client waits')] : []),
    ...(waits.some(({ moves }) => moves.length > 0) ? [MOVE] : []),
    ...(faults.length > 0 ? [band('fault', 'fault', 8, 0.35)] : []),
    ...given('violation', band('bad', 'violation')),
    ...(single ? [...arrows, ...marks] : [...dense, band('fault', 'lost')]),
    ...given('light', band('lamp-green', 'green'), band('lamp-yellow', 'yellow'), band('lamp-red', 'red', 3)),
    ...given('dispatch', band('traffic', 'on a call', 8, 0.35), band('outage', 'crash waits', 8, 0.35)),
    ...(cones ? [band('past', 'possible cause'), band('future', 'possible effect')] : []),
  ];
}

function arranged(entries: Entry[], width: number): (Entry & { x: number; row: number })[] {
  let [free, row] = [MARGIN, 0];
  return entries.map((entry) => {
    const room = SIGN + entry.text.length * LETTER + GAP;
    if (free + room > width) [free, row] = [MARGIN, row + 1];
    free += room;
    return { ...entry, x: free - room, row };
  });
}

/** It is the same at each zoom and selection, so that the lanes stay where they are. */
export function legendHeight(model: Model, signs: Signs, width: number): number {
  const rows = (single: boolean) => arranged(entriesOf(model, signs, single, true), width).at(-1)!.row + 1;
  return Math.max(rows(true), rows(false)) * ROW + MARGIN;
}

export function drawLegend(pen: Pen, scene: Scene): void {
  const { layout, colours, causes, model, shown } = scene.input;
  const entries = entriesOf(model, signsOf(model, shown), scene.single, causes !== null);
  pen.rect(0, layout.height, layout.width, layout.legend, colours.of.ground);
  pen.lines([0, layout.height + 0.5, layout.width, layout.height + 0.5], { colour: colours.of.line });
  for (const { text, draw, x, row } of arranged(entries, layout.width)) {
    const y = layout.height + MARGIN / 2 + (row + 0.5) * ROW;
    draw(pen, colours, x, y);
    pen.text(x + SIGN + 3, y, text, { colour: colours.of.quiet, size: 10 });
  }
}
