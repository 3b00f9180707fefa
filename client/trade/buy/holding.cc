#include "client/trade/buy/holding.h"

#include <algorithm>
#include <cstddef>

#include "client/api/requests.h"
#include "client/trade/buy/all_pages.h"
#include "client/trade/buy/order.h"
#include "ledger/model/references.h"

namespace sanquan::trade {
namespace {

// BOUND: a node could hand out refunded orders for ever.
constexpr std::size_t kRenewalAttemptsMax = 1'000;

}  // namespace

api::HeldLicence Holding::licence_of(const std::string& order) const {
    const auto all = licences();
    const auto found = std::ranges::find(all, order, &api::HeldLicence::order);
    return order.empty() || found == all.end() ? api::HeldLicence() : *found;
}

TimeMs time_of_answer(Buyer& buyer, const api::Stamp& stamp) {
    return std::max(buyer.ledger.time(), TimeMs{stamp.time_ms()});
}

Result<Holding> load_holding(Buyer& buyer, const std::string& asset) {
    if (buyer.is_visitor()) {
        return Holding();
    }
    api::ListHoldings request;
    request.require("asset", asset);
    const auto answer = request.get(buyer.ledger);
    if (!answer) {
        return answer.error().code == Code::kNotFound ? Result<Holding>(Holding())
                                                      : tl::unexpected(answer.error());
    }
    return Holding{answer->holdings().front(), time_of_answer(buyer, answer->stamp())};
}

Result<std::vector<Holding>> load_holdings(Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(const auto found, load_all_pages(buyer, api::ListHoldings().limit(200),
                                                        &api::HoldingPage::holdings));
    std::vector<Holding> holdings;
    holdings.reserve(found.size());
    for (const auto& shown : found) {
        holdings.push_back({shown, buyer.ledger.time()});
    }
    return holdings;
}

Result<RenewalOrder> find_renewal(Buyer& buyer, const std::string& order) {
    for (std::size_t attempt = 1; attempt <= kRenewalAttemptsMax; ++attempt) {
        RenewalOrder renewal;
        renewal.reference = references::renewal(order, attempt);
        SANQUAN_TRY_ASSIGN(renewal.order, find_order(buyer, renewal.reference));
        if (renewal.order.empty()) {
            return renewal;
        }
        SANQUAN_TRY_ASSIGN(const Order placed, load_order(buyer, renewal.order));
        if (placed.status() != wire::REFUNDED) {
            return renewal;
        }
    }
    return fail(Code::kBadAnswer, "the refunded renewals of " + order + " do not end");
}

}  // namespace sanquan::trade
