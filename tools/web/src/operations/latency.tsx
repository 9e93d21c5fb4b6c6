// How long each operation of the whole run took, over the faults. A click moves the diagram there.
import { scaleLinear, scaleLog } from 'd3-scale';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { readFaults } from '../diagram/faults';
import { scale } from '../diagram/scale';
import { select } from '../report/look';
import { trace, view } from '../report/state';
import { span } from '../trace/words';
import type { Operation, Result } from './history';
import { contradicting, operations, type Frame } from './state';

const [HEIGHT, TOP, BOTTOM] = [104, 16, 86]; // px
const SHORTEST = 1e5; // ns
const SHAPES: Record<Result, string> = { ok: 'h0', refused: 'm-2 0h4', open: 'm-2-2l4 4m0-4l-4 4' };

function Plot({ frame: { left, right } }: { frame: Frame }): JSX.Element {
  const [all, made] = [trace.value!, operations.value];
  const longest = made.reduce((most, { from, to }) => Math.max(most, to - from), 1e7);
  const x = scaleLinear([0, all.until], [left, right]);
  const y = scaleLog([SHORTEST, longest], [BOTTOM - 3, TOP + 3]).clamp(true);
  const point = ({ from, to }: Operation): string => `M${x(from).toFixed(0)} ${y(to - from).toFixed(0)}`;
  const marks = (result: Result): string =>
    [...new Set(made.filter((one) => one.result === result).map(point))].map((at) => at + SHAPES[result]).join('');
  return (
    <>
      {readFaults(all).map(({ from, to, text, row }) => {
        const [begin, end] = [x(all.at[from]!), x(to < all.size ? all.at[to]! : all.until)];
        return (
          <g key={from} class="fault">
            <title>{text}</title>
            <rect x={begin} width={Math.max(end - begin - 1, 1)} height={BOTTOM} />
            {row === 0 && end - begin > text.length * 6 && <text x={begin + 3} y={TOP / 2}>{text}</text>}
          </g>
        );
      })}
      {[1e6, 1e7, 1e8, 1e9, 1e10].filter((level) => level <= longest).map((level) => (
        <g key={level}>
          <line x1={left} x2={right} y1={y(level)} y2={y(level)} />
          <text class="name" x={left - 10} y={y(level)}>{span(level)}</text>
        </g>
      ))}
      {x.ticks((right - left) / 90).map((at) => (
        <text key={at} class="tick" x={x(at)} y={HEIGHT - 8}>{at / 1e9} s</text>
      ))}
      {(Object.keys(SHAPES) as Result[]).map((result) => <path key={result} class={result} d={marks(result)} />)}
      {contradicting.value.map(({ name, from, to }) => <circle key={name} cx={x(from)} cy={y(to - from)} r={5} />)}
    </>
  );
}

export function Latency({ frame }: { frame: Frame }): JSX.Element {
  const all = trace.value!;
  const x = scaleLinear([0, all.until], [frame.left, frame.right]).clamp(true);
  const plot = useMemo(() => <Plot frame={frame} />, [frame.left, frame.right]);
  const [begin, end] = [view.value.from, view.value.to].map((value) => {
    const place = scale.value!.first(value);
    return x(scale.value!.sort === 'time' ? value : place < all.size ? all.at[place]! : all.until);
  }) as [number, number];
  const goTo = (event: MouseEvent): void => {
    const at = x.invert(event.clientX - (event.currentTarget as Element).getBoundingClientRect().left);
    select((operations.value.find(({ from }) => from >= at) ?? operations.value.at(-1)!).asked);
  };
  const label = 'The latency of each operation over the time of the run, with its faults';
  return (
    <svg class="latency" width={frame.width} height={HEIGHT} role="img" aria-label={label} onClick={goTo}>
      {plot}
      <rect class="window" x={begin} y={0.5} width={Math.max(end - begin, 2)} height={BOTTOM} />
    </svg>
  );
}
