// `client.ownership`: the sale of a whole asset with its file. The owner offers it as a draft, and the buyer's signature orders it.
import { randomBytes } from "@noble/hashes/utils";
import { toHex } from "../bytes.js";
import { encode } from "../codec.js";
import { contentHash, hexDigest } from "../crypto/digest.js";
import { check } from "../error.js";
import type * as api from "../generated/answers.js";
import type { Price } from "./money.js";
import { checkPrice, type Order, Orders } from "./orders.js";
import { type Session, subjectOf } from "./session.js";
import * as references from "../payment_references.js";
import { type Duration, endMs, segment } from "./values.js";

export interface OwnershipOffer {
  buyer: string;
  price: Price;
  /** It hears a complaint. */
  exchange: string;
  sealed?: boolean;
  /** A week by default. */
  until?: Date | Duration;
}

export class Ownership {
  constructor(private readonly session: Session) {}

  /** Offers your asset to one buyer, and returns the draft's id. Co-owners sign that draft too. */
  async offer(asset: string, { buyer, price, exchange, sealed, until = "7d" }: OwnershipOffer): Promise<string> {
    const [seller, path] = [this.session.organisation, `/v1/assets/${segment(asset)}`];
    const { owners } = (await this.session.get<api.Asset>(path)).asset;
    const { content, grants } = await this.session.get<api.SaleTerms>(`${path}/sale`);
    const reference = references.ownershipSale(toHex(randomBytes(12)));
    const sale = { asset, seller, buyer, content, grants, exchange, sealed, client_reference: reference };
    const parties = new Set([buyer, ...owners.map(({ organisation }) => organisation)]);
    const submit_draft = {
      reference,
      signers: [...parties].filter((party) => party !== seller).sort(),
      operations: [{ order_ownership: { ...sale, price: (await this.session.money(price)).toJSON() } }],
      expires_ms: endMs(until, await this.session.client.ledgerTime()),
    };
    return subjectOf(await this.session.send({ submit_draft }));
  }

  /**
   * Signs an offer of `asset`, which moves its price into escrow. `client.buy` continues the order. A repeat pays nothing.
   * Earlier licences outlast the sale, and /v1/assets/CODE/sale lists them. Only `sealed` agrees to a sealed delivery.
   */
  async order(offer: string, wish: { asset: string; maxPrice: Price; sealed?: boolean }): Promise<Order> {
    const buyer = this.session.organisation;
    const { draft, signed = [] } = (await this.session.get<api.DraftAnswer>(`/v1/drafts/${segment(offer)}`)).draft;
    // SECURITY: the seller wrote the draft, and our signature covers every operation in it.
    const sale = draft.operations.length === 1 ? draft.operations[0].order_ownership : undefined;
    check(
      sale && sale.asset === wish.asset && sale.buyer === buyer,
      "DRAFT_CONTENT",
      `${offer} is not just a sale of ${wish.asset} to you with its delivery`,
    );
    check(
      wish.sealed || !sale.sealed,
      "SEALING_REQUIRED",
      "the delivery is sealed; pass `sealed`, and then use `sanquan buy`",
    );
    check(wish.maxPrice, "MISSING_FIELD", "pass the most that you would pay as `maxPrice`");
    await checkPrice(this.session, await this.session.optionalMoney(sale.price), wish.maxPrice);
    if (!signed.includes(buyer)) {
      const owners = draft.signers.filter((party) => party !== buyer && !signed.includes(party));
      check(owners.length === 0, "BAD_REQUEST", `${owners.join(", ")} must sign ${offer} first`);
      const content = hexDigest(contentHash(this.session.client.chain), encode("SubmitDraft", draft));
      const outcome = await this.session.send({ sign_draft: { draft: offer, content } });
      await this.session.getAfter(outcome, "/v1/market/orders", { asset: sale.asset });
    }
    // An open sale reserves its asset, so ours is the newest.
    const orders = new Orders(this.session);
    const [newest] = (await orders.list({ asset: sale.asset }))
      .filter((one) => one.buyer === buyer && !one.listing)
      .sort((a, b) => b.placed.getTime() - a.placed.getTime());
    check(newest, "ORDER_UNKNOWN", `you have signed ${offer}, but it has made no order yet`);
    return orders.get(newest);
  }
}
