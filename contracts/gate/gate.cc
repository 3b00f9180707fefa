#include "contracts/gate/gate.h"

#include <array>
#include <cstddef>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/reasons.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"

namespace sanquan::contracts {
namespace gate {
namespace {

// The columns of the table below.
enum Column : std::uint8_t {
    kNewSale,
    kGift,
    kUnpaidUse,
    kPaidData,
    kHeldData,
    kPublication,
    kOwnership,
    kPreparation,
    kToOwner,  // an owner has the data already
    kColumns,
};

Column column_of(const Giving& giving, const wire::AssetRecord& asset) {
    const auto unless_owner = [&](Column column) {
        return share_of(asset, giving.party) > 0 ? kToOwner : column;
    };
    switch (giving.way) {
        case Way::kFreeLicence:
        case Way::kFreeCall:
        case Way::kFreeDownload:
            return unless_owner(kGift);
        case Way::kFreeUse:
            return unless_owner(kUnpaidUse);
        case Way::kOperatingRight:
            return unless_owner(kPreparation);
        case Way::kPaidCall:
        case Way::kPaidDownload:
        case Way::kOwnersDownload:
            return kPaidData;
        case Way::kPaidUse:
            return kHeldData;
        case Way::kSample:
        case Way::kOpenChannel:
        case Way::kEdition:
            return kPublication;
        case Way::kSale:
            return kOwnership;
        case Way::kListing:
        case Way::kOrder:
        case Way::kDelivery:
        case Way::kSealing:
        case Way::kPricedLicence:
        case Way::kPricedUse:
        case Way::kPricedCall:
        case Way::kCount:
            break;
    }
    return kNewSale;
}

// It has no default, so that a row with a missing cell does not compile.
struct Cell {
    explicit constexpr Cell(bool does_refuse) : refuses(does_refuse) {}
    bool refuses;
};
constexpr Cell kStop(true);
constexpr Cell kGo(false);

struct ReasonRow {
    Verdict (*check)(const Question&);
    std::array<Cell, kColumns> cells;
};

// One row for each Reason, in its order.
// clang-format off
constexpr std::array<ReasonRow, static_cast<std::size_t>(Reason::kCount)> kReasons = {{
    //                            new           unpaid paid   held   publi- owner- prepa- to an
    //                            sale   gift   use    data   data   cation ship   ration owner
    {check_seller_frozen,        {kStop, kStop, kGo,   kStop, kGo,   kStop, kStop, kStop, kGo}},
    {check_listing_barred,       {kStop, kStop, kGo,   kStop, kGo,   kGo,   kGo,   kGo,   kGo}},
    {check_asset_stopped,        {kStop, kStop, kStop, kStop, kStop, kStop, kStop, kStop, kStop}},
    {check_verdicts,             {kStop, kStop, kStop, kStop, kGo,   kStop, kStop, kGo,   kGo}},
    {check_source_stopped,       {kStop, kStop, kStop, kStop, kGo,   kStop, kStop, kStop, kGo}},
    {check_source_ended,         {kStop, kStop, kStop, kGo,   kGo,   kStop, kStop, kStop, kGo}},
    {check_cleared,              {kStop, kGo,   kGo,   kGo,   kGo,   kStop, kStop, kGo,   kGo}},
    {check_franchise,            {kStop, kGo,   kGo,   kGo,   kGo,   kGo,   kGo,   kGo,   kGo}},
    {check_sellers_right,        {kStop, kStop, kGo,   kGo,   kGo,   kGo,   kGo,   kStop, kGo}},
    {check_minimum_price,          {kStop, kGo,   kGo,   kGo,   kGo,   kGo,   kGo,   kGo,   kGo}},
    {check_asset_statements,     {kStop, kStop, kStop, kStop, kGo,   kStop, kStop, kGo,   kGo}},
    {check_seller_statements,    {kStop, kStop, kGo,   kGo,   kGo,   kGo,   kStop, kGo,   kGo}},
    {check_title,                {kStop, kStop, kGo,   kGo,   kGo,   kStop, kStop, kStop, kStop}},
    {check_consent,              {kStop, kStop, kStop, kStop, kGo,   kStop, kStop, kStop, kGo}},
    {check_inherited_statements, {kStop, kStop, kStop, kStop, kGo,   kStop, kStop, kGo,   kGo}},
}};
// clang-format on

}  // namespace
}  // namespace gate

Verdict may_give(const ReadView& view, const Context& context, const Giving& giving) {
    const auto asset = peek<tables::Asset>(view, giving.asset);
    if (!asset) {
        return require_asset(view, giving.asset);
    }
    const gate::Question question = gate::make_question(view, context, giving, *asset);
    const gate::Column column = gate::column_of(giving, *asset);
    for (const gate::ReasonRow& reason : gate::kReasons) {
        if (reason.cells[column].refuses) {
            SANQUAN_TRY_PASS(reason.check(question));
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
