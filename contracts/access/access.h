// Decides whether a seller's server may send an asset's file or answer an API call. The route
// /v1/access returns this decision.
//
// The delivery and one use are executed as a dry run on a scratch state, so every contract,
// requirement and postcondition can refuse them. The checks of gate/gate.h follow, and then those
// that concern only files. No block depends on the result. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "contracts/core/block_context.h"
#include "ledger/base/error.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/provision.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// Pass this as an edition's number to ask for the newest published edition, or its correction.
inline constexpr std::uint32_t kNewestEdition = UINT32_MAX;

struct AccessQuestion {
    std::string asker;  // the seller, its host or the holder; anybody for the open channel
    bool only_delivers =
        false;  // the asker is a server, which learns nothing about its organisation's purchases
    std::string asset;  // may be empty beside an order or a grant
    std::string order;  // at most one of these two; neither for the open channel
    std::string grant;
    std::string use;              // the reference of the use that pays for this download
    std::optional<Bytes> key;     // the id of the key that signed the request
    bool is_sample = false;       // asks about the asset's sample instead of its file
    bool is_for_calls = false;    // asks about an order of calls instead of a file
    std::string meter = {};       // asks about its calls, instead of an order or a grant
    bool is_sealed = false;       // asks about an order's sealed copy instead of its file
    std::uint32_t edition = 0;    // asks about this edition instead of what was delivered
    std::string hosted_for = {};  // the asker would send the bytes as this seller's host

    [[nodiscard]] bool names_licence() const {
        return !order.empty() || !grant.empty() || !meter.empty();
    }
};

enum class AccessBasis : std::uint8_t { kOrder, kGrant, kOpen, kSample, kMeter, kOwner, kReview };

struct AccessTerms {
    AccessBasis basis = AccessBasis::kOpen;
    std::string asset;
    std::string seller;
    std::string holder;
    std::string order;
    std::string grant;
    Bytes fingerprint;
    std::uint32_t edition = 0;  // that has this fingerprint; 0 if none is on record
    bool must_deliver = false;  // the order is funded, and its delivery is not recorded yet
    bool is_metered = false;    // each download spends a use
    bool is_paid_by_use = false;
    std::optional<std::uint64_t> uses_left;
    std::uint64_t until_ms = 0;     // 0: no end
    Shared<wire::CallOffer> calls;  // null when the licence is for a file
    Shared<wire::MeterRecord> meter;
    Shared<wire::SealedOrderRecord> seal;  // null unless it rests on a sealed order
};

// SECURITY: it holds a code but no facts, because a refusal's facts are meant for the operation's sender alone.
struct Access {
    Code code = Code::kOk;
    std::optional<AccessTerms> terms;       // only for their parties
    std::optional<wire::KeyRecord> signer;  // if the question names a live key that may download
};

// A missing use is reported last, so kAccessUseNeeded and kUseCountExceeded mean that nothing else stands in the way.
Access decide_access(const ReadView& view, const BlockContext& block,
                     const AccessQuestion& question);

// What keeps everybody from downloading this edition, or kOk. After kEditionStopped and kContentWithdrawn, a server may
// delete its copy.
Code decide_edition(const ReadView& view, const BlockContext& block,
                    const wire::EditionRecord& edition);

// What would keep every buyer of this listing from downloading the file, or kOk. An order's own question may find more.
Code decide_listed_file(const ReadView& view, const BlockContext& block,
                        const wire::CreateListing& listing);

// What keeps the newest file from everybody to whom it is provided, or kOk. kNotDeliverable: no service or host delivers it.
Code decide_provided_file(const ReadView& view, const BlockContext& block, const std::string& code);

// How the asset's file can be had without a price, if it can be had now.
std::optional<ProvisionWay> obtainable_way(const ReadView& view, const BlockContext& block,
                                           const std::string& code);

}  // namespace sanquan::contracts
