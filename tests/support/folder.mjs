// Temporary folders. They are removed when the process ends, and `node --test` gives each test file its own process.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The folder of the test file. */
export const folder = mkdtempSync(join(tmpdir(), 'bellwether-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

export const file = (name) => join(folder, name);
export const emptyFolder = () => mkdtempSync(file('own-'));
