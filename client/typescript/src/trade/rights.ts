// `client.rights`: grants and licences.
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Action, Constraint, Right } from "../generated/wire.js";
import type { Price } from "./money.js";
import { type Plea, type Session, subjectOf } from "./session.js";
import { type Duration, endMs, type Id, idOf, sortedActions, timeOf } from "./values.js";

/** A right in an asset. */
export interface Grant {
  id: string;
  asset: string;
  grantor: string;
  holder: string;
  right: Right;
  actions: Action[];
  /** OK, or the code that says why it cannot be used now. */
  state: string;
  start: Date;
  until: Date;
  /** The time that stops have added to a paid licence. `until` includes it. */
  addedMs: number;
  /** The stop to appeal, if an office revoked the grant. */
  revocation?: string;
  raw: api.Grant;
}

export interface GrantOptions {
  holder: string;
  right: "OPERATION_MANAGEMENT" | "USAGE";
  until: Date | Duration;
  /** Now by default. */
  start?: Date;
  /** In any order. By default an operator may do all that selling needs, and a user may USE. */
  actions?: Action[];
  constraints?: Constraint[];
  exclusive?: boolean;
  parent?: Id;
  ownersBasisPoints?: number;
  priceMin?: Price;
  /** The least that an operator may ask for `perCalls` calls, which is one by default. */
  callPriceMin?: Price;
  perCalls?: number;
  /** Accepts a lower share or minimum price than a running grant to this holder gives; otherwise GRANT_LOWERS_TERMS. */
  lowersTerms?: boolean;
}

export const OPERATING_ACTIONS: Action[] = ["AGGREGATE", "PROCESS", "LIST", "PRICE", "SUBLICENSE"];

function read(raw: api.Grant): Grant {
  const { asset, grantor, holder, right, actions, valid_from_ms, valid_until_ms } = raw.grant;
  const [start, until] = [timeOf(valid_from_ms), timeOf(raw.effective_until_ms ?? valid_until_ms)];
  const [{ id, state, revocation }, addedMs] = [raw, Number(raw.added_ms ?? 0)];
  return { id, asset, grantor, holder, right, actions, state, start, until, addedMs, revocation, raw };
}

export class Rights {
  constructor(private readonly session: Session) {}

  async grant(asset: string, options: GrantOptions): Promise<Grant> {
    const { holder, right, constraints, exclusive } = options;
    const now = await this.session.client.ledgerTime();
    const outcome = await this.session.send({
      grant_right: {
        asset,
        holder,
        right,
        constraints,
        exclusive,
        actions: sortedActions(options.actions ?? (right === "USAGE" ? ["USE"] : OPERATING_ACTIONS)),
        valid_from_ms: String(options.start?.getTime() ?? now),
        valid_until_ms: endMs(options.until, now),
        parent: options.parent && idOf(options.parent),
        owners_basis_points: options.ownersBasisPoints,
        price_min: (await this.session.optionalMoney(options.priceMin))?.toJSON(),
        call_price_min: (await this.session.optionalMoney(options.callPriceMin))?.toJSON(),
        per_calls: options.perCalls,
        lowers_terms: options.lowersTerms,
      },
    });
    await this.session.getAfter(outcome, "/v1/rights", { asset, holder });
    const grant = (await this.list(asset, { holder })).find(({ id }) => id === subjectOf(outcome));
    check(grant, "BAD_ANSWER", `grant ${subjectOf(outcome)} was made, but the node does not list it`);
    return grant;
  }

  /** Ends a grant that you made, or one in an asset that you own. An authority cites the fingerprint of its `evidence`. */
  async revoke(grant: Id, { reason, evidence }: { reason: string; evidence?: string }): Promise<void> {
    await this.session.send({ revoke_right: { grant: idOf(grant), reason, evidence } });
  }

  /** Appeals against a stop that affects you, such as a grant's `revocation` or the freeze "asset/CODE". */
  async appeal(stop: string, plea: Plea): Promise<void> {
    await this.session.send({ appeal_stop: { subject: stop, ...this.session.withEvidence(plea) } });
  }

  /** The grants in an asset that you may see, newest first. */
  async list(asset: string, { holder, limit }: { holder?: string; limit?: number } = {}): Promise<Grant[]> {
    return (await this.session.list("/v1/rights", (page: api.RightsPage) => page.grants, { asset, holder }, limit)).map(
      read,
    );
  }
}
