// The layout of the page.
import type { ComponentChildren } from 'preact';
import { CityPanel } from '../city/panel';
import { Diagram } from '../diagram/diagram';
import { Details } from '../panels/details';
import { Divider, upper } from '../panels/divider';
import { Filters } from '../panels/filters';
import { Header } from '../panels/header';
import { Help } from '../panels/help';
import { SoleView, Tabs } from '../panels/tabs';
import { Toolbar } from '../panels/toolbar';
import { Verdict } from '../panels/verdict';
import { detailed, inTour, ofPrograms, soleView } from './state';

/** `action` stands beside the title, `bar` above the diagram. */
export function App({ action, bar }: { action: ComponentChildren; bar: ComponentChildren }) {
  const isDivided = detailed.value || soleView.value !== null;
  return (
    <>
      <Header>{action}</Header>
      <section aria-label="Commands and filters">
        {detailed.value && <Toolbar />}
        {detailed.value && <Filters />}
        {(detailed.value || !inTour.value) && bar}
      </section>
      <main
        class={ofPrograms.value ? 'programs' : undefined}
        data-divided={isDivided}
        data-resized={upper.value !== null}
        style={upper.value === null ? undefined : { '--upper': `${upper.value}%` }}
      >
        <section class="picture" aria-label="Space-time diagram">
          <Diagram />
        </section>
        {isDivided && <Divider />}
        {detailed.value ? <Tabs /> : <SoleView />}
        <aside aria-label="Verdict and record">
          <CityPanel />
          <Verdict />
          {detailed.value && <Details />}
        </aside>
      </main>
      <Help />
    </>
  );
}
