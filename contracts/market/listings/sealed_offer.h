// When an order may be sealed. A proof of wrong bytes publishes one chunk, so the data must be harmless and all its owners must
// agree. This is asked once, when the order is placed. Pure.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether a part of the data may be published with its owners' consent.
bool is_general_without_persons(const ReadView& view, const Context& context,
                                const std::string& code, const wire::AssetRecord& asset);

// kSealedNotOffered, kSealedNotAllowed, kSealedConsentMissing, and kContentNotRegistered unless `content` is the asset's or one
// of its recorded batches.
Verdict check_sealed_offer(const ReadView& view, const Context& context,
                           const wire::ListingRecord& listing, const Bytes& content);

// The part of that answer that concerns the data, for a sale without a listing.
Verdict check_sealable(const ReadView& view, const Context& context, const std::string& asset,
                       const Bytes& content);

// The code of that answer for the asset's present content.
Code decide_sealed_offer(const ReadView& view, const BlockContext& block,
                         const wire::ListingRecord& listing);

// Whether the seller requires every order to be sealed.
bool is_sealed_only(const ReadView& view, const std::string& listing);

// Refuses that requirement on a listing whose orders could never be sealed: kNotInSuite, kSealedNotAllowed.
Verdict check_sealed_only(const wire::CreateListing& listing, const Context& context);

// Moves the requirement out of the listing's terms, which older programs decode strictly, into a record of its own.
void store_sealed_only(Overlay& overlay, wire::ListingRecord& listing);

}  // namespace sanquan::contracts
