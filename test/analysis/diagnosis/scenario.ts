// Stages traffic as timed events. The messages pass through the real encoder and `KafkaTracker`.

import { Diagnosis, type Finding } from "../../../codec/analysis/mod.ts";
import { type CaptureEvent, KafkaTracker, type TlsInfo } from "../../../codec/capture/mod.ts";
import type { TcpEndpoint } from "../../../codec/capture/packet.ts";
import { ApiKey } from "../../../codec/protocol/catalog/constants.ts";
import { registry } from "../../../codec/protocol/catalog/registry.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../mod.ts";
