// Downloading again. /v1/access says who serves the file, and whether a use must be spent first.
import { randomBytes } from "node:crypto";
import { check } from "../error.js";
import type { GrantRecord } from "../generated/decoded.js";
import type { Query } from "../http/nodes.js";
import { Listings } from "../trade/listings.js";
import type { Price } from "../trade/money.js";
import { checkPrice, Orders, ownPurchase } from "../trade/orders.js";
import { useOperation } from "../trade/purchase_operations.js";
import { Rights } from "../trade/rights.js";
import { hasCode, type Session } from "../trade/session.js";
import type { Destination, DownloadOptions } from "./destination.js";
import { Download, type Source } from "./service.js";

export interface FetchOptions extends DownloadOptions {
  /** The most that one use may cost. */
  maxPrice?: Price;
  purpose?: string;
  /** Whose service has an open asset; its largest owner's by default. */
  seller?: string;
}

export interface Fetched {
  file: string;
  asset: string;
  /** The file's fingerprint. */
  content: string;
  /** The reference of the use that it cost, if any. */
  use?: string;
}

type Access = {
  code: string;
  basis?: string;
  seller: string;
  asset: string;
  fingerprint: string;
  order?: string;
  grant?: string;
  use?: string;
};

type Ownership = { state: string; owners: { organisation: string }[] };

const LICENCES_TRIED_MAX = 32;
const USE_NEEDED = "ACCESS_USE_NEEDED";
const OWNER = "OWNER_HAS_NO_DOWNLOAD";
const LACKS_LICENCE = ["ACCESS_NOT_OPEN", "GRANT_EXPIRED", "GRANT_REVOKED", "USE_COUNT_EXCEEDED"];

function adviceFor(code: string): string {
  if (code === OWNER) return "; no former owner serves you the file, so ask one, or a co-owner, for it";
  if (code === "ORDER_SEALED") return "; only `sanquan buy` continues a sealed order";
  return LACKS_LICENCE.includes(code) ? "; listings.search finds a licence" : "";
}

export class Fetcher {
  constructor(
    private readonly session: Session,
    private readonly destination: Destination,
    private readonly options: FetchOptions,
  ) {}

  async fetch(what: string): Promise<Fetched> {
    const { code, seller, asset, fingerprint, grant, use, ...access } = await this.find(what);
    check(code === "OK" || code === USE_NEEDED, code, `${what} cannot be downloaded${adviceFor(code)}`);
    check(code !== USE_NEEDED || grant, code, `${what} has not paid for a download; settle it first`);
    const order = access.order && !grant ? await new Orders(this.session).get(access.order) : undefined;
    // The seller may have recorded another fingerprint than the one that was ordered.
    const content = order?.content ?? fingerprint;
    const source = {
      seller: this.options.seller ?? seller,
      asset,
      content,
      order: order?.id,
      grant: grant || undefined,
      use,
      isOwner: access.basis === "OWNER",
    };
    if ((await this.destination.holds(content)) && order?.status !== "FUNDED") {
      this.destination.note = {};
    } else {
      if (code === USE_NEEDED && grant) source.use = await this.spendUse(source, grant);
      await new Download(this.session, source, this.destination).run();
    }
    return { file: this.destination.file, asset, content, use: source.use };
  }

  private async find(named: string): Promise<Access> {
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
    if (owned.code === "OK" && owned.basis === "OWNER") return owned;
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

  private async access(question: Query): Promise<Access> {
    const access = await this.session.get<Access>("/v1/access", question);
    const { grant, use } = this.destination.note;
    if (access.code === "OK" || !use || grant !== access.grant) return { ...access, use: undefined };
    return { ...(await this.session.get<Access>("/v1/access", { ...question, use })), use };
  }

  private async spendUse(source: Source, grant: string): Promise<string> {
    const { order = "", constraints = [] } = (await this.session.record<GrantRecord>(`grant/${grant}`)) ?? {};
    const purpose = this.options.purpose || (order && (await new Orders(this.session).get(order)).purpose);
    const reference = source.use ?? `fetch-${randomBytes(12).toString("hex")}`;
    const use = useOperation(grant, { constraints }, { purpose, reference });
    await checkPrice(this.session, await this.session.optionalMoney(use.record_use.paid), this.options.maxPrice);
    await new Download(this.session, source, this.destination).probe();
    // The reference reaches the disk first, so that a program that is killed here finds its use again.
    await this.destination.saveNote({ grant, use: reference });
    await this.session.client.send([use]).catch((error) => {
      if (!hasCode(error, "REFERENCE_USED")) throw error;
    });
    return reference;
  }
}
