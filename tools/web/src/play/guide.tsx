// The step of the current tour.
import { showMoment } from '../report/look';
import { cursor, detailed, inTour, showHeartbeats, shownAccount, soleView } from '../report/state';
import { run, shrink } from './actions';
import { tour } from './state';
import { openText } from './text';
import type { Tour } from './tours';

export async function goToStep(of: Tour, step: number): Promise<void> {
  const { scenario, shrunk, look, moment, view = null, heartbeats = false } = of.steps[step]!;
  tour.value = { of, step };
  inTour.value = true;
  detailed.value = false;
  soleView.value = view;
  showHeartbeats.value = heartbeats;
  openText(scenario);
  if (!(await (shrunk ? shrink() : run(false)))) return;
  if (matchMedia('(width < 860px)').matches) document.querySelector('.picture')?.scrollIntoView();
  if (look === undefined) return;
  const { at } = shownAccount.value!.story!.find((line) => look.line.test(line.text))!;
  showMoment(at, look.before * 1e9, look.after * 1e9);
  if (moment !== undefined) cursor.value = moment * 1e9;
}

export function endTour(): void {
  tour.value = null;
  inTour.value = false;
  soleView.value = null;
}

/** Leaves the tour, if there is one, and runs another scenario. */
export function openScenario(scenario: string): void {
  endTour();
  openText(scenario);
  void run(false);
}

export function Guide() {
  if (tour.value === null) return null;
  const { of, step } = tour.value;
  const last = step + 1 === of.steps.length;
  return (
    <section class="guide" aria-label="Tour">
      <h2>{of.title} · {step + 1} of {of.steps.length}</h2>
      <p aria-live="polite">{of.steps[step]!.text}</p>
      <div class="acts">
        <button disabled={step === 0} onClick={() => void goToStep(of, step - 1)}>Back</button>
        <button class="primary" onClick={() => (last ? endTour() : void goToStep(of, step + 1))}>
          {last ? 'End the tour' : 'Next'}
        </button>
        {!last && <button class="leave" onClick={endTour}>Leave the tour</button>}
      </div>
    </section>
  );
}
