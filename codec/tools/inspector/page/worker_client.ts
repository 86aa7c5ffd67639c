/// <reference lib="dom" />

import type { Progress, WorkerApi, WorkerMessage, WorkerRequest } from "../protocol.ts";

interface PendingCall {
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** Starts the worker and calls its methods. */
export class WorkerClient {
  readonly #worker: Worker;
  readonly #pendingCalls = new Map<number, PendingCall>();
  #lastCallId = 0;

  /** @param code The worker's script. A page opened from `file://` cannot load it from a URL. */
  constructor(
    code: string,
    onProgress: (sourceId: number, progress: Progress) => void,
    onCrash: () => void,
  ) {
    this.#worker = new Worker(URL.createObjectURL(new Blob([code], { type: "text/javascript" })));
    this.#worker.onerror = onCrash;
    this.#worker.onmessage = ({ data: message }: { data: WorkerMessage }) => {
      if (message.type === "progress") return onProgress(message.sourceId, message.progress);
      const call = this.#pendingCalls.get(message.callId);
      this.#pendingCalls.delete(message.callId);
      if (message.type === "result") call?.resolve(message.result);
      else call?.reject(new Error(message.message));
    };
  }

  /** Calls a method for a source. The promise rejects if the method throws. */
  call<Method extends keyof WorkerApi>(
    sourceId: number,
    method: Method,
    ...args: Parameters<WorkerApi[Method]>
  ): Promise<Awaited<ReturnType<WorkerApi[Method]>>> {
    const request: WorkerRequest = { callId: ++this.#lastCallId, sourceId, method, args };
    return new Promise((resolve, reject) => {
      this.#pendingCalls.set(request.callId, { resolve, reject });
      this.#worker.postMessage(request);
    });
  }
}
