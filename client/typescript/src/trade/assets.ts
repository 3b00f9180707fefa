// `client.assets`: what stands between an asset and its first sale, and what its file holds.
import type * as api from "../generated/answers.js";
import type { Having } from "../http/answers.js";
import { type Inspections, readInspections } from "./inspections.js";
import type { Session } from "./session.js";
import { optionalTimeOf, segment } from "./values.js";

export type RawSale = Having<api.AssetSteps, "seller" | "on_sale" | "exchanges" | "stamp">;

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
  raw: api.SaleStep;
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

export function readStep(session: Session, raw: api.SaleStep): Step {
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

  /** The signed results for the file that a buyer would get now, or for the edition with the fingerprint `content`. */
  async inspections(asset: string, { content }: { content?: string } = {}): Promise<Inspections> {
    const path = `/v1/assets/${segment(asset)}/inspections`;
    const answer = await this.session.get<api.InspectionsAnswer>(path, { file: content });
    return readInspections(answer.inspections ?? answer.inspections_v2);
  }
}

// Released programs import this name from here.
export type RawStep = api.SaleStep;
