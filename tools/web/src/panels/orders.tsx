// What each node delivered, side by side, around the first sequence number at which they differ.
import { ofPrograms } from '../report/state';
import type { Order } from '../trace/orders';
import { NOWHERE, type Trace } from '../trace/trace';
import { Entry, EntryTable } from './entry_table';

const MOST = 9; // nodes

export function Orders({ trace, orders }: { trace: Trace; orders: Order[] }) {
  const lanes = trace.nodes.map((_, lane) => lane).filter((lane) => orders.some((one) => has(one, lane)));
  const cell = (lane: number, seq: number) => {
    const order = orders.find((one) => one.seq === seq)!;
    return has(order, lane) && <Entry trace={trace} place={order.deliveries[lane]!} state="committed" />;
  };
  return (
    <div class="orders">
      <h4>What each node has delivered by then</h4>
      <EntryTable trace={trace} lanes={lanes.slice(0, MOST)} columns={orders} cell={cell} />
      {!ofPrograms.value && <p class="quiet">Events are named NODE:COUNT. With @EPOCH:1 a leader begins its epoch.</p>}
      {lanes.length > MOST && <p class="quiet">and at {lanes.length - MOST} more nodes</p>}
    </div>
  );
}

const has = (order: Order, lane: number) => order.deliveries[lane] !== NOWHERE;
