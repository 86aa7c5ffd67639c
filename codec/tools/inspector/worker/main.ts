// The worker's entry point. All decoding happens in the worker, so that the page stays responsive.

import type { ReadOptions, WorkerApi, WorkerMessage, WorkerRequest } from "../protocol.ts";
import { describeError } from "./format.ts";
import { Session } from "./session.ts";

const scope = globalThis as unknown as {
  onmessage: (event: { readonly data: WorkerRequest }) => void;
  postMessage(message: WorkerMessage): void;
};
const sessions = new Map<number, Session>();

scope.onmessage = async ({ data: request }) => {
  const { callId } = request;
  try {
    scope.postMessage({ type: "result", callId, result: await dispatch(request) });
  } catch (error) {
    scope.postMessage({ type: "error", callId, message: describeError(error) });
  }
};

function dispatch({ sourceId, method, args }: WorkerRequest): unknown {
  if (method === "open") return open(sourceId, ...args as Parameters<WorkerApi["open"]>);
  if (method === "close") return close(sourceId);
  const session = sessions.get(sourceId);
  if (!session) throw new Error("The file is no longer open.");
  return Reflect.apply(session[method], session, args);
}

function open(
  sourceId: number,
  data: Blob | string,
  options: ReadOptions,
  keyLogs: readonly Blob[],
): void {
  close(sourceId);
  const session = new Session(options, (progress) => {
    const isOpen = sessions.get(sourceId) === session;
    if (isOpen) scope.postMessage({ type: "progress", sourceId, progress });
  });
  sessions.set(sourceId, session);
  void session.read(data, keyLogs);
}

function close(sourceId: number): void {
  sessions.get(sourceId)?.close();
  sessions.delete(sourceId);
}
