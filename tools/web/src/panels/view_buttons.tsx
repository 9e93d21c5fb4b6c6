// Without the details, these buttons put one view below the diagram, and take it away again.
import type { JSX } from 'preact';
import { detailed, hasLogs, hasWaits, inTour, soleView, type Tab } from '../report/state';

function ViewButton({ view, title, children }: { view: Tab; title: string; children: string }): JSX.Element {
  const isShown = soleView.value === view;
  return (
    <button class="small" title={title} aria-pressed={isShown} onClick={() => (soleView.value = isShown ? null : view)}>
      {children}
    </button>
  );
}

export function ViewButtons(): JSX.Element | null {
  if (detailed.value || inTour.value) return null;
  return (
    <>
      {hasLogs.value && <ViewButton view="logs" title="What each node has stored">Show the logs</ViewButton>}
      {hasWaits.value && <ViewButton view="waits" title="How long each event waited">Plot the waits</ViewButton>}
    </>
  );
}
