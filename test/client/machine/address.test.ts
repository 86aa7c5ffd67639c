import { describe, expect, it } from "vitest";
import { formatAddress, maskAddress } from "../../../codec/client/machine/address.ts";

describe("maskAddress", () => {
  it("hides the whole password, even if it has an @ or a line break", () => {
    for (const password of ["secret", "se@cret", "@se@@cret@", "se\ncret", "s@e\nc@ret"]) {
      expect(maskAddress(`ssl://alice:${password}@b1:9092`)).toBe("…@b1:9092");
    }
  });
  it("hides all of a connection string, whose secret can follow the @", () => {
    expect(maskAddress("Endpoint=sb://alice@b1/;Key=secret")).toBe("…");
  });
  it("keeps text without credentials", () => {
    expect(maskAddress("b1:9092 => localhost")).toBe("b1:9092 => localhost");
  });
});

it("formatAddress puts an IPv6 address in one pair of brackets", () => {
  expect(["::1", "[::1]", "b1"].map((host) => formatAddress({ host, port: 9092 })))
    .toEqual(["[::1]:9092", "[::1]:9092", "b1:9092"]);
});
