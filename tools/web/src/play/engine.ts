// Calls the simulator in WebAssembly; tools/web/engine/engine.cpp is the other side.
import type { TraceAccount } from '../report/account';

/** Line and column count from 1. */
export interface Problem {
  line: number;
  column: number;
  message: string;
}

export interface Results {
  check: null;
  run: TraceAccount;
  /** Without a trace. */
  judge: { verdict: 'pass' | 'fail'; digest: string };
  /** null: the scenario does not fail. */
  shrink: { text: string; from: string; to: string } | null;
  /** The scenario in the header of a trace, as YAML. */
  edit: string;
}
export type Command = keyof Results;

export interface Request<C extends Command = Command> {
  command: C;
  text: string;
  /** judge: in place of the scenario's own. */
  seed?: number;
  /** run: it is cut off after so many. */
  records?: number;
}

export interface Answer<C extends Command = Command> {
  result?: Results[C];
  errors?: Problem[];
  warnings?: Problem[];
  /** The engine itself has failed. */
  failure?: string;
}

export interface Output {
  trace?: (bytes: Uint8Array) => void;
  progress?: (text: string) => void;
}

/** Each call has a new instance, so that none keeps the memory of a large run, or suffers from a failed one. */
export async function callEngine(module: WebAssembly.Module, request: Request, output: Output): Promise<Answer> {
  const input = new TextEncoder().encode(JSON.stringify(request));
  const memory = (): ArrayBuffer => (exports.memory as WebAssembly.Memory).buffer;
  const bytes = (at: number, size: number) => new Uint8Array(memory(), at >>> 0, size);
  let answer: Answer = {};
  const page = {
    input_size: () => input.length,
    input: (at: number) => bytes(at, input.length).set(input),
    trace: (at: number, size: number) => output.trace?.(bytes(at, size).slice()),
    answer: (at: number, size: number) => (answer = JSON.parse(new TextDecoder().decode(bytes(at, size)))),
  };
  const imports = { page, wasi_snapshot_preview1: system(memory, output) };
  const { exports }: WebAssembly.Instance = await WebAssembly.instantiate(module, imports);
  for (const name of ['_initialize', 'call']) (exports[name] as () => void)();
  return answer;
}

/** What the C library asks of WASI: no environment, and a clock and a terminal for the line that shows progress. */
function system(memory: () => ArrayBuffer, output: Output): WebAssembly.ModuleImports {
  const [NOT_SUPPORTED, TERMINAL] = [58, 2];
  const words = (at: number, count = 1) => new Uint32Array(memory(), at >>> 0, count);
  const calls: WebAssembly.ModuleImports = {
    environ_sizes_get: (count: number, size: number) => (words(count)[0] = words(size)[0] = 0),
    clock_time_get: (_clock: number, _precision: bigint, at: number) =>
      new DataView(memory()).setBigUint64(at, BigInt(Math.round(performance.now() * 1e6)), true),
    fd_fdstat_get: (_file: number, at: number) => words(at, 6).set([TERMINAL, 0, 0, 0, 0, 0]),
    fd_write: (_file: number, list: number, count: number, written: number) => {
      const pieces = Array.from({ length: count }, (_, i) => words(list + 8 * i, 2));
      const bytes = Uint8Array.from(pieces.flatMap(([at, size]) => [...new Uint8Array(memory(), at, size)]));
      words(written)[0] = bytes.length;
      const text = new TextDecoder().decode(bytes).replace('\r\x1b[K', '');
      if (text !== '') output.progress?.(text);
    },
  };
  return new Proxy(calls, { get: (_, name: string) => calls[name] ?? (() => NOT_SUPPORTED) });
}
