// A product's plans are its listings. A plan says which editions a licence includes.
import { utf8 } from "../bytes.js";
import { hexDigest } from "../crypto/digest.js";
import type * as api from "../generated/answers.js";
import type * as decoded from "../generated/decoded.js";
import type * as wire from "../generated/wire.js";
import { type Duration, durationMs } from "./values.js";

export interface Plan {
  name: string;
  /** The licence includes the editions that are dated in its term. */
  subscription: boolean;
  /** It also includes those that appeared this long before the order; Infinity for all. */
  historyMs: number;
  /** Each buyer gets one trial of the asset. */
  trial: boolean;
}

export interface PlanOptions {
  /** Such as "month". */
  name?: string;
  subscription?: boolean;
  history?: Duration | "all";
  trial?: boolean;
}

const ALL_HISTORY = String(2n ** 64n - 1n);

export function readPlan({ name, subscription, history_ms, trial }: decoded.Plan): Plan {
  return { name, subscription, historyMs: history_ms === ALL_HISTORY ? Infinity : Number(history_ms), trial };
}

/** The `plan` of a create_listing. What the options leave out is as in `model`. */
export function planTerms({ name, subscription, history, trial }: PlanOptions, model: wire.Plan = {}): wire.Plan {
  const historyMs = history && (history === "all" ? ALL_HISTORY : String(durationMs(history)));
  return {
    name: name ?? model.name,
    subscription: subscription ?? model.subscription,
    // A trial that inherited the history would give the archive away.
    history_ms: historyMs ?? (trial ? "0" : model.history_ms),
    trial: trial ?? model.trial,
  };
}

/** A listing as the node shows it, with its `about`. */
type Model = {
  id: string;
  seller?: string;
  terms: wire.CreateListing;

  about?: Pick<api.ListingAbout, "sealed_required"> & { plan?: Partial<api.ListingAbout["plan"]> };
  calls?: api.Listing["calls"] | wire.CallOffer;
};

interface PlanWish extends PlanOptions {
  /** Absent for a free trial. */
  price?: wire.Money;
  termMs: number;
  untilMs?: number;
  /** Whether it takes the model's place. */
  replaces: boolean;
  /** A stated fee makes it another wish. `withFee` writes it into the split. */
  fee?: number;
  reference?: string;
}

/** Only a trade has a price, and shares it out. */
function priceTerms({ terms, seller }: Model, price?: wire.Money): wire.CreateListing {
  if (!price) return terms.price ? { price, mode: "AUTHORISE_MODE", split: [] } : {};
  const whole = [{ part: "OWNER" as const, organisation: seller, basis_points: 10_000 }];
  return { price, mode: "TRADE_MODE", split: terms.split?.length ? terms.split : whole };
}

/** A listing with the other terms of `model`. The same wish has the same reference, here and in Python, so it is listed once. */
export function planOperation(model: Model, wish: PlanWish): { create_listing: wire.CreateListing } {
  const [{ terms, calls, about }, { price, termMs }] = [model, wish];
  const plan = { ...planTerms(wish, about?.plan), replaces: wish.replaces ? model.id : undefined };
  const parts = [
    model.id,
    plan.name,
    plan.subscription,
    Number(plan.history_ms) && plan.history_ms,
    plan.trial,
    plan.replaces,
    ...(wish.fee === undefined ? [] : [`fee ${wish.fee}`]),
  ];
  const text = [...parts, price?.currency, price?.amount, termMs].map((one) => String(one || "")).join("\n");
  // A licence must end within the seller's right, so a longer term leaves less time for the listing.
  const longerMs = Math.max(termMs - Number(terms.licence_term_ms), 0);
  return {
    create_listing: {
      ...terms,
      reference: wish.reference ?? `plan-${hexDigest("sha256", utf8(text)).slice(0, 24)}`,
      ...priceTerms(model, price),
      licence_term_ms: String(termMs),
      valid_until_ms: String(wish.untilMs ?? Number(terms.valid_until_ms) - longerMs),
      calls,
      sealed_only: about?.sealed_required,
      plan,
    },
  };
}
