import { type Api, type CallOptions, type Client, findErrors, throwOnError } from "kafka-wire";

/** Repeats a request while a real broker returns retriable errors, as it does for a new topic. */
export async function callUntilSuccess<Req, Res extends object>(
  client: Client,
  api: Api<Req, Res>,
  request: Req,
  options: CallOptions = {},
): Promise<Res> {
  for (const deadlineMs = Date.now() + 60_000;;) {
    const response = await client.call(api, request, { ...options, idempotent: true });
    const errors = findErrors(response);
    const isRetriable = errors.length > 0 && errors.every(({ retriable }) => retriable);
    if (!isRetriable || Date.now() > deadlineMs) return throwOnError(response);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}
