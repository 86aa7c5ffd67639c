// Defines the benchmark groups and their targets. A group is a set of series that are compared with
// each other. A series is a list of arguments for bench.ts. These arguments must not change,
// because `--bundle` also passes them to older bundles.

import { fixed, formatDuration, median } from "./table.mjs";

const S = "Metadata S v12";
const M = "Metadata M v12";
const CONFIGS = "DescribeConfigs x100 v4";

/** Returns the groups in the order of the output. */
export function createGroups({ quick, long }) {
  const few = quick ? 1 : 3;
  const many = quick ? 3 : 15; // A shared machine's speed can halve between two processes.
  return [
    baselineGroup(M, many),
    baselineGroup(S, few),
    decodeGroup("DescribeConfigs x1 v4", few),
    decodeGroup(CONFIGS, few),
    decodeGroup("ApiVersions v3", few),
    ...(quick ? [] : [decodeGroup("Metadata M v9", few), decodeGroup("Metadata M v6", few)]),
    ...(long ? [baselineGroup("Metadata L v12", few)] : []),
    pretenuringGroup("fresh process", "plain", quick ? 2 : 6),
    pretenuringGroup("after other messages", "mixed", quick ? 2 : 6),
    encodeGroup(M, many),
    encodeGroup(CONFIGS, few),
    hostileGroup(few),
    heapGroup(M, 5.8, few),
    heapGroup(CONFIGS, 3.5, few),
    segmentGroup(quick ? 1 : 3),
    segmentMemoryGroup(),
    captureGroup("A", quick ? "50" : "200", few),
    captureGroup("B", quick ? "50" : "200", few),
    ...(quick ? [] : [captureMemoryGroup()]),
    tlsGroup("small"),
    tlsGroup("produce"),
    connectionGroup(few),
    tickGroup(few),
  ];
}

function baselineGroup(name, processes) {
  return {
    name: `decode ${name}`,
    processes,
    timed: true,
    series: { wire: ["decode", "wire", name], baseline: ["decode", "yardstick", name] },
    rows: ({ wire, baseline }) => [
      { ...timeColumns(wire), ...slowdownColumns(baseline, wire, "baseline", 1.3) },
      { measurement: "· baseline", ...timeColumns(baseline) },
    ],
  };
}

function decodeGroup(name, processes) {
  return {
    name: `decode ${name}`,
    processes,
    timed: true,
    series: { wire: ["decode", "wire", name] },
    rows: ({ wire }) => [timeColumns(wire)],
  };
}

function encodeGroup(name, processes) {
  return {
    name: `encode ${name}`,
    processes,
    timed: true,
    series: {
      plain: ["encode", "wire", "plain", name],
      naive: ["encode", "naive", "plain", name],
      dirty: ["encode", "wire", "dirty", name],
      dirtyNaive: ["encode", "naive", "dirty", name],
      afterInvalid: ["encode", "wire", "refused", name],
    },
    rows: ({ plain, naive, dirty, dirtyNaive, afterInvalid }) => [
      { ...timeColumns(plain), ...speedupColumns(naive, plain, 5) },
      {
        measurement: "· doubles and ropes",
        ...timeColumns(dirty),
        ...speedupColumns(dirtyNaive, dirty, 5),
      },
      {
        measurement: "· after invalid values",
        ...timeColumns(afterInvalid),
        ...speedupColumns(naive, afterInvalid, 5),
      },
      { measurement: "· naive", ...timeColumns(naive) },
      { measurement: "· naive, doubles and ropes", ...timeColumns(dirtyNaive) },
    ],
  };
}

/** Only V8 11 (Node 20) is known to be affected. */
function pretenuringGroup(title, before, processes) {
  return {
    name: `pretenuring, ${title}`,
    processes,
    runtimes: ["node"],
    series: { all: ["pretenuring", before] },
    rows: ({ all }) => {
      const affected = all.filter((one) => one.caught).length;
      return [{
        result: `${affected} of ${processes} affected`,
        each: all.map(({ v12, v9 }) => fixed(v9 / v12, 2)).join(" "),
        ...targetColumns("<= 1 in 3", 3 * affected <= processes),
      }];
    },
  };
}

function hostileGroup(processes) {
  return {
    name: "hostile",
    processes,
    series: { all: ["hostile"] },
    rows: ({ all }) => {
      const times = all.map(({ bomb }) => bomb);
      const row = { result: formatDuration(median(times)), each: formatTimes(times) };
      return [
        {
          measurement: "12 bytes declare 3e8 elements",
          ...row,
          ...targetColumns("< 5 ms", median(times) < 5000),
        },
        {
          measurement: "truncations of S rejected",
          ...countColumns(all.map((one) => one.truncations)),
        },
        {
          measurement: "frame sizes rejected on 4th byte",
          ...countColumns(all.map((one) => one.sizes)),
        },
      ];
    },
  };
}

function heapGroup(name, max, processes) {
  return {
    name: `heap ${name}`,
    processes,
    gc: true,
    series: { all: ["heap", name] },
    rows: ({ all }) => [{
      result: `${fixed(median(all), 2)} B/B`,
      each: all.map((value) => fixed(value, 2)).join(" "),
      ...targetColumns(`<= ${max}`, median(all) <= max),
    }],
  };
}

/** Reads uncompressed records of 1 KiB. The speed of the checksum is the upper bound. */
function segmentGroup(processes) {
  return {
    name: "segment",
    processes,
    series: { read: ["segment", "read", "256"], crc: ["segment", "crc", "256"] },
    rows: ({ read, crc }) => {
      const [reading, checking] = [read, crc].map((all) => all.map(({ speed }) => speed));
      const share = fixed(100 * median(reading) / median(checking), 0);
      return [
        { ...speedColumns(reading), ratio: `${share} % of the checksum` },
        { measurement: "· CRC-32C alone", ...speedColumns(checking) },
      ];
    },
  };
}

/** Compares the memory needed for logs of 100 MiB and 1 GiB. */
function segmentMemoryGroup() {
  return {
    name: "segment, memory",
    processes: 1,
    gc: true,
    series: { small: ["segment", "read", "100"], large: ["segment", "read", "1024"] },
    rows: ({ small: [small], large: [large] }) => {
      const more = large.memory - small.memory;
      return [{
        result: `${fixed(large.memory, 1)} MiB at 1 GiB`,
        ratio: `${fixed(more, 1)} MiB more than at 100 MiB`,
        ...targetColumns("<= 20 MiB", more <= 20),
      }];
    },
  };
}

/** Measures capture throughput in MB/s, and that of tshark if it is installed. */
function captureGroup(kind, megabytes, processes) {
  const targets = kind === "A"
    ? { objects: 25, ndjson: 10, headers: 80 }
    : { objects: 35, ndjson: 10 };
  const modes = Object.keys(targets);
  const forms = ["filter", "json"];
  return {
    name: `capture ${kind}`,
    processes,
    runtimes: ["node"],
    before: ["writeCapture", kind, megabytes],
    series: Object.fromEntries([
      ...modes.map((mode) => [mode, ["capture", kind, mode]]),
      ...forms.map((form) => [form, ["tshark", kind, form]]),
    ]),
    rows: (all) => [
      ...modes.map((mode) => captureRow(kind, mode, all, targets[mode])),
      ...forms.filter((form) => all[form][0] > 0)
        .map((form) => ({ measurement: `· tshark, ${form}`, ...speedColumns(all[form], 1) })),
    ],
  };
}

function captureRow(kind, mode, all, target) {
  const speeds = all[mode].map(({ speed }) => speed);
  const times = median(speeds) / median(all.json);
  const tshark = Number.isFinite(times) ? `, ${fixed(times, 0)} × tshark` : "";
  const ratio = mode === "ndjson" ? `output ${fixed(all[mode][0].output, 1)} × input${tshark}` : "";
  const columns = targetColumns(`>= ${target} MB/s`, median(speeds) >= target);
  return { measurement: `capture ${kind}, ${mode}`, ...speedColumns(speeds), ratio, ...columns };
}

const INPUTS_PER_OPERATION = 3; // A response, a request and a flush.

/** Keeps five requests in flight. The empty loop creates the same inputs and discards them. */
function connectionGroup(processes) {
  return {
    name: "connection, 5 in flight",
    processes,
    timed: true,
    series: { machine: ["machine", "connection"], loop: ["machine", "nothing"] },
    rows: ({ machine, loop }) => {
      const each = machine.map((one) => INPUTS_PER_OPERATION / one.median);
      return [{
        result: `${fixed(median(each), 2)} M inputs/s`,
        ratio: `${fixed(medianRatio(machine, loop), 0)} × the empty loop`,
        each: each.map((speed) => fixed(speed, 2)).join(" "),
        ...targetColumns(">= 1 M/s", median(each) >= 1),
      }];
    },
  };
}

/** Measures a tick when no timer is due. */
function tickGroup(processes) {
  return {
    name: "connection, early tick",
    processes,
    gc: true,
    series: { heap: ["tickHeap"], time: ["machine", "tick", TICK_EFFORT] },
    rows: ({ heap, time }) => [{
      result: formatDuration(median(time.map((one) => one.median))),
      ratio: `${fixed(median(heap), 3)} B per tick`,
      ...targetColumns("no allocation", median(heap) < 0.05),
    }],
  };
}

const TICK_EFFORT = JSON.stringify({ warm: 300, batches: 7 });

/** Compares the time for a TLS capture with that for the same traffic in plaintext. */
function tlsGroup(traffic) {
  const outputs = ["objects", "ndjson"];
  return {
    name: `TLS, ${traffic}`,
    processes: 1,
    series: Object.fromEntries(outputs.map((output) => [output, ["tls", traffic, output]])),
    rows: (all) =>
      outputs.map((output) => {
        const [{ plain, tls }] = all[output];
        const ratio = `${fixed(tls / plain, 2)} × plaintext`;
        const measurement = `TLS, ${traffic}, ${output}`;
        const target = targetColumns("<= 2", tls <= 2 * plain);
        return { measurement, result: formatDuration(tls), ratio, ...target };
      }),
  };
}

/** Measures resident memory while reading a capture of 1 GB. */
function captureMemoryGroup() {
  return {
    name: "capture, memory",
    processes: 1,
    runtimes: ["node"],
    before: ["writeCapture", "A", "1000"],
    series: { all: ["capture", "A", "objects"] },
    rows: ({ all: [{ resident, residentEarly }] }) => [{
      result: `${fixed(resident, 0)} MB at 1 GB`,
      ratio: `${fixed(residentEarly, 0)} MB at 200 MB`,
      ...targetColumns("<= 150 MB", resident <= 150),
    }],
  };
}

function speedColumns(speeds, digits = 0) {
  return {
    result: `${fixed(median(speeds), digits)} MB/s`,
    each: speeds.map((speed) => fixed(speed, digits)).join(" "),
  };
}

function timeColumns(timings) {
  const medians = timings.map((one) => one.median);
  return {
    result: formatDuration(median(medians)),
    min: formatDuration(fastestTime(timings)),
    each: formatTimes(medians),
  };
}

/** Formats times in the unit of their median. */
function formatTimes(times) {
  const unit = formatDuration(median(times)).split(" ")[1];
  return times.map((time) => formatDuration(time, unit).split(" ")[0]).join(" ");
}

function slowdownColumns(reference, subject, name, max) {
  const ratio = medianRatio(subject, reference);
  const text = `${fixed(ratio, 2)} × ${name}, minima ${
    fixed(fastestTime(subject) / fastestTime(reference), 2)
  }`;
  return { ratio: text, ...targetColumns(`<= ${max}`, ratio <= max) };
}

function speedupColumns(reference, subject, minRatio) {
  const ratio = medianRatio(reference, subject);
  const text = `naive / ${fixed(ratio, 1)}, minima ${
    fixed(fastestTime(reference) / fastestTime(subject), 1)
  }`;
  return { ratio: text, ...targetColumns(`>= ${minRatio}`, ratio >= minRatio) };
}

/** Compares adjacent processes, because the machine's speed may change over time. */
function medianRatio(above, below) {
  return median(above.map((one, i) => one.median / below[i].median));
}

function fastestTime(results) {
  return Math.min(...results.map(({ min }) => min));
}

function countColumns(texts) {
  const complete = texts.every((text) => text.split(" of ")[0] === text.split(" of ")[1]);
  return { result: texts[0], ...targetColumns("all", complete), wrong: !complete };
}

function targetColumns(target, met) {
  return { target, status: met ? "met" : "MISSED" };
}
