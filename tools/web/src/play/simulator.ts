// The engine as the page uses it: in a worker, which starts when it is first needed.
import { unpacked } from '../trace/load';
import type { Answer, Command, Output, Request } from './engine';
import type { Reply } from './worker';
import EngineWorker from './worker?worker&inline';

/** Reports of programs have none: a page cannot run those. */
export const hasEngine = (): boolean => document.getElementById('engine') !== null;

async function startWorker(): Promise<Worker> {
  const worker = new EngineWorker();
  worker.postMessage(await new Response(unpacked(document.getElementById('engine')!.textContent!)).arrayBuffer());
  return worker;
}

export class Simulator {
  #worker: Promise<Worker> | null = null;

  /** If `signal` aborts meanwhile, the worker is ended and this throws. */
  ask<C extends Command>(request: Request<C>, output: Output = {}, signal?: AbortSignal): Promise<Answer<C>> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const { port1, port2 } = new MessageChannel();
      const worker = (this.#worker ??= startWorker());
      const abort = (): void => {
        this.#worker = null;
        void worker.then((one) => one.terminate());
        port1.close();
        reject(signal!.reason);
      };
      signal?.addEventListener('abort', abort);
      port1.onmessage = ({ data }: MessageEvent<Reply>) => {
        if (signal?.aborted) return;
        if ('trace' in data) return output.trace?.(data.trace);
        if ('progress' in data) return output.progress?.(data.progress);
        signal?.removeEventListener('abort', abort);
        port1.close();
        resolve(data.answer as Answer<C>);
      };
      worker.then((one) => one.postMessage(request, [port2]), reject);
    });
  }
}
