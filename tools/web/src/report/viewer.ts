// Data for the tests of the page: `__viewer` in the browser's console.
import { path } from '../trace/chains';
import { detectorHistory, curve } from '../trace/phi';
import { what } from '../trace/words';
import { asMermaid } from '../panels/export';
import * as state from './state';
import { stories } from './stories';

export function exposeToTests(): void {
  const page = window as unknown as { __viewer?: object };
  page.__viewer = Object.assign(page.__viewer ?? {}, {
    state,
    stories,
    path: (from: number, to: number) => path(state.trace.value!, from, to),
    phiAt: (node: number, peer: number, at: number) => {
      const history = detectorHistory(state.trace.value!, state.shownAccount.value!.detectors!, node);
      return curve(history, history.peers.find((one) => one.peer === peer)!, at - 1, at, 1)[0];
    },
    mermaid: asMermaid,
    what: (place: number) => what(state.trace.value!, place),
  });
}
