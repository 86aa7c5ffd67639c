/**
 * Types that are only parts of public types. The package does not export them by name. To name one,
 * take it from the public type, as in `ProducerRecord["value"]` or
 * `Extract<ClusterEvent, { type: "callFailed" }>`.
 *
 * @module
 */
export type { Check, ExaminedTraffic } from "../codec/analysis/diagnosis/types.ts";
export type { GroupSummary, MemberIdentity } from "../codec/analysis/groups/types.ts";
export type { ConsumerLag } from "../codec/analysis/offsets/types.ts";
export type {
  ClientSummary,
  RecordTraffic,
  TrafficSummary,
} from "../codec/analysis/summary/types.ts";
export type {
  ByteRange,
  ConnectionEventBase,
  FrameEventBase,
  RecordBatch,
  SkippedCounts,
  TlsInfo,
} from "../codec/capture/event.ts";
export type { CaptureLimits } from "../codec/capture/options.ts";
export type { ListedOffset, OffsetReset } from "../codec/client/admin/types.ts";
export type {
  CallCompletedEvent,
  CallFailedEvent,
  ClusterConnectionEvent,
} from "../codec/client/cluster/effects.ts";
export type { LeaderGroup } from "../codec/client/cluster/partitions.ts";
export type { AsyncDisposal, RequestMetrics } from "../codec/client/cluster_client/client.ts";
export type {
  AddressFamily,
  ConnectionPhase,
  FailureDetail,
  ResponseEvent,
  TlsNames,
} from "../codec/client/connection/effects.ts";
export type { NodeOptions, TransportCapabilities } from "../codec/client/connection/options.ts";
export type { SaslExchange } from "../codec/client/connection/sasl_authenticator.ts";
export type {
  OAuthBearerOptions,
  PasswordOptions,
} from "../codec/client/connection/sasl_options.ts";
export type { PauseTarget } from "../codec/client/consumer/types.ts";
export type { CloseOptions, CommonOptions } from "../codec/client/context/options.ts";
export type { RecordBytes } from "../codec/client/context/record_data.ts";
export type { WebSocketLike } from "../codec/client/dialers/web_socket_dialer.ts";
export type { WorkersSocket } from "../codec/client/dialers/workers_dialer.ts";
export type { FatalReason } from "../codec/client/machine/failure.ts";
export type { RejectionReason, Tick } from "../codec/client/machine/machine.ts";
export type { RecordData, TransactionOptions } from "../codec/client/producer/types.ts";
export type { ClientProperties } from "../codec/client/properties/read.ts";
export type { RedirectTarget } from "../codec/client/redirect/decision.ts";
export type { PodPartition } from "../codec/proposals/pods/cluster.ts";
export type { Reassignment } from "../codec/proposals/pods/reassignment.ts";
export type { SecretField } from "../codec/protocol/catalog/secrets.ts";
export type { FieldShape } from "../codec/protocol/json/shape.ts";
export type { OptionIssue } from "../codec/protocol/options/options_error.ts";
export type { ControlRecord } from "../codec/protocol/records/control_record.ts";
export type { CoordinatorRecord } from "../codec/protocol/records/coordinator_record.ts";
export type {
  FetchedPartition,
  FetchedRecords,
} from "../codec/protocol/records/fetched_records.ts";
export type { FieldIssue, SegmentWarningEvent } from "../codec/protocol/records/segment_event.ts";
export type { TopicList } from "../codec/protocol/wire/api.ts";
export type { InvalidText } from "../codec/protocol/wire/reader.ts";
export type { FakeConfigValues } from "../codec/testing/configs/config_store.ts";
export type { FaultTarget } from "../codec/testing/faults/fault_target.ts";
export type { FakeAction } from "../codec/testing/faults/faults.ts";
export type { CommittedOffset } from "../codec/testing/groups/offset_store.ts";
export type { StableGroupOptions } from "../codec/testing/groups/wait_for_stable_group.ts";
export type { FakeNodeOptions } from "../codec/testing/node_options.ts";
export type { MetricClass, MetricsRegistry } from "../codec/telemetry/metrics.ts";
export type { Span, SpanAttributes } from "../codec/telemetry/tracing.ts";
