import { describe, expect, it } from "vitest";
import { FlowTable } from "../../../codec/capture/link/flow_table.ts";
import { PacketCursor } from "../../../codec/capture/link/packet_cursor.ts";
import { fromHex } from "../../support/hex.ts";

describe("FlowTable", () => {
  it("keeps flows apart whose addresses and ports have the same hash", () => {
    const table = new FlowTable();
    const find = (addressesAndPorts: string) => {
      const header = { data: fromHex(addressesAndPorts), addressSize: 4, at: 8 };
      return table.find(Object.assign(new PacketCursor(), header)).key;
    };
    for (let i = 0; i < 2; i++) {
      expect(find("0a009ffe0a00000288a42384")).toBe("10.0.159.254:34980 > 10.0.0.2:9092");
      expect(find("0a00e4fc0a000002bf042384")).toBe("10.0.228.252:48900 > 10.0.0.2:9092");
    }
  });
});
