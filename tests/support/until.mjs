// Waits in real time for what must happen eventually, where Playwright has no way to wait for it.
import { AssertionError } from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';

const PATIENCE_MS = 60_000;

/** Repeats `check` until its assertions hold. When the patience ends, the last one that failed fails the test. */
export async function until(check) {
  const end = performance.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof AssertionError) || performance.now() > end) throw error;
    }
    await sleep(100);
  }
}
