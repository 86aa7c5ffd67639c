import { identifyLogFile, type LogFileKind } from "../protocol/records/log_file.ts";

/**
 * Like `identifyLogFile`, for a file that a user may have renamed. An index has no signature and would
 * pass for messages, so its extension alone identifies it. A producer state snapshot also needs the
 * offset in its name, because a user may well call a snapshot of the metadata log `a.snapshot`.
 */
export function identifyFile(name: string): LogFileKind | undefined {
  const [, extension] = /(\.(?:time|txn)?index)(?:\.bak)?$/.exec(name) ??
    /\d{20}[^\\/]*(\.(?:(?:time|txn)?index|snapshot))\b[^\\/]*$/.exec(name) ?? [];
  return identifyLogFile(extension ? "0".repeat(20) + extension : name);
}
