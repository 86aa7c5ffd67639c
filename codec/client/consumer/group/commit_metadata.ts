import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { formatPartition } from "../../cluster/partitions.ts";
import type { PartitionOffset } from "../../context/transaction_input.ts";
import { toClientError } from "../../errors/causes.ts";
import { type ClientError, hasErrorCode, isTransient } from "../../errors/client_error.ts";
import type { PartitionCommit } from "./commit_state.ts";
import {
  decodeFinishedOffsets,
  encodeFinishedOffsets,
  type FinishedRange,
  MAX_METADATA_LENGTH,
} from "./finished_offsets.ts";
import { isIdentityError } from "./membership.ts";

/**
 * After this many failed OffsetCommit requests in a row, commits are sent without the metadata that
 * lists finished offsets, in case it is the cause. A broker that cannot handle the metadata might
 * never respond, instead of returning an error.
 */
const MAX_FAILURES = 3;

/** The errors of an OffsetCommit response, by `formatPartition`. */
type Errors = ReadonlyMap<string, ClientError>;
type Send = (offsets: readonly (PartitionOffset & { metadata?: string })[]) => Promise<Errors>;

/**
 * Writes the list of finished offsets into the metadata field of each commit, and reads it back.
 * The list names the records beyond the committed offset that have already been processed.
 *
 * The list only saves the next owner from repeating records, so a commit must never fail because of
 * it. If a broker rejects a commit in a way that the list could explain, the commit is sent again
 * without the list.
 */
export class CommitMetadata {
  readonly #groupId: string;
  #maxLength = MAX_METADATA_LENGTH;
  #failures = 0;

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  read(committed: PartitionOffset, metadata: string | null): FinishedRange[] {
    return decodeFinishedOffsets({ ...committed, groupId: this.#groupId }, metadata);
  }

  /**
   * Sends the commits, each with its list of finished offsets as metadata, and returns the errors
   * by partition. If a partition's list could be why the broker has rejected it, the request is
   * sent again without that list.
   */
  async commit(commits: readonly PartitionCommit[], send: Send): Promise<Errors> {
    const maxLength = this.#failures < MAX_FAILURES ? this.#maxLength : 0;
    const offsets = commits.map((it) => ({
      ...it,
      metadata: it.metadata ??
        encodeFinishedOffsets({ ...it, groupId: this.#groupId }, it.finished, maxLength),
    }));
    const errors = await send(offsets).catch((error) => {
      if (mayBeAboutMetadata(toClientError(error))) this.#failures++;
      throw error;
    });
    const suspects = [...errors].filter(([, error]) => mayBeAboutMetadata(error));
    this.#failures = suspects.some(([, error]) => isTransient(error)) ? this.#failures + 1 : 0;
    const rejected = new Map(suspects.filter(([, error]) => !isTransient(error)));
    // Metadata that the application has passed to `commitOffsets` is never dropped. If the broker
    // rejects it, the commit fails.
    for (const it of commits) if (it.metadata !== undefined) rejected.delete(formatPartition(it));
    const longest = offsets.filter((it) => rejected.has(formatPartition(it)))
      .reduce((max, { metadata }) => Math.max(max, metadata.length), 0);
    if (longest === 0) return errors;
    // A broker does not report its size limit for metadata, which can apply to one partition or to
    // the whole request. So after each rejection for size, limit our metadata to three quarters of
    // the longest that was rejected.
    const { OFFSET_METADATA_TOO_LARGE, INVALID_COMMIT_OFFSET_SIZE } = ErrorCode;
    const isTooLarge = (error: ClientError) =>
      hasErrorCode(error, OFFSET_METADATA_TOO_LARGE, INVALID_COMMIT_OFFSET_SIZE);
    if ([...rejected.values()].some(isTooLarge)) this.#maxLength = Math.floor(longest * 3 / 4);
    return await send(
      offsets.map((it) => rejected.has(formatPartition(it)) ? { ...it, metadata: "" } : it),
    );
  }
}

/**
 * Returns whether a commit's metadata could be the cause of an error. It cannot be if the request
 * was never sent, or if the error is about the member, the coordinator, the topic or an ACL.
 */
function mayBeAboutMetadata(error: ClientError): boolean {
  if (error.errorCode === undefined) return error.sent === "maybe";
  return !isIdentityError(error) && !hasErrorCode(
    error,
    ErrorCode.NOT_COORDINATOR,
    ErrorCode.COORDINATOR_NOT_AVAILABLE,
    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
    ErrorCode.UNKNOWN_TOPIC_ID,
    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
    ErrorCode.GROUP_AUTHORIZATION_FAILED,
  );
}
