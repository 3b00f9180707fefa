// Decides whether a seller may give an asset's data to a party now. This check is called the gate.
// Pure.
//
// Every path to the data calls may_give(). A Way names the path, and a Reason names a ground for
// refusal. The table in gate.cc says which reasons apply to which way:
//
//   A new sale must pass every reason. Each call or use that costs money is a new sale, unless its licence was paid for.
//   A gift needs a seller with a right, and data that is not stopped. It needs no clearance for trade.
//   What was paid for in advance outlasts the seller's right, the grants of the sources and later franchises.
//   No payment outweighs a stop, a verdict or a withdrawal of consent: no more data is handed over.
//
// A product is also checked against its sources, their sources, and so on. The gate exists from
// rules version 4 on. A new way or reason does not compile until it is entered in the tables of
// gate.cc and tests/unit/contracts/gate_test.cc.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/common.pb.h"

namespace sanquan::contracts {

// A new way or reason does not compile until gate.cc and tests/unit/contracts/gate_test.cc have its cells.
enum class Way : std::uint8_t {
    kListing,
    kOrder,
    kDelivery,
    kSealing,         // the buyer confirms its sealed copy, after which nothing refuses the key
    kPricedLicence,   // granted without an order, for a fee per use or for shares
    kPricedUse,       // under a licence that was not paid for in advance
    kPricedCall,      // the same
    kFreeLicence,     // granted without an order
    kFreeCall,        // under a licence that was not paid for in advance
    kFreeDownload,    // the same
    kFreeUse,         // the same
    kPaidCall,        // of a package, or after an entry fee
    kPaidDownload,    // under a licence that was paid for, or a use for its agreed fee
    kPaidUse,         // of data that the buyer has already
    kOwnersDownload,  // by the buyer of the asset
    kSample,
    kOpenChannel,
    kEdition,         // the owners or their publisher add one to a series
    kSale,            // of the asset or of shares in it
    kOperatingRight,  // lets an operator prepare the data
    kCount,
};

// In the order in which the gate asks.
enum class Reason : std::uint8_t {
    kSellerFrozen,
    kListingBarred,  // frozen or revoked
    kAssetStopped,   // frozen, suspended, objected to, cancelled or without a certificate
    kVerdict,  // core data, a negative review or a stopped edition, also of a source or of the same content
    kSourceStopped,  // frozen, suspended, objected to or cancelled by an office
    kSourceEnded,    // the source, its grant or the franchise of that grant
    kNotCleared,     // a grading, stage, review or officer is missing
    kFranchise,      // somebody else has the sector to itself
    kSellersRight,
    kMinimumPrice,        // of the owners or of a source's owners
    kAssetStatement,      // such as an unanswered incident
    kSellerStatement,     // such as an overdue finding
    kNoTitle,             // the content belongs to another asset's owners, or they may still appeal
    kConsent,             // withdrawn from the content or from a source
    kInheritedStatement,  // against a source, a twin or the original
    kCount,
};

struct Giving {
    Way way;
    const std::string& asset;
    const std::string& seller;           // empty when all owners sell the asset
    std::string_view party = {};         // empty for anybody
    std::string_view grant = {};         // the seller's right; empty when the owners give
    std::string_view listing = {};       // if this giving is sold through one
    ByteView content = {};               // empty for the asset's present content
    const wire::Money* price = nullptr;  // of the order, or of a use under a direct licence
    std::vector<std::string> purposes = {};
    bool is_exclusive = false;
    std::size_t source_grants_max = kSourceGrantsMax;  // bounds the reads of a light operation
};

// Refuses with the code of the first reason that binds the way.
Verdict may_give(const ReadView& view, const Context& context, const Giving& giving);

}  // namespace sanquan::contracts
