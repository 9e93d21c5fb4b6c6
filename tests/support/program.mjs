// The program under test, and two ways to call it.
import { execFileSync, spawnSync } from 'node:child_process';
import { resolve } from 'node:path';

export const program = resolve(process.env.BELLWETHER ?? 'build/release/bellwether');
const options = { encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 30 };

/** Returns `status`, `stdout` and `stderr`, however the call ends. */
export const bellwether = (...words) => spawnSync(program, words, options);

/** Returns what it prints, and throws unless its exit code is 0. */
export const succeed = (...words) => execFileSync(program, words, options);
