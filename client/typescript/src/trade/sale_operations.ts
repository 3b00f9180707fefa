// The operations by which a sole owner sells a file. The node says which step is ready, and we write its operation ourselves.
import type { Money, Plan, Stage } from "../generated/wire.js";
import type { Operation } from "../transaction.js";
import type { RawSale } from "./assets.js";
import { OPERATING_ACTIONS } from "./rights.js";
import { withFee } from "./tariffs.js";

/** What these operations need of the answer of /v1/assets/{code}/steps. */
type Way = Pick<RawSale, "code" | "grant" | "grant_until_ms" | "last_listing" | "stamp" | "tariffs">;

interface Terms {
  seller: string;
  /** Of each licence. */
  termMs: number;
}

interface Offer extends Terms {
  /** Absent for a free trial. */
  price?: Money;
  exchange: string;
  /** In basis points; the exchange's tariff by default. */
  fee?: number;
  purposes?: string[];
  sealedOnly?: boolean;
  plan?: Plan;
}

const DAY_MS = 86_400_000;
const OFFER_MS = 365 * DAY_MS;
// A licence begins when its order is settled, and must end within the seller's grant.
const SETTLING_MS = 60 * DAY_MS;
const SKIPPED: Record<string, Stage> = { aggregate: "AGGREGATED", process: "PROCESSED" };
const OWN_STEPS = ["grant", "license", "aggregate", "process", "offer"];

/** The owner's first step that is ready and not among the `signed` ones, and the first step that is blocked. */
export function nextSaleStep<Step extends { step: string; state: string }>(
  { steps }: { steps: Step[] },
  signed: string[] = [],
): { step?: string; blocked?: Step } {
  const ready = steps.find(
    ({ step, state }) => state === "ready" && OWN_STEPS.includes(step) && !signed.includes(step),
  );
  const blocked = steps.find(({ state }) => state === "blocked");
  // A listing of a file that cannot be delivered would take buyers' money for nothing.
  return { step: blocked && ready?.step === "offer" ? undefined : ready?.step, blocked };
}

/** The owner gives itself the right to operate the asset. */
export function grantOperation(way: Way, { seller, termMs }: Terms): Operation {
  const [now, latest] = [Number(way.stamp.time_ms), Number(way.grant_until_ms)];
  // The ledger counts the longest term from the start, which is a little earlier than the node assumed.
  const margin = Math.floor(Math.min(latest - now, DAY_MS) / 100);
  return {
    grant_right: {
      asset: way.code,
      holder: seller,
      right: "OPERATION_MANAGEMENT",
      actions: OPERATING_ACTIONS,
      valid_from_ms: String(now),
      valid_until_ms: String(Math.min(latest - margin, now + OFFER_MS + termMs + SETTLING_MS)),
    },
  };
}

/** The step `license`, `aggregate` or `process`, for a file that is sold as it is. */
export function stageOperation(
  { code: asset, grant }: Way,
  step: string,
  reason = "The file is sold as it was registered.",
): Operation {
  return step in SKIPPED
    ? { declare_stage_not_needed: { asset, stage: SKIPPED[step], reason } }
    : { license_asset: { asset, grant } };
}

/** A listing for a year, or for as long as the grant allows. */
export function offerOperation(way: Way, offer: Offer): Operation {
  const { seller, termMs, price, exchange, purposes, sealedOnly, plan, fee = way.tariffs?.[exchange]?.files } = offer;
  const now = Number(way.stamp.time_ms);
  const spare = Math.max(Number(way.grant_until_ms) - now - termMs, 0);
  const offerMs = Math.min(OFFER_MS, spare - Math.min(Math.floor(spare / 2), SETTLING_MS));
  return {
    create_listing: {
      // The ledger takes a reference once, so two programs that saw the same last listing cannot both add one.
      reference: `sell/${way.code}/${way.last_listing?.id ?? ""}`,
      asset: way.code,
      grant: way.grant,
      mode: price ? "TRADE_MODE" : "AUTHORISE_MODE",
      price,
      licence_term_ms: String(termMs),
      valid_until_ms: String(now + offerMs),
      actions: ["USE"],
      purposes,
      exchange,
      ...(sealedOnly && { sealed_only: true }),
      ...(plan && { plan }),
      split: price
        ? withFee([{ part: "OWNER", organisation: seller, basis_points: 10_000 }], { seller, exchange, fee })
        : [],
    },
  };
}
