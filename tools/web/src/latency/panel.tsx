// The view "Waits" of a run of built-in nodes.
import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { layoutNow } from '../diagram/stage';
import { trace } from '../report/state';
import { clock } from '../trace/words';
import { LatencyPlot, type Series } from './plot';
import { readRequests } from './requests';
import { readWaits } from './waits';

const HEIGHT = 150; // px

const series = computed<Series[]>(() => {
  const { acknowledged, unacknowledged, delivered, deliveriesEnd } = readWaits(trace.value!);
  const cut = deliveriesEnd === null ? '' : ` (the trace has none after ${clock(deliveriesEnd, 1)})`;
  const lost = `${unacknowledged.length.toLocaleString('en')} without an ack`;
  const known = trace.value!.lacks('ack') ? ' in this shortened trace' : '';
  return [
    { name: 'delivered', legend: `to the last delivery${cut}`, shape: 'ring', samples: delivered },
    { name: 'asked', legend: 'of a client, to its answer', shape: 'dash', samples: readRequests(trace.value!) },
    { name: 'ok', legend: 'to the ack', shape: 'dot', samples: acknowledged },
    { name: 'wrong', legend: lost + known, shape: 'cross', samples: unacknowledged },
  ];
});

export function Waits(): JSX.Element | null {
  const layout = layoutNow();
  if (layout === null) return null;
  return (
    <div class="waits">
      <LatencyPlot title="Wait of each event from its submit" series={series.value} frame={layout} height={HEIGHT} />
    </div>
  );
}
