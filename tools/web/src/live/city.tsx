// The city, if the group has one.
import { DispatchView } from './dispatch';
import { LiveMap } from './map';
import { status } from './state';
import type { Dispatch } from './status';

/** Dispatch is on by default, but most groups have no clients for it. */
function isServed(dispatch: Dispatch | undefined): boolean {
  if (dispatch === undefined) return false;
  return dispatch.ambulances.length + dispatch.hospitals.length + dispatch.open + dispatch.completed > 0;
}

export function City() {
  const city = status.value!.city;
  if (city == null || (city.lights === undefined && !isServed(city.dispatch))) return null;
  return (
    <section class="city" aria-label="City">
      <LiveMap lights={city.lights} dispatch={city.dispatch} />
      {isServed(city.dispatch) && <DispatchView dispatch={city.dispatch!} />}
    </section>
  );
}
