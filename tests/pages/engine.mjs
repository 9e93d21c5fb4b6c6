// The engine in the committed playground.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { importSource } from './browser.mjs';

export const read = (...path) => readFileSync(join(...path), 'utf8');
export const element = (page, id) => new RegExp(`id="${id}">([^<]*)`).exec(page)[1];
const code = gunzipSync(Buffer.from(element(read('scenarios/playground.html'), 'engine'), 'base64'));
const module = await WebAssembly.compile(code);
const { callEngine } = await importSource('play/engine.ts');
export const engine = (command, text, more = {}, output = {}) =>
  callEngine(module, { command, text, ...more }, output);

export async function traceOf(text, records) {
  const pieces = [];
  const { result } = await engine('run', text, { records }, { trace: (bytes) => pieces.push(bytes) });
  return { account: result, trace: Buffer.concat(pieces).toString() };
}

const all = readdirSync('scenarios', { recursive: true });
export const files = all.filter((file) => /^(?!programs|properties|servers).*\.yaml$/.test(file));
