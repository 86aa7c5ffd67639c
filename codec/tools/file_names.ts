import { identifyLogFile, type LogFileKind } from "../protocol/records/log_file.ts";

/**
 * Like `identifyLogFile`, for a file that a user may have renamed. An index has no signature and would
 * pass for messages, so its extension alone identifies it.
 */
export function identifyFile(name: string): LogFileKind | undefined {
  const [extension] = /\.(?:time|txn)?index$/.exec(name) ?? [];
  return identifyLogFile(extension ? "0".repeat(20) + extension : name);
}
