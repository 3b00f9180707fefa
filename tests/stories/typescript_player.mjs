// Trades with the TypeScript package, once for each line of its input. README.md gives the form of the lines.
import { createInterface } from "node:readline";
import { SanquanError } from "../../client/typescript/dist/index.js";
import { openProfile } from "../../client/typescript/dist/node.js";

const { SANQUAN_PROFILE: profile, SANQUAN_MEMBER: member } = process.env;
const realNow = Date.now;

/** From the command line's "6%", "6% extra" or "exempt". A mistake reaches the package as it is. */
function vatOf(text) {
  if (text === "exempt") return { rate: 0, exempt: true };
  return text.includes("%") ? { rate: parseFloat(text) * 100, included: !text.endsWith("extra") } : text;
}

/** The wish's stated fields, under the package's names. */
function optionsOf({ out, anew, vat, ...rest }) {
  const fields = Object.entries({ ...rest, to: out, reference: anew, vat: vat && vatOf(vat) });
  const camelCase = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
  return Object.fromEntries(fields.map(([name, value]) => [camelCase(name), value ?? undefined]));
}

const JOBS = {
  sell: (client, { file, ...options }) => client.sell(file, options),
  publish: (client, { asset, file, ...options }) => client.publish(asset, file, options),
  reprice: (client, { listing, price }) => client.listings.reprice(listing, { price }),
  add_plan: (client, { listing, plan, price, term }) => client.listings.addPlan(listing, { name: plan, price, term }),
  set_vat: (client, { listing, vat }) => client.listings.setVat(listing, vat),
  buy: (client, { listing, ...options }) => client.buy(listing, options),
  renew: (client, { asset, maxPrice, reference, acceptAnyway }) => client.renew(asset, { maxPrice, reference, acceptAnyway }),
  sync: (client, { asset, to }) => client.sync(asset, { to }),
  refund: (client, { order, money }) => client.orders.refund(order, { money }),
  async call(client, { listing }) {
    const api = await client.api(listing, { limit: "2,000.00:CNY" });
    await api.call("rain").finally(() => api.close());
  },
};

async function play({ job, clock_ms, patience_ms, as = member, ...wish }) {
  Date.now = () => realNow() + clock_ms;
  const [client, warnings] = [await openProfile(profile, as), []];
  client.onWarning = (message) => warnings.push(message);
  client.patienceMs = patience_ms;
  try {
    await JOBS[job](client, optionsOf(wish));
    return { code: "OK", text: "", warnings };
  } catch (error) {
    if (!(error instanceof SanquanError)) throw error;
    return { code: error.code, text: error.message, warnings };
  }
}

for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(await play(JSON.parse(line))));
