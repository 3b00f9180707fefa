// Tenders and their results, which are public, with the bids that the caller may read.
#include <algorithm>
#include <array>
#include <boost/json/object.hpp>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/tenders/tender.h"
#include "ledger/base/amount.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/listing.h"
#include "node/reports/tenders.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kBidsShownMax = 5'000;  // BOUND: /v1/records pages through more
// In the order of reports::TenderStage.
constexpr auto kTenderStageWords = std::to_array<const char*>(
    {"notice", "bidding", "revealing", "deciding", "void", "awarded", "cancelled"});

using NamedBid = std::pair<std::string, wire::BidRecord>;

json::object bid_json(const NamedBid& bid) {
    json::object shown = to_json(bid.second);
    shown["bidder"] = bid.first;
    return shown;
}

json::object tender_json(const ReadView& view, const contracts::BlockContext& block,
                         const std::string& id, const MaybeViewer& viewer) {
    const auto tender = contracts::load_existing<wire::TenderRecord>(view, keys::tender(id));
    const contracts::Context now = contracts::question_context(block);
    const auto stage = static_cast<std::size_t>(reports::tender_stage(view, now, tender));
    json::object shown{{"id", id},
                       {"terms", to_json(tender.terms())},
                       {"organiser", tender.organiser()},
                       {"opened_ms", std::to_string(tender.opened_ms())},
                       {"stage", kTenderStageWords.at(stage)},
                       {"bid_count", tender.bids()}};
    if (tender.status() != wire::TENDER_OPEN) {
        shown["reason"] = tender.reason();
    } else if (const auto ends_ms = reports::award_ends_ms(view, now, tender); ends_ms != 0) {
        shown["award_ends_ms"] = std::to_string(ends_ms);
    }
    if (tender.status() == wire::TENDER_AWARDED) {
        shown["winner"] = tender.winner();
        shown["franchise"] = to_json(contracts::load_existing<wire::FranchiseRecord>(
            view, keys::franchise(tender.franchise())));
    }
    if (viewer) {
        const std::string& caller = viewer->organisation;
        const contracts::Context as_caller{now.chain, now.height, now.time,    now.transaction,
                                           0,         caller,     now.signers, now.rules};
        shown["may_decide"] = tender.status() == wire::TENDER_OPEN &&
                              require_organiser(view, as_caller, id, tender).passed();
        if (const auto own = contracts::load<wire::BidRecord>(view, keys::bid(id, caller))) {
            shown["own_bid"] = bid_json({caller, *own});
        }
    }
    return shown;
}

// The lowest price of each currency comes first, and the sealed bids last.
Result<json::array> compared_bids(ReadableRecords& records) {
    std::vector<NamedBid> bids;
    while (bids.size() < kBidsShownMax) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            break;
        }
        SANQUAN_TRY_ASSIGN(auto bid,
                           decode<wire::BidRecord>(record->value, limits::kStateValueBytesMax));
        bids.emplace_back(record->rest, std::move(bid));
    }
    const auto place = [](const NamedBid& bid) {
        const wire::Money& price = bid.second.price();
        return std::tuple(!bid.second.revealed(), price.currency(),
                          Amount::decode(price.amount()).value_or(Amount()), bid.first);
    };
    std::ranges::sort(bids, {}, place);
    json::array shown;
    for (const NamedBid& bid : bids) {
        shown.emplace_back(bid_json(bid));
    }
    return shown;
}

Result<Answer> show_tender(const LedgerService& ledger, const Call& call, const std::string& id,
                           const MaybeViewer& viewer) {
    if (call.parameter("cursor")) {
        return tl::unexpected(bad_cursor());
    }
    if (!given_id('T')(id) || !contracts::exists(*ledger.state().view, keys::tender(id))) {
        return fail(Code::kNotFound, keys::tender(id));
    }
    ReadableRecords bids(ledger, call, "bid/" + id + '/',
                         [&](const StateSnapshot& now, const std::string& bidder, const Bytes&) {
                             return may_read(now, keys::bid(id, bidder), viewer).has_value();
                         });
    const StateSnapshot state = bids.state();
    json::object shown =
        tender_json(*state.view, present_block(state, ledger.chain(), call), id, viewer);
    SANQUAN_TRY_ASSIGN(shown["bids"], compared_bids(bids));
    Page page{stamp_of(state), {}, {}};
    page.items.emplace_back(std::move(shown));
    return page_answer("tenders", std::move(page));
}

Result<Answer> list_tenders(const LedgerService& ledger, const Call& call,
                            const MaybeViewer& viewer) {
    if (const auto only = call.parameter("id")) {
        return show_tender(ledger, call, *only, viewer);
    }
    const auto show = [&](const StateSnapshot& state, const std::string& id,
                          const Bytes&) -> Result<std::optional<json::value>> {
        return std::optional<json::value>(
            tender_json(*state.view, present_block(state, ledger.chain(), call), id, viewer));
    };
    SANQUAN_TRY_ASSIGN(auto page,
                       read_page(ledger, call, "tender/", given_id('T'), is_public_record, show));
    return page_answer("tenders", std::move(page));
}

}  // namespace

void add_tender_routes(Router& router, const RouteContextPtr& context) {
    const auto list = [context](const Call& call, const MaybeViewer& viewer) {
        return list_tenders(context->ledger, call, viewer);
    };
    router.add(api::kListTenders, public_list(router, context, list));
}

}  // namespace sanquan::node
