// Reads the trace in the page: JSON Lines, compressed by gzip, in base64. The browser decompresses it.
import { type Header, Trace } from './trace';

const TURN = 40; // ms of work between two frames
const SLICE = 1 << 20; // letters of base64 that are read together: a multiple of four

/** Called between frames. */
type Progress = (records: number, at: number) => void;

/** Throws an Error with a message for people. */
export async function loadTrace(base64: string, progress: Progress): Promise<Trace> {
  return readTrace(unpacked(base64), progress);
}

export function unpacked(base64: string, format: CompressionFormat = 'gzip'): ReadableStream<Uint8Array> {
  return bytesOf(base64.trim()).pipeThrough(new DecompressionStream(format));
}

/** In pieces, so that decompression and reading start at once. */
function bytesOf(base64: string): ReadableStream<BufferSource> {
  let at = 0;
  return new ReadableStream({
    pull(to) {
      if (at >= base64.length) return to.close();
      const letters = atob(base64.slice(at, at + SLICE));
      at += SLICE;
      const bytes = new Uint8Array(letters.length);
      for (let i = 0; i < letters.length; ++i) bytes[i] = letters.charCodeAt(i);
      to.enqueue(bytes);
    },
  });
}

/** The same for plain JSON Lines, such as a file that was dropped onto the page. */
export async function readTrace(bytes: ReadableStream<Uint8Array>, progress: Progress): Promise<Trace> {
  let trace: Trace | null = null;
  let rest = '';
  let turn = performance.now();
  const reader = bytes.pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>).getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    const lines = (rest + value).split('\n');
    rest = lines.pop()!;
    for (const line of lines) {
      if (trace === null) trace = new Trace(header(line));
      else if (line !== '') trace.add(line);
    }
    if (performance.now() - turn < TURN) continue;
    progress(trace?.size ?? 0, trace?.until ?? 0);
    await new Promise((resume) => setTimeout(resume));
    turn = performance.now();
  }
  if (trace === null) throw new Error('This is no trace: it has no first line.');
  return trace; // `rest` is an incomplete last line, as after a crash: no record
}

function header(line: string): Header {
  const exact = line.replace(/"seed":(\d{16,})/g, '"seed":"$1"'); // as a number it would be rounded
  const fields = JSON.parse(exact) as Header & { format?: string; version?: number };
  if (fields.format !== 'bellwether-trace') throw new Error('This is no trace: its first line is not a header.');
  if (fields.version !== 1) throw new Error(`This trace has version ${fields.version}; this page reads version 1.`);
  return { ...fields, line };
}
