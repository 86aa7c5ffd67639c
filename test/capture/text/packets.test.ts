import { describe, expect, it } from "vitest";
import { readText } from "../../../codec/capture/text/read_text.ts";
import { toHex } from "../../support/hex.ts";
import { LINK } from "../../support/capture_writer.ts";
import { REQUEST, RESPONSE } from "./samples.ts";

// Real output of tcpdump 4.99.3.
const X =
  `22:13:20.000000 IP 10.0.0.1.40000 > 10.0.0.2.9092: Flags [P.], seq 101:147, ack 301, win 8192, length 46
\t0x0000:  4500 0056 0004 4000 4006 269c 0a00 0001  E..V..@.@.&.....
\t0x0010:  0a00 0002 9c40 2384 0000 0065 0000 012d  .....@#....e...-
\t0x0020:  5018 2000 c748 0000 0000 002a 0012 0005  P....H.....*....
\t0x0030:  0000 000d 0001 3100 1261 7061 6368 652d  ......1..apache-
\t0x0040:  6b61 666b 612d 6a61 7661 0634 2e34 2e30  kafka-java.4.4.0
\t0x0050:  00ff ffff ff00                           ......
22:13:20.001000 IP 10.0.0.2.9092 > 10.0.0.1.40000: Flags [P.], seq 1:15, ack 46, win 8192, length 14
\t0x0000:  4500 0036 0005 4000 4006 26bb 0a00 0002  E..6..@.@.&.....
\t0x0010:  0a00 0001 2384 9c40 0000 012d 0000 0093  ....#..@...-....
\t0x0020:  5018 2000 b9fd 0000 0000 000a 0000 000d  P...............
\t0x0030:  0023 0000 0000                           .#....`;
const XX =
  `22:13:20.000000 IP 10.0.0.1.40000 > 10.0.0.2.9092: Flags [P.], seq 101:147, ack 301, win 8192, length 46
\t0x0000:  0200 0000 0002 0200 0000 0001 0800 4500
\t0x0010:  0056 0004 4000 4006 269c 0a00 0001 0a00
\t0x0020:  0002 9c40 2384 0000 0065 0000 012d 5018
\t0x0030:  2000 c748 0000 0000 002a 0012 0005 0000
\t0x0040:  000d 0001 3100 1261 7061 6368 652d 6b61
\t0x0050:  666b 612d 6a61 7661 0634 2e34 2e30 00ff
\t0x0060:  ffff ff00
22:13:20.001000 IP 10.0.0.2.9092 > 10.0.0.1.40000: Flags [P.], seq 1:15, ack 46, win 8192, length 14
\t0x0000:  0200 0000 0001 0200 0000 0002 0800 4500
\t0x0010:  0036 0005 4000 4006 26bb 0a00 0002 0a00
\t0x0020:  0001 2384 9c40 0000 012d 0000 0093 5018
\t0x0030:  2000 b9fd 0000 0000 000a 0000 000d 0023
\t0x0040:  0000 0000`;
const ARP = `22:13:20.000000 ARP, Request who-has 10.0.0.2 tell 10.0.0.1, length 28
\t0x0000:  0001 0800 0604 0001 0200 0000 0001 0a00
\t0x0010:  0001 0000 0000 0000 0a00 0002
22:13:20.001000 IP 10.0.0.1.40000 > 10.0.0.2.9092: Flags [P.], seq 101:147, ack 301, win 8192, length 46
\t0x0000:  4500 0056 0004 4000 4006 269c 0a00 0001
\t0x0010:  0a00 0002 9c40 2384 0000 0065 0000 012d
\t0x0020:  5018 2000 c748 0000 0000 002a 0012 0005
\t0x0030:  0000 000d 0001 3100 1261 7061 6368 652d
\t0x0040:  6b61 666b 612d 6a61 7661 0634 2e34 2e30
\t0x0050:  00ff ffff ff00
22:13:20.002000 IP 10.0.0.2.9092 > 10.0.0.1.40000: Flags [P.], seq 1:15, ack 46, win 8192, length 14
\t0x0000:  4500 0036 0005 4000 4006 26bb 0a00 0002
\t0x0010:  0a00 0001 2384 9c40 0000 012d 0000 0093
\t0x0020:  5018 2000 b9fd 0000 0000 000a 0000 000d
\t0x0030:  0023 0000 0000`;
const COOKED =
  `22:13:20.000000 IP 10.0.0.1.40000 > 10.0.0.2.9092: Flags [P.], seq 101:147, ack 301, win 8192, length 46
\t0x0000:  0000 0001 0006 0200 0000 0001 0000 0800
\t0x0010:  4500 0056 0004 4000 4006 269c 0a00 0001
\t0x0020:  0a00 0002 9c40 2384 0000 0065 0000 012d
\t0x0030:  5018 2000 c748 0000 0000 002a 0012 0005
\t0x0040:  0000 000d 0001 3100 1261 7061 6368 652d
\t0x0050:  6b61 666b 612d 6a61 7661 0634 2e34 2e30
\t0x0060:  00ff ffff ff00
22:13:20.001000 IP 10.0.0.2.9092 > 10.0.0.1.40000: Flags [P.], seq 1:15, ack 46, win 8192, length 14
\t0x0000:  0000 0001 0006 0200 0000 0002 0000 0800
\t0x0010:  4500 0036 0005 4000 4006 26bb 0a00 0002
\t0x0020:  0a00 0001 2384 9c40 0000 012d 0000 0093
\t0x0030:  5018 2000 b9fd 0000 0000 000a 0000 000d
\t0x0040:  0023 0000 0000`;
const COOKED_2 =
  `22:13:20.000000 ifb0  In  ifindex 2 02:00:00:00:00:01 ethertype IPv4 (0x0800), length 106: (tos 0x0, ttl 64, id 4, offset 0, flags [DF], proto TCP (6), length 86)
    10.0.0.1.40000 > 10.0.0.2.9092: Flags [P.], cksum 0xc748 (correct), seq 101:147, ack 301, win 8192, length 46
\t0x0000:  0800 0000 0000 0002 0001 0006 0200 0000  ................
\t0x0010:  0001 0000 4500 0056 0004 4000 4006 269c  ....E..V..@.@.&.
\t0x0020:  0a00 0001 0a00 0002 9c40 2384 0000 0065  .........@#....e
\t0x0030:  0000 012d 5018 2000 c748 0000 0000 002a  ...-P....H.....*
\t0x0040:  0012 0005 0000 000d 0001 3100 1261 7061  ..........1..apa
\t0x0050:  6368 652d 6b61 666b 612d 6a61 7661 0634  che-kafka-java.4
\t0x0060:  2e34 2e30 00ff ffff ff00                 .4.0......
22:13:20.001000 ifb0  In  ifindex 2 02:00:00:00:00:02 ethertype IPv4 (0x0800), length 74: (tos 0x0, ttl 64, id 5, offset 0, flags [DF], proto TCP (6), length 54)
    10.0.0.2.9092 > 10.0.0.1.40000: Flags [P.], cksum 0xb9fd (correct), seq 1:15, ack 46, win 8192, length 14
\t0x0000:  0800 0000 0000 0002 0001 0006 0200 0000  ................
\t0x0010:  0002 0000 4500 0036 0005 4000 4006 26bb  ....E..6..@.@.&.
\t0x0020:  0a00 0002 0a00 0001 2384 9c40 0000 012d  ........#..@...-
\t0x0030:  0000 0093 5018 2000 b9fd 0000 0000 000a  ....P...........
\t0x0040:  0000 000d 0023 0000 0000                 .....#....`;

describe("readText with tcpdump output", () => {
  it("reads -X as IP packets", () => {
    expect(readText(X)).toMatchObject({
      format: "tcpdump output",
      linkType: LINK.raw,
      notes: [],
    });
    expect(payloads(X, 40)).toEqual([toHex(REQUEST), toHex(RESPONSE)]);
    expect(payloads(X, 0)[1]!.slice(0, 40)).toBe("4500003600054000400626bb0a0000020a000001");
  });
  it("reads -xx as Ethernet frames", () => {
    expect(readText(XX).linkType).toBe(LINK.ethernet);
    expect(payloads(XX, 54)).toEqual([toHex(REQUEST), toHex(RESPONSE)]);
  });
  it("reads -xx -i any as Linux cooked captures", () => {
    for (
      const [text, linkType, size] of [[COOKED, LINK.sll, 16], [COOKED_2, LINK.sll2, 20]] as const
    ) {
      expect(readText(text)).toMatchObject({ linkType, notes: [] });
      expect(payloads(text, size + 40)).toEqual([toHex(REQUEST), toHex(RESPONSE)]);
    }
  });
  it("recognises the BSD loopback header of -xx", () => {
    expect(payloads(
      XX.replace(/0200 0000 000[12] 0200 0000 000[12] 0800 4500/g, "0200 0000 4500")
        .replace(
          /0x00([1-6]0)/g,
          (_, low) => `0x00${(Number.parseInt(low, 16) - 10).toString(16).padStart(2, "0")}`,
        ),
      44,
    ))
      .toEqual([toHex(REQUEST), toHex(RESPONSE)]);
  });
  it("skips and counts packets that are not IP", () => {
    expect(payloads(ARP, 40)).toEqual([toHex(REQUEST), toHex(RESPONSE)]);
    expect(readText(ARP).notes).toEqual(["Skipped 1 non-IP packet"]);
  });
  it("recognises IPv6 packets and VLAN tags", () => {
    const six = "6000 0000 0004 0640 " + "0000 ".repeat(16) + "0102 0304";
    expect(readText(`\t0x0000:  ${six}`)).toMatchObject({
      format: "tcpdump output",
      linkType: LINK.raw,
    });
    const tagged = XX.replace(/0800 4500/g, "8100 0005 0800 4500").replace(
      /0x00([1-6]0)/g,
      (_, low) => `0x00${(Number.parseInt(low, 16) + 4).toString(16)}`,
    );
    expect(readText(tagged)).toMatchObject({ linkType: LINK.ethernet });
  });
  it("falls back to a plain dump if the bytes are not packets", () => {
    expect(readText("0x0000: 00 00 00 0a")).toMatchObject({
      format: "a hex dump",
      chunks: [{ side: 0 }],
    });
  });
});

function payloads(text: string, headers: number): readonly string[] {
  return readText(text).chunks.map(({ bytes }) => toHex(bytes.subarray(headers)));
}
