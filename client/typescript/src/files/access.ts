// Finds what entitles us to a file. /v1/access says who serves it, and whether a use must be spent first.
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Having } from "../http/answers.js";
import type { Query } from "../http/nodes.js";
import { Listings } from "../trade/listings.js";
import { ownPurchase } from "../trade/quotes.js";
import { Rights } from "../trade/rights.js";
import type { Session } from "../trade/session.js";

export type Access = Having<api.AccessAnswer, "seller" | "asset" | "fingerprint"> & { use?: string };

type Ownership = Having<api.RightsPage, "state" | "owners">;

export const USE_NEEDED = "ACCESS_USE_NEEDED";
/** A new owner and a reviewing office need neither an order nor a licence, only their signature. */
export const restsOnKey = ({ basis }: Access) => basis === "OWNER" || basis === "REVIEW";

const LICENCES_TRIED_MAX = 32;
const OWNER = "OWNER_HAS_NO_DOWNLOAD";
const LACKS_LICENCE = ["ACCESS_NOT_OPEN", "GRANT_EXPIRED", "GRANT_REVOKED", "USE_COUNT_EXCEEDED"];

function adviceFor(code: string): string {
  if (code === OWNER) return "; no former owner serves you the file, so ask one, or a co-owner, for it";
  if (code === "ORDER_SEALED") return "; only `sanquan buy` continues a sealed order";
  if (code === "GRANT_EXPIRED")
    return "; `renew` continues a licence that you bought, and listings.search finds another";
  if (code === "EDITION_NOT_INCLUDED") return "; editions.list shows the others, and listings.plans what is on sale";
  return LACKS_LICENCE.includes(code) ? "; listings.search finds a licence" : "";
}

export function checkAccess({ code, grant }: Access, what: string): void {
  check(code === "OK" || code === USE_NEEDED, code, `${what} cannot be downloaded${adviceFor(code)}`);
  check(code !== USE_NEEDED || grant, code, `${what} has not paid for a download; settle it first`);
}

export class AccessFinder {
  /** `paid` is a use that an interrupted download has spent. */
  constructor(
    private readonly session: Session,
    private readonly paid: { grant?: string; use?: string } = {},
    private readonly edition?: number,
  ) {}

  async find(named: string): Promise<Access> {
    const { organisation } = this.session;
    const what = named.startsWith("L-")
      ? (await ownPurchase(this.session, named)).order || (await new Listings(this.session).get(named)).asset
      : named;
    if (what.startsWith("O-")) return this.access({ order: what });
    if (what.startsWith("G-")) return this.access({ grant: what });
    // A way that spends no use comes first.
    let best = await this.access({ asset: what });
    if (best.code === "OK") return best;
    const owned = await this.access({ asset: what, key: this.session.client.identity?.signers.at(0)?.id });
    if (owned.code === "OK" && restsOnKey(owned)) return owned;
    for (const { id, right } of await new Rights(this.session).list(what, {
      holder: organisation,
      limit: LICENCES_TRIED_MAX,
    })) {
      if (right !== "USAGE") continue;
      const access = await this.access({ grant: id });
      if (access.code === "OK") return access;
      if (!best.grant || (access.code === USE_NEEDED && best.code !== USE_NEEDED)) best = access;
    }
    if (!LACKS_LICENCE.includes(best.code)) return best;
    // A licence is not the answer for an asset that is stopped, or for its owner.
    const { state, owners } = await this.session.get<Ownership>("/v1/rights", { asset: what });
    if (state !== "OK") return { ...best, code: state };
    return owners.some((owner) => owner.organisation === organisation) ? { ...best, code: OWNER } : best;
  }

  private async access(asked: Query): Promise<Access> {
    const question = { ...asked, edition: this.edition };
    const access = await this.session.get<Access>("/v1/access", question);
    const { grant, use } = this.paid;
    if (access.code === "OK" || !use || grant !== access.grant) return { ...access, use: undefined };
    return { ...(await this.session.get<Access>("/v1/access", { ...question, use })), use };
  }
}
