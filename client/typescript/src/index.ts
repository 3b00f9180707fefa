// Everything here runs in Node.js and in browsers. Profiles, files and TLS pinning are in "@sanquan/client/node".
export { aliasFor, type Applicant, type Application, readApplication, signApplication } from "./application.js";
export { fromHex, toHex } from "./bytes.js";
export { Client, type ClientOptions, type EventOptions, type Identity } from "./client.js";
export { decode, decodeRecord, encode } from "./codec.js";
export { type BrowserKey, createBrowserKey, hidesBrowserKeys, openBrowserKey } from "./crypto/browser_key.js";
export {
  type Chain,
  contentHash,
  digest,
  domainDigest,
  domainMessage,
  type HashName,
  type Suite,
} from "./crypto/digest.js";
export { createKeyFile, openKeyFile } from "./crypto/key_file.js";
export { isAdmissible, type KeyAlgorithm, keyId, type PublicKey, verifySignature } from "./crypto/signature.js";
export {
  authorization,
  downloadAuthorization,
  generateKey,
  importKey,
  keyAlgorithm,
  keyRegistration,
  type Signer,
  walletKey,
} from "./crypto/signer.js";
export { codeName, SanquanError, WrongContent } from "./error.js";
export type * as api from "./generated/answers.js";
export type * as decoded from "./generated/decoded.js";
export type * as wire from "./generated/wire.js";
export type * from "./http/answers.js";
export type { Fetch, Query } from "./http/nodes.js";
export type { SubmitOptions } from "./http/submit.js";
export { isEditionVoucher, type VerifiedEdition, verifyEdition } from "./proof/edition.js";
export { claimedGenesis, verifyFile } from "./proof/file.js";
export { isTradeVoucher, type Trade, type TradeParty, type VerifiedTrade, verifyTrade } from "./proof/trade.js";
export { type VerifiedTrust, verifyTrust } from "./proof/trust.js";
export { shownKeys, type Trusted, type VerifiedVoucher, verifyVoucher } from "./proof/voucher.js";
export type { RawSale, Sale, Step } from "./trade/assets.js";
export { type Book, type BookTable, type Invoice, joinPages } from "./trade/books.js";
export type { CallOffer } from "./trade/call_offer.js";
export { type Approval, assetAsSeen, type Case } from "./trade/cases.js";
export { type EditionFile, editionOperation, type EditionOptions, type EditionQuery } from "./trade/editions.js";
export type { OrderAccount } from "./trade/account.js";
export type { Complaint, Deposit } from "./trade/escrow.js";
export type { Customer, HeldLicence, Holding } from "./trade/holdings.js";
export type { Column, Inspection, Inspections } from "./trade/inspections.js";
export type { Listing, ListingOptions, PlanChange, Share } from "./trade/listings.js";
export type { Meter } from "./trade/meters.js";
export { Money, type Price } from "./trade/money.js";
export type { Offer, OfferOptions } from "./trade/offers.js";
export type { Order, OrderOptions, OrderStatus, RefundOptions } from "./trade/orders.js";
export type { OwnershipOffer } from "./trade/ownership.js";
export { type Plan, planOperation, type PlanOptions, planTerms } from "./trade/plans.js";
export {
  orderOperation,
  orderPrice,
  renewalReference,
  settlingOperations,
  useOperation,
} from "./trade/purchase_operations.js";
export type { Quote } from "./trade/quotes.js";
export type { Renewal } from "./trade/renewals.js";
export type { Grant, GrantOptions } from "./trade/rights.js";
export { grantOperation, nextSaleStep, offerOperation, stageOperation } from "./trade/sale_operations.js";
export {
  type PartFile,
  type SellerLink,
  type SellerRequest,
  SellerRequests,
  type SellerWay,
  type Source,
} from "./trade/seller_requests.js";
export { type Edition, type Frequency, readEdition, readSeries, type Series } from "./trade/series.js";
export {
  askedFee,
  feeOf,
  readTariffs,
  type Tariff,
  TARIFF_QUERY,
  tariffOperation,
  type Tariffs,
  withFee,
} from "./trade/tariffs.js";
export type { Duration } from "./trade/values.js";
export { type RawVat, readVat, type Vat, vatOperation, withVat } from "./trade/vat.js";
export { type BuildOptions, type Operation, Transaction } from "./transaction.js";
export * as references from "./payment_references.js";
