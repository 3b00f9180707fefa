// `client.assets`: what stands between an asset and its first sale.
import type * as decoded from "../generated/decoded.js";
import type { Session } from "./session.js";
import type { Tariffs } from "./tariffs.js";
import { optionalTimeOf, segment } from "./values.js";

export type RawStep = {
  step: string;
  state: Step["state"];
  role: string;
  by: string[];
  sentence: decoded.Text;
  command?: string;
  not_before_ms?: string;
  operation?: decoded.Operation;
  refusal?: { code: string } & decoded.Text;
};

export type RawSale = {
  code: string;
  title: decoded.Text;
  owners: string[];
  asset: decoded.AssetRecord;
  on_sale: boolean;
  steps: RawStep[];
  exchanges: string[];
  tariffs?: Tariffs;
  listing?: string;
  last_listing?: { id: string; status: decoded.ListingStatus };
  grant?: string;
  grant_until_ms?: string;
  stamp: { time_ms: string };
};

export interface Step {
  name: string;
  state: "done" | "ready" | "waiting" | "later" | "blocked";
  role: string;
  /** Organisations that can sign it. */
  by: string[];
  sentence: string;
  command: string;
  /** When a waiting step is ready. */
  notBefore?: Date;
  /** The code that blocks it. */
  refusal?: string;
  raw: RawStep;
}

/** An asset's way to the market. */
export interface Sale {
  asset: string;
  title: string;
  /** Whether `listing` can be ordered now. */
  onSale: boolean;
  listing?: string;
  steps: Step[];
  /** The steps that are not done, and that wait for no other step. */
  next: Step[];
  raw: RawSale;
}

export function readStep(session: Session, raw: RawStep): Step {
  const { step: name, state, role, by, command = "" } = raw;
  const [sentence, notBefore] = [session.text(raw.sentence), optionalTimeOf(raw.not_before_ms)];
  return { name, state, role, by, sentence, command, notBefore, refusal: raw.refusal?.code, raw };
}

export function readSale(session: Session, raw: RawSale): Sale {
  const steps = raw.steps.map((step) => readStep(session, step));
  const next = steps.filter(({ state }) => state !== "done" && state !== "later");
  const { code: asset, on_sale: onSale, listing } = raw;
  return { asset, title: session.text(raw.title), onSale, listing, steps, next, raw };
}

export class Assets {
  constructor(private readonly session: Session) {}

  /** Every step to the asset's first sale, with who must act. */
  async steps(asset: string): Promise<Sale> {
    return readSale(this.session, await this.session.get(`/v1/assets/${segment(asset)}/steps`));
  }
}
