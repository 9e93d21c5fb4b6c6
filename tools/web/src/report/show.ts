// Replaces the traces of the page.
import { batch } from '@preact/signals';
import { stopSliding } from '../diagram/moves';
import { NOWHERE, type Trace } from '../trace/trace';
import type { TraceAccount } from './account';
import * as state from './state';
import { openFirst } from './stories';

/** Shows the whole of the first one. Whatever names a record or a lane of the old ones is forgotten. */
export function showTraces(traces: Trace[], accounts: TraceAccount[]): void {
  stopSliding();
  traces.forEach((trace, i) => (trace.gaps = accounts[i]!.gaps ?? {}));
  batch(() => {
    for (const place of [state.selected, state.hovered, state.pinned, state.openCard]) place.value = NOWHERE;
    state.chain.value = [];
    state.hiddenNodes.value = new Set();
    state.query.value = '';
    state.playing.value = false;
    state.current.value = 0;
    state.cursor.value = traces.length > 1 ? Math.min(state.cursor.value, traces[0]!.until) : 0;
    state.accounts.value = accounts;
    state.traces.value = traces;
    if (state.hasClients.value) state.tab.value = 'operations';
    state.axis.value = 'time';
    state.view.value = { from: 0, to: traces[0]?.until ?? 1 };
  });
  document.title = `${traces[0]?.header.scenario ?? 'playground'} · bellwether`;
}

/** A run that the page has made. `compared`: the run before it stays, as the second trace. */
export function showRun(trace: Trace, account: TraceAccount, compared: boolean): void {
  const before = state.traces.value[0];
  if (!compared || before === undefined) showTraces([trace], [account]);
  else showTraces([trace, before], [{ ...account, name: 'this run' }, { ...state.accounts.value[0]!, name: 'before' }]);
  openFirst();
}
