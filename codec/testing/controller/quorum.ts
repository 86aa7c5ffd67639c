import { KRaftVersionRecordCodec } from "../../protocol/messages/kraft-version-record.ts";
import { LeaderChangeMessageCodec } from "../../protocol/messages/leader-change-message.ts";
import { VotersRecordCodec } from "../../protocol/messages/voters-record.ts";
import type { RecordInit } from "../../protocol/records/batch.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { FakeNode } from "../metadata/cluster_state.ts";
import type { ControllerState } from "./controller_state.ts";
import { encodeBootstrapRecords } from "./records.ts";

export const CONTROLLER_LISTENER = "CONTROLLER";

/** Kafka's `ControlRecordType`. */
const ControlRecordType = { LEADER_CHANGE: 2, KRAFT_VERSION: 5, KRAFT_VOTERS: 6 };

export interface Voter {
  readonly node: FakeNode;
  readonly directoryId: string;
}

/**
 * The controllers of a cluster, as a dynamic KRaft quorum (KIP-853). There is no replication or
 * voting: all voters share one log, and the test chooses the leader.
 */
export class Quorum {
  readonly state: ControllerState;
  readonly #voters: Voter[];
  #leader: FakeNode;

  constructor(state: ControllerState, firstVoter: Voter) {
    this.state = state;
    this.#voters = [firstVoter];
    this.#leader = firstVoter.node;
  }

  get voters(): readonly Voter[] {
    return this.#voters;
  }

  /** The active controller. */
  get leader(): FakeNode {
    return this.#leader;
  }

  isLeader(node: FakeNode): boolean {
    return node === this.#leader;
  }

  /** Writes the first two batches of a new metadata log. */
  bootstrap(leaderEpoch: number): void {
    const kraftVersion = KRaftVersionRecordCodec.encode({ version: 0, kRaftVersion: 1 }, 0);
    this.state.metadata.appendControlBatch([
      this.#createLeaderChangeRecord(),
      this.#createControlRecord(ControlRecordType.KRAFT_VERSION, kraftVersion),
      this.#createVotersRecord(),
    ], leaderEpoch);
    this.state.write(encodeBootstrapRecords());
  }

  addVoter(voter: Voter): void {
    const { metadata } = this.state;
    this.#voters.push(voter);
    metadata.appendControlBatch([this.#createVotersRecord()], metadata.leaderEpoch);
  }

  /** Starts a new epoch with this leader. */
  elect(leader: FakeNode): void {
    const { metadata } = this.state;
    this.#leader = leader;
    metadata.appendControlBatch([this.#createLeaderChangeRecord()], metadata.leaderEpoch + 1);
  }

  #createLeaderChangeRecord(): RecordInit {
    // Version 0 of LeaderChangeMessage has no directory IDs.
    const voters = this.#voters.map(({ node }) => ({
      voterId: node.nodeId,
      voterDirectoryId: ZERO_UUID,
    }));
    const message = { version: 0, leaderId: this.#leader.nodeId, voters, grantingVoters: voters };
    const value = LeaderChangeMessageCodec.encode(message, 0);
    return this.#createControlRecord(ControlRecordType.LEADER_CHANGE, value);
  }

  #createVotersRecord(): RecordInit {
    const voters = this.#voters.map(({ node: { nodeId, host, port }, directoryId }) => ({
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
    return { timestamp: this.state.nowMs(), key: Uint8Array.of(0, 0, 0, type), value };
  }
}
