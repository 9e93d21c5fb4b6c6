// The engine in a thread of its own. Each request brings the port for its replies.
import { callEngine, type Answer, type Output, type Request } from './engine';

export type Reply = { trace: Uint8Array } | { progress: string } | { answer: Answer };

let module: Promise<WebAssembly.Module>;

/** The first message is the code of the engine. */
onmessage = async ({ data, ports }: MessageEvent<ArrayBuffer | Request>) => {
  if (data instanceof ArrayBuffer) return void (module = WebAssembly.compile(data));
  const reply = (one: Reply) => ports[0]!.postMessage(one);
  const output: Output = { trace: (trace) => reply({ trace }), progress: (progress) => reply({ progress }) };
  try {
    reply({ answer: await callEngine(await module, data, output) });
  } catch (problem) {
    reply({ answer: { failure: String(problem) } });
  }
};
