import { range } from "../../support/lists.ts";
import { Random } from "../../support/random.ts";

const WAREHOUSES = ["Rotterdam", "Leipzig", "Zaragoza", "Katowice"];
const STATUSES = ["reserved", "picked", "packed", "shipped"];

/** Returns orders as JSON. Each has about 3 kB, and lz4 compresses them about five times. */
export function createOrders(count: number): string[] {
  const random = new Random(1);
  const createItem = () => ({
    productId: `product-${random.below(100_000)}`,
    serialNumber: random.uint32(),
    quantity: 1 + random.below(5),
    price: { cents: random.below(20_000), currency: "EUR", includesTax: true },
    delivery: { warehouse: random.one(WAREHOUSES), status: random.one(STATUSES), isGift: false },
  });
  return range(count).map((orderId) =>
    JSON.stringify({ orderId, customerId: random.uint32(), items: range(15).map(createItem) })
  );
}
