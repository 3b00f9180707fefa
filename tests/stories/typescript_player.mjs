// Buys with the TypeScript package, once for each line of its input. README.md gives the form of the lines.
import { createInterface } from "node:readline";
import { SanquanError } from "../../client/typescript/dist/index.js";
import { openProfile } from "../../client/typescript/dist/node.js";

const { SANQUAN_PROFILE: profile, SANQUAN_BUYER: buyer } = process.env;
const realNow = Date.now;

async function play({ listing, out, max_price, anew, clock_ms, patience_ms }) {
  Date.now = () => realNow() + clock_ms;
  const client = await openProfile(profile, buyer);
  client.patienceMs = patience_ms;
  try {
    const { order } = await client.buy(listing, { to: out, maxPrice: max_price ?? undefined, reference: anew ?? undefined });
    return { code: "OK", text: order.id };
  } catch (error) {
    if (!(error instanceof SanquanError)) throw error;
    return { code: error.code, text: error.message };
  }
}

for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(await play(JSON.parse(line))));
