// Trades with the TypeScript package, once for each line of its input. README.md gives the form of the lines.
import { createInterface } from "node:readline";
import { SanquanError } from "../../client/typescript/dist/index.js";
import { openProfile } from "../../client/typescript/dist/node.js";

const { SANQUAN_PROFILE: profile, SANQUAN_MEMBER: member } = process.env;
const realNow = Date.now;

const JOBS = {
  buy: (client, { listing, out, max_price, anew }) =>
    client.buy(listing, { to: out, maxPrice: max_price ?? undefined, reference: anew ?? undefined }),
  renew: (client, { asset }) => client.renew(asset),
  refund: (client, { order, money }) => client.orders.refund(order, { money: money ?? undefined }),
  async call(client, { listing }) {
    const api = await client.api(listing, { limit: "2,000.00:CNY" });
    await api.call("rain").finally(() => api.close());
  },
};

async function play({ job, clock_ms, patience_ms, ...wish }) {
  Date.now = () => realNow() + clock_ms;
  const client = await openProfile(profile, member);
  client.patienceMs = patience_ms;
  try {
    await JOBS[job](client, wish);
    return { code: "OK", text: "" };
  } catch (error) {
    if (!(error instanceof SanquanError)) throw error;
    return { code: error.code, text: error.message };
  }
}

for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(await play(JSON.parse(line))));
