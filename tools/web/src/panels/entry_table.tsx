// Entries of several nodes side by side: a row for each node, and a column for each sequence number.
import { Fragment, type ComponentChildren, type JSX } from 'preact';
import { select } from '../report/look';
import { selected } from '../report/state';
import type { Trace } from '../trace/trace';
import { sentence } from '../trace/words';

export interface Column {
  seq: number;
  /** Two nodes have different entries here. */
  differs: boolean;
}

interface Props {
  trace: Trace;
  lanes: number[];
  /** Ascending; numbers between them are shown as left out. */
  columns: Column[];
  cell: (lane: number, seq: number) => ComponentChildren;
  /** Further columns about each node, by their titles. */
  facts?: Record<string, (lane: number) => ComponentChildren>;
}

export function EntryTable({ trace, lanes, columns, cell, facts = {} }: Props): JSX.Element {
  const followsGap = (i: number): boolean => i > 0 && columns[i]!.seq > columns[i - 1]!.seq + 1;
  return (
    <table class="entries">
      <thead>
        <tr>
          <th scope="col">node</th>
          {Object.keys(facts).map((title) => <th key={title} scope="col" class="fact">{title}</th>)}
          {columns.map(({ seq }, i) => (
            <Fragment key={seq}>
              {followsGap(i) && <td class="quiet">…</td>}
              <th scope="col">#{seq}</th>
            </Fragment>
          ))}
        </tr>
      </thead>
      <tbody>
        {lanes.map((lane) => (
          <tr key={lane}>
            <th scope="row">{trace.nodes[lane]}</th>
            {Object.entries(facts).map(([title, fact]) => <td key={title} class="fact">{fact(lane)}</td>)}
            {columns.map(({ seq, differs }, i) => (
              <Fragment key={seq}>
                {followsGap(i) && <td />}
                <td data-seq={seq} class={differs ? 'differs' : undefined}>{cell(lane, seq)}</td>
              </Fragment>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export type EntryState = 'committed' | 'stored' | 'replaced';

/** The event of a record, with its epoch. A click selects the record. */
export function Entry({ trace, place, state }: { trace: Trace; place: number; state: EntryState }): JSX.Element {
  const epoch = trace.epoch[place]!;
  return (
    <button
      class={`entry ${state}${place === selected.value ? ' now' : ''}`}
      title={`${sentence(trace, place)}; ${state}`}
      onClick={() => select(place)}
    >
      <span>{trace.eventName(place)}</span>
      {epoch > 0 && <small>e{epoch}</small>}
    </button>
  );
}
