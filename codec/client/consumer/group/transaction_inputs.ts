import { OptionsError } from "../../../protocol/options/options_error.ts";
import { formatPartition } from "../../cluster/partitions.ts";
import {
  type CommitAuthority,
  inputFactories,
  type TransactionInput,
} from "../../context/transaction_input.ts";
import { settingError } from "../../machine/options.ts";
import type { Assignment } from "../assignment.ts";
import type { Positions } from "../fetching/positions.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { FetchedRecord, isIntact } from "../shared/record.ts";
import { checkTransactionInputCaps } from "../version_caps.ts";
import type { OpenInput } from "./commit_state.ts";
import type { Committer } from "./committer.ts";
import { createCommitError, getOwner } from "./stale_records.ts";

/** Lets a producer's transactions commit a consumer's records, and moves the consumer by their outcomes. */
export class TransactionInputs {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #authority: CommitAuthority;
  readonly #positions: Positions;
  readonly #committer: Committer;

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    authority: CommitAuthority,
    positions: Positions,
    committer: Committer,
  ) {
    this.#context = context;
    this.#assignment = assignment;
    this.#authority = authority;
    this.#positions = positions;
    this.#committer = committer;
  }

  /** Lets the records that a partition delivers from now on be the input of transactions. */
  register(partition: AssignedPartition): void {
    inputFactories.set(partition.signal, (given) => {
      const records = [...new Set(given as readonly FetchedRecord[])]
        .sort((a, b) => Number(a.offset - b.offset));
      const runs: FetchedRecord[][] = [];
      for (const [i, record] of records.entries()) {
        if (i > 0 && FetchedRecord.areConsecutive(records[i - 1]!, record)) {
          runs.at(-1)!.push(record);
        } else runs.push([record]);
      }
      const all = new Set(records);
      return runs.map((run) => this.#create(partition, run, all));
    });
  }

  /**
   * Returns what a transaction needs to commit consecutive records, or to have them delivered again.
   *
   * @param all The partition's records in that transaction.
   */
  #create(
    partition: AssignedPartition,
    records: readonly FetchedRecord[],
    all: ReadonlySet<FetchedRecord | undefined>,
  ): TransactionInput {
    const [first, last] = [records[0]!, records.at(-1)!];
    // The position is also past any transaction markers that follow the newest record.
    const isNewest = partition.unfinished.takenOffset === last.offset;
    const nextOffset = (isNewest ? partition.position : undefined) ?? last.offset + 1n;
    const { seekEpoch } = partition;
    const start = partition.describeOffset(first.offset);
    const offset = partition.describeOffset(nextOffset);
    const { openInputs } = partition.commits;
    let open: OpenInput | undefined;
    const input: TransactionInput = {
      group: this.#authority,
      offset,
      begin: (inputs) => {
        open = { first, inputs, isCommitting: false };
        openInputs.add(open);
        this.#positions.expectCommits(this.#assignment);
        if (!this.#context.settings.enableAutoCommit) return;
        // With automatic commits the consumer fails, because a loop that continues after failed
        // transactions would commit all input, and write nothing.
        if (FetchedRecord.findOwner(first)) partition.rewind(start.offset);
        this.#context.tasks.fail(createAutoCommitError());
      },
      beginCommit: (deadlineMs) => {
        open!.isCommitting = true;
        return this.#committer.prepareTransaction(partition, deadlineMs);
      },
      confirmTopics: (offsets) => this.#committer.confirmTopics(offsets),
      checkCurrent: () => {
        if (this.#context.settings.enableAutoCommit) throw createAutoCommitError();
        checkTransactionInputCaps(this.#context.settings);
        if (first.offset < getOwner(this.#assignment, last).commits.minOffsetToCommit) {
          throw createCommitError(first, "STALE_RECORD", "it has been committed already");
        }
        // If the other transaction aborted, this commit would skip its records.
        for (const { first: record, inputs } of openInputs) {
          const isEarlier = record.offset < first.offset &&
            FetchedRecord.findOwner(record) === partition;
          if (!isEarlier || inputs === open!.inputs) continue;
          const problem = "an earlier record is in a transaction that has not ended";
          throw createCommitError(first, "UNFINISHED_INPUT", problem);
        }
        for (const { offset, state, record } of partition.unfinished) {
          if (offset >= nextOffset) break;
          if (state === "finished" || all.has(record)) continue;
          const problem = `offset ${offset} is unfinished, and not part of the input`;
          throw createCommitError(first, "UNFINISHED_INPUT", problem);
        }
      },
      end: (outcome) => {
        openInputs.delete(open!);
        if (outcome === "committed") { for (const it of records) partition.unfinished.finish(it); }
        // The transaction has replaced the group's commit, and with it any list of finished
        // offsets. Withdrawing that list would bring the older offset back.
        if (outcome === "committed") partition.commits.forgetList();
        this.#assignment.markChanged([partition]);
        if (partition.status === "removed" || !FetchedRecord.findOwner(first)) return;
        if (outcome === "committed") {
          partition.commits.handleCommit(
            { ...offset, finished: [] },
            !!FetchedRecord.findOwner(last),
          );
        } else if (outcome === "unknown") {
          const end = open!.inputs.filter(({ group }) => group === input.group).map((it) =>
            it.offset
          )
            .filter((it) => formatPartition(it) === partition.key)
            .reduce((max, { offset }) => offset > max ? offset : max, -1n);
          partition.restart({ type: "committed", input: { start, end } }, start.offset);
        } else if (last.offset >= partition.commits.minOffsetToCommit) {
          const isWhole = start.offset >= partition.commits.minOffsetToCommit;
          const canKeep = isWhole && FetchedRecord.findOwner(last) && records.every(isIntact);
          // After a truncation, the offsets of the markers can have records.
          const resumeOffset = partition.seekEpoch === seekEpoch ? nextOffset : last.offset + 1n;
          partition.rewind(isWhole ? start.offset : partition.commits.minOffsetToCommit);
          // Restoring the records, unlike fetching them again, counts their deliveries and lets
          // `retry` delay them.
          if (canKeep) {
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
  const message = "set it to false in the consumer whose records are the input of a transaction. " +
    "Otherwise it would also commit the input of one that aborts";
  return new OptionsError([settingError("UNSUPPORTED", "enableAutoCommit", message)]);
}
