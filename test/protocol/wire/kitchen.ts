// Helpers for Kitchen, a synthetic message that has a field of every type.

import {
  decodeKitchen,
  encodeKitchen,
  type Kitchen,
  type KitchenInit,
} from "../../support/synthetic/kitchen.ts";

/** The Kitchen message with the shortest encoding. */
export const MINIMAL: KitchenInit = {
  flag: false,
  i8: 0,
  i16: 0,
  u16: 0,
  i32: 0,
  u32: 0,
  i64: 0n,
  f64: 0,
  id: "AAAAAAAAAAAAAAAAAAAAAA",
  s: "",
  nS: null,
  oldS: null,
  b: new Uint8Array(0),
  nB: null,
  aI: [],
  nAS: null,
  st: { x: 0 },
  nSt: null,
};

/** Encodes and decodes a message with the given fields. Versions 1 and 2 are flexible. */
export function roundTrip(fields: object, version: number): Kitchen {
  return decodeKitchen(encodeKitchen({ ...MINIMAL, ...fields }, version), version);
}
