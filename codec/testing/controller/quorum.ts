import { KRaftVersionRecordCodec } from "../../protocol/messages/kraft-version-record.ts";
import { LeaderChangeMessageCodec } from "../../protocol/messages/leader-change-message.ts";
import { VotersRecordCodec } from "../../protocol/messages/voters-record.ts";
import type { RecordInit } from "../../protocol/records/batch.ts";
import { encodePlainBatch } from "../../protocol/records/encode_batch.ts";
import { readMetadataFrame } from "../../protocol/records/metadata_record.ts";
import { readBatches } from "../../protocol/records/read_batches.ts";
import { readRecords } from "../../protocol/records/read_records.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { PartitionLog } from "../log/partition_log.ts";
import type { FakeNode } from "../metadata/cluster_state.ts";

export const CONTROLLER_LISTENER = "CONTROLLER";

/** Beyond this size, the older half of the log is deleted, as if it were in a snapshot. */
const MAX_LOG_BYTES = 32 << 20;
/** Kafka's `ControlRecordType`. */
const ControlRecordType = { LEADER_CHANGE: 2, KRAFT_VERSION: 5, KRAFT_VOTERS: 6 };

/** A metadata record's offset, type, version and encoded body. */
export type LoggedRecord = ReturnType<typeof readMetadataFrame> & { readonly offset: bigint };

export interface Voter {
  readonly node: FakeNode;
  readonly directoryId: string;
}

/**
 * The controllers of a cluster, as a dynamic KRaft quorum (KIP-853). There is no replication or
 * voting: all voters share one log, and the test chooses the leader.
 */
export class Quorum {
  /** The `__cluster_metadata` partition. */
  readonly log: PartitionLog;
  /** Returns the timestamp for new records. */
  readonly nowMs: () => bigint;
  readonly voters: Voter[] = [];
  #elected: FakeNode | undefined;

  constructor(nowMs: () => bigint, onAppend: () => void) {
    this.nowMs = nowMs;
    this.log = new PartitionLog(onAppend);
  }

  /** The active controller. */
  get leader(): FakeNode {
    return this.#elected ?? this.voters[0]!.node;
  }

  /** The epoch of the last batch, or 0 if the log is empty. */
  get leaderEpoch(): number {
    return this.log.findEpochEnd(Infinity)?.epoch ?? 0;
  }

  isLeader(node: FakeNode): boolean {
    return node === this.leader;
  }

  /** Writes the first batch of a new log. */
  bootstrap(leaderEpoch: number): void {
    const value = KRaftVersionRecordCodec.encode({ version: 0, kRaftVersion: 1 }, 0);
    const version = this.#createControlRecord(ControlRecordType.KRAFT_VERSION, value);
    const records = [this.#createLeaderChangeRecord(), version, this.#createVotersRecord()];
    this.log.append(encodePlainBatch({ isControl: true, records }), leaderEpoch);
  }

  /** Writes the current voters to the log. */
  writeVoters(): void {
    const records = [this.#createVotersRecord()];
    this.log.append(encodePlainBatch({ isControl: true, records }), this.leaderEpoch);
  }

  /** Starts a new epoch with this leader. */
  elect(leader: FakeNode): void {
    this.#elected = leader;
    const records = [this.#createLeaderChangeRecord()];
    this.log.append(encodePlainBatch({ isControl: true, records }), this.leaderEpoch + 1);
  }

  /** Appends record values as one batch and returns them as they were stored. */
  append(values: readonly Uint8Array[]): LoggedRecord[] {
    if (values.length === 0) return [];
    const { batches, sizeBytes } = this.log;
    if (sizeBytes > MAX_LOG_BYTES) this.log.deleteBefore(batches[batches.length >> 1]!.baseOffset);
    const timestamp = this.nowMs();
    const records = values.map((value) => ({ timestamp, value }));
    return this.#read(this.log.append(encodePlainBatch({ records }), this.leaderEpoch));
  }

  /** Copies an existing log into this empty one and returns its metadata records. */
  load(segment: Uint8Array): LoggedRecord[] {
    for (const { bytes, baseOffset, partitionLeaderEpoch } of readBatches(segment)) {
      const offset = this.log.append(bytes, partitionLeaderEpoch);
      if (offset === baseOffset) continue;
      throw new RangeError(
        `Cannot load the metadata log: expected a batch at offset ${offset}, found ${baseOffset}.`,
      );
    }
    return this.#read(0n);
  }

  #read(startOffset: bigint): LoggedRecord[] {
    return [...readBatches(this.log.read(startOffset))]
      .flatMap((batch) => batch.isControl ? [] : readRecords(batch))
      .map(({ offset, value }) => ({ offset, ...readMetadataFrame(value ?? new Uint8Array(0)) }));
  }

  #createLeaderChangeRecord(): RecordInit {
    // Version 0 of LeaderChangeMessage has no directory IDs.
    const voters = this.voters.map((it) => ({
      voterId: it.node.nodeId,
      voterDirectoryId: ZERO_UUID,
    }));
    const message = { version: 0, leaderId: this.leader.nodeId, voters, grantingVoters: voters };
    const value = LeaderChangeMessageCodec.encode(message, 0);
    return this.#createControlRecord(ControlRecordType.LEADER_CHANGE, value);
  }

  #createVotersRecord(): RecordInit {
    const voters = this.voters.map(({ node: { nodeId, host, port }, directoryId }) => ({
      voterId: nodeId,
      voterDirectoryId: directoryId,
      endpoints: [{ name: CONTROLLER_LISTENER, host, port }],
      kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
    }));
    const value = VotersRecordCodec.encode({ version: 0, voters }, 0);
    return this.#createControlRecord(ControlRecordType.KRAFT_VOTERS, value);
  }

  /** The key of a control record is an int16 version (0) followed by an int16 type. */
  #createControlRecord(type: number, value: Uint8Array): RecordInit {
    return { timestamp: this.nowMs(), key: Uint8Array.of(0, 0, 0, type), value };
  }
}
