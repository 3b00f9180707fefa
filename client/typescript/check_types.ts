// Mistakes that tsc must find in a caller's program. It refuses an expectation that is not met, so the lint check tests each line.
import type { Client, SanquanError } from "./src/index.js";
import type { NodeClient } from "./src/node.js";

export async function mistakes(client: NodeClient, inBrowser: Client): Promise<bigint | undefined> {
  // @ts-expect-error `to` is missing
  await client.buy("L-1", {});
  // @ts-expect-error `term` is missing
  await client.sell("rain.csv", { title: "Rain", sector: "Tourism", price: "5.00:CNY" });
  // @ts-expect-error `reason` is missing
  await client.orders.complain("O-1", {});
  // @ts-expect-error a number is no price
  await client.orders.create("L-1", { maxPrice: 5 });
  // @ts-expect-error a duration needs its unit
  await client.orders.create("L-1", { deliverWithin: "90" });
  // @ts-expect-error a number is no limit
  await client.api("L-1", { limit: 10 });
  // @ts-expect-error browsers have no files
  await inBrowser.buy("L-1", { to: "rain.csv" });
  return (await client.as("X-OTHER").buy("L-1", { to: "rain.csv" })).order.price?.minor;
}

export function mistakesWithErrors(client: Client, error: SanquanError): unknown[] {
  // @ts-expect-error an amount is not a number
  const price: number | undefined = error.money?.price;
  return [price, error.wouldPassMoney?.price.decimal, error.transaction && client.submit(error.transaction)];
}
