// Values and shapes shared by the JSON tests.

import type { Shape } from "../../../codec/protocol/json/mod.ts";

export const KITCHEN_VALUE = {
  flag: true,
  i8: -2,
  i16: -300,
  u16: 65535,
  i32: -2,
  u32: 4000000000,
  i64: -5n,
  f64: 12.34,
  id: "EBESExQVFhcYGRobHB0eHw",
  s: "aé",
  nS: null,
  oldS: "ab",
  b: Uint8Array.of(1, 2, 3),
  nB: null,
  aI: [1, -1],
  nAS: ["a", ""],
  st: { x: 258 },
  nSt: null,
  late: 7,
  lateIgn: 8,
};

export const KITCHEN_JSON =
  '{"flag":true,"i8":-2,"i16":-300,"u16":65535,"i32":-2,"u32":4000000000,"i64":-5,"f64":12.34,' +
  '"id":"EBESExQVFhcYGRobHB0eHw","s":"aé","nS":null,"oldS":"ab","b":"AQID","nB":null,' +
  '"aI":[1,-1],"nAS":["a",""],"st":{"x":258},"nSt":null}';

export const defaultTags = {
  a: 0,
  t0: null,
  t1: -1,
  t2: [],
  t3: null,
  t4: { x: 0 },
  t5: "",
  t6: true,
  t7: { x: 0 },
  t8: 0,
  t9: new Uint8Array(0),
  t10: "AAAAAAAAAAAAAAAAAAAAAA",
};

/** A shape with records, nested arrays of structs, and fields limited to some versions. */
export const FETCH_SHAPE: Shape = {
  name: "Fetched",
  minVersion: 2,
  maxVersion: 5,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: {
        fields: [
          { name: "name", type: "string", versions: [0, 32767] },
          {
            name: "partitions",
            type: "struct",
            array: true,
            versions: [0, 32767],
            struct: {
              fields: [
                { name: "offset", type: "int64", versions: [0, 32767], default: -1n },
                { name: "records", type: "records", versions: [0, 32767], nullable: [0, 4] },
              ],
            },
          },
        ],
      },
    },
    { name: "old", type: "bytes", array: true, versions: [0, 2] },
    { name: "only", type: "bool", versions: [3, 3], nullable: [0, 1] },
  ],
};
