import { OptionsError } from "../../../protocol/options/options_error.ts";
import { formatPartition } from "../../cluster/partitions.ts";
import type { TransactionInput } from "../../context/transaction_input.ts";
import { settingError } from "../../machine/options.ts";
import type { Assignment } from "../assignment.ts";
import type { Positions } from "../fetching/positions.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { FetchedRecord, isIntact } from "../shared/record.ts";
import type { Committer } from "./committer.ts";
import type { Membership } from "./membership.ts";
import { createStaleError, getOwner } from "./stale_records.ts";

/** Lets a producer's transactions commit a consumer's batches, and moves the consumer by their outcomes. */
export class TransactionInputs {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #membership: Membership;
  readonly #positions: Positions;
  readonly #committer: Committer;
  /** The inputs of the transactions that have not ended, by the first record of each input. */
  readonly #transactions = new Map<FetchedRecord, readonly TransactionInput[]>();

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    membership: Membership,
    positions: Positions,
    committer: Committer,
  ) {
    this.#context = context;
    this.#assignment = assignment;
    this.#membership = membership;
    this.#positions = positions;
    this.#committer = committer;
  }

  /** Returns what a transaction needs to commit a batch, or to have it delivered again. */
  create(
    partition: AssignedPartition,
    records: readonly FetchedRecord[],
  ): TransactionInput {
    const [first, last] = [records[0]!, records.at(-1)!];
    // The position is also past any transaction markers that follow the newest record.
    const nextOffset = FetchedRecord.getEntry(last)!.next ? last.offset + 1n : partition.position!;
    // A batch with retried records can leave out others between them.
    const hasGap = records.slice(1)
      .some((it, i) => FetchedRecord.getEntry(records[i]!)!.next!.record !== it);
    const { origin } = partition;
    const start = partition.describeOffset(first.offset);
    const offset = partition.describeOffset(nextOffset);
    const input: TransactionInput = {
      group: this.#membership,
      offset,
      begin: (inputs) => {
        this.#transactions.set(first, inputs);
        this.#positions.expectCommits(this.#assignment);
        if (!this.#context.settings.enableAutoCommit) return;
        // A loop that continues after failed transactions would commit all input, and write nothing.
        if (FetchedRecord.findOwner(first)) partition.rewind(start.offset);
        this.#context.tasks.fail(createAutoCommitError());
      },
      confirmTopics: (offsets) => this.#committer.confirmTopics(offsets),
      checkCurrent: () => {
        if (this.#context.settings.enableAutoCommit) throw createAutoCommitError();
        if (first.offset < getOwner(this.#assignment, last).commits.floor) {
          throw createStaleError(first, "it has been committed already");
        }
        const inputs = this.#transactions.get(first);
        // If the other transaction aborted, this commit would skip its records.
        for (const [record, transaction] of this.#transactions) {
          const isEarlier = record.offset < first.offset &&
            FetchedRecord.findOwner(record) === partition;
          if (!isEarlier || transaction === inputs) continue;
          throw createStaleError(first, "an earlier batch is in a transaction that has not ended");
        }
        for (const { offset, state, batch } of partition.unfinished) {
          if (offset >= nextOffset) break;
          if (state === "finished" || batch && this.#transactions.get(batch[0]!) === inputs) {
            continue;
          }
          const problem = `offset ${offset} is unfinished, and not part of the input`;
          throw createStaleError(first, problem);
        }
      },
      end: (outcome) => {
        const inputs = this.#transactions.get(first) ?? [];
        this.#transactions.delete(first);
        for (const record of records) {
          if (outcome === "committed") partition.unfinished.settle(record, "finished");
          // The rewind below does not happen while a seek to a time is being looked up.
          else if (outcome === "aborted") partition.unfinished.settle(record, "returned");
        }
        this.#assignment.markChanged([partition]);
        if (partition.status === "removed" || !FetchedRecord.findOwner(first)) return;
        if (outcome === "committed") {
          partition.commits.handleCommit(
            { ...offset, finished: [] },
            !!FetchedRecord.findOwner(last),
          );
        } else if (outcome === "unknown") {
          const end = inputs.filter(({ group }) => group === input.group).map((it) => it.offset)
            .filter((it) => formatPartition(it) === partition.key)
            .reduce((max, { offset }) => offset > max ? offset : max, -1n);
          partition.restart({ type: "committed", input: { start, end } }, start.offset);
        } else if (last.offset >= partition.commits.floor) {
          const isWhole = start.offset >= partition.commits.floor;
          const canKeep = isWhole && FetchedRecord.findOwner(last) && records.every(isIntact);
          // After a truncation, the offsets of the markers can have records.
          const resumeOffset = partition.origin === origin ? nextOffset : last.offset + 1n;
          partition.rewind(isWhole ? start.offset : partition.commits.floor);
          // Unlike fetching the batch again, this counts its deliveries and lets `retry` delay it.
          if (canKeep && !hasGap) {
            partition.refetch(resumeOffset);
            partition.unfinished.restore(records);
          }
        }
      },
    };
    return input;
  }
}

function createAutoCommitError(): OptionsError {
  const message = "set it to false in the consumer whose batches are the input of a transaction. " +
    "Otherwise it would also commit the input of one that aborts";
  return new OptionsError([settingError("UNSUPPORTED", "enableAutoCommit", message)]);
}
