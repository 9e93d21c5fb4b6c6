// The tab "Operations" of a test of programs.
import type { JSX } from 'preact';
import { layoutNow } from '../diagram/stage';
import { Bars } from './bars';
import { Latency } from './latency';
import './operations.css';
import { contradicting, operations } from './state';

export function Operations(): JSX.Element | null {
  const layout = layoutNow();
  if (layout === null) return null;
  if (operations.value.length === 0) return <p class="operations-head quiet">The clients have asked nothing.</p>;
  const frame = { width: layout.width, left: layout.left, right: layout.right };
  return (
    <div class="operations">
      <div class="clients" tabIndex={0} role="group" aria-label="Clients">
        <Bars frame={frame} />
      </div>
      <p class="operations-head">
        <b>Latency over the whole run</b>
        <span class="ok">● ok</span>
        <span class="refused">– refused</span>
        <span class="open">× no clear answer</span>
        {contradicting.value.length > 0 && <span class="wrong">○ contradicting</span>}
      </p>
      <Latency frame={frame} />
    </div>
  );
}
