export {
  ClockFaultInjector,
  type ClockFaultInjectorOptions,
  type ClockFaults,
} from "./clock_faults.ts";
export { emulate, type EmulatedMachine, type EmulationOptions } from "./emulate.ts";
export { NetworkEmulator, type NetworkOptions } from "./network_emulator.ts";
export { CALM, type NetworkFaults } from "./network_faults.ts";
export type {
  LaneEffect,
  NetworkCommand,
  NetworkInput,
  NetworkReport,
  NetworkScope,
} from "./network_inputs.ts";
export type { NetworkNames, NetworkPeers } from "./network_map.ts";
export type { LocatedPeer, NetworkPeer, NetworkSession, PeerAction } from "./network_peer.ts";
export type { Strike } from "./strike.ts";
