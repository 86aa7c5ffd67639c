/**
 * Reports a mistake in the test itself: a handler threw or returned an invalid response, an
 * invalid batch was appended directly to a partition log, or a group did not become stable.
 *
 * Handler errors are thrown by `FakeSession.receive()`. `serve()` and `memoryDial()` catch them,
 * break the connection and pass them to their `onError` option.
 */
export class FakeBrokerError extends Error {
  /** Always `FakeBrokerError`. */
  override readonly name: string = "FakeBrokerError";
}
