#include "client/trade/buy/holding.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "client/support/progress.h"
#include "client/trade/buy/order.h"

namespace sanquan::trade {
namespace {

// BOUND: a node could hand out cursors, or refunded orders, for ever.
constexpr std::size_t kListPagesMax = 10'000;
constexpr std::size_t kRenewalAttemptsMax = 1'000;

Result<Holding> read_holding(const boost::json::object& shown, TimeMs time) {
    Holding holding;
    holding.asset = member_text(shown, "asset");
    holding.time = time;
    holding.until = {member_number(shown, "until_ms")};
    holding.renews = member_text(shown, "renews");
    holding.listing = member_text(shown, "listing");
    holding.shown = shown;
    for (const auto& one : member_objects(shown, "licences")) {
        HeldLicence& licence = holding.licences.emplace_back();
        licence.grant = member_text(one, "grant");
        licence.order = member_text(one, "order");
        licence.listing = member_text(one, "listing");
        SANQUAN_TRY(read_record(member_object(one, "plan"), licence.plan));
        licence.from = {member_number(one, "from_ms")};
        licence.until = {member_number(one, "until_ms")};
        if (one.contains("uses_left")) {
            licence.uses_left = member_number(one, "uses_left");
        }
    }
    return holding;
}

}  // namespace

const HeldLicence* Holding::licence_of(const std::string& order) const {
    const auto found = std::ranges::find(licences, order, &HeldLicence::order);
    return order.empty() || found == licences.end() ? nullptr : &*found;
}

TimeMs time_of_answer(Buyer& buyer, const boost::json::object& answer) {
    return std::max(buyer.ledger.time(), TimeMs{member_number(answer, "stamp.time_ms")});
}

Result<std::vector<boost::json::object>> load_all_pages(Buyer& buyer, const std::string& target,
                                                        std::string_view list) {
    Progress progress(buyer.session, buyer.session.say("reading the ledger", "正在读取账本"));
    std::vector<boost::json::object> found;
    std::string cursor;
    for (std::size_t pages = 0; pages < kListPagesMax; ++pages) {
        std::string page_target = target;
        page_target.append(cursor.empty() ? "" : "&cursor=").append(client::percent_encode(cursor));
        SANQUAN_TRY_ASSIGN(const auto page, buyer.ledger.get(page_target));
        for (auto& one : member_objects(page, list)) {
            found.push_back(std::move(one));
        }
        cursor = member_text(page, "next_cursor");
        if (cursor.empty()) {
            return found;
        }
        progress.update(std::to_string(found.size()));
    }
    return fail(Code::kBadAnswer, "the node's list does not end: " + target);
}

Result<Holding> load_holding(Buyer& buyer, const std::string& asset) {
    const auto answer = buyer.ledger.get("/v1/holdings?asset=" + client::percent_encode(asset));
    if (!answer) {
        return answer.error().code == Code::kNotFound ? Result<Holding>(Holding())
                                                      : tl::unexpected(answer.error());
    }
    const auto found = member_objects(*answer, "holdings");
    return read_holding(found.empty() ? boost::json::object() : found.front(),
                        time_of_answer(buyer, *answer));
}

Result<std::vector<Holding>> load_holdings(Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(const auto found,
                       load_all_pages(buyer, "/v1/holdings?limit=200", "holdings"));
    std::vector<Holding> holdings;
    for (const auto& shown : found) {
        SANQUAN_TRY_ASSIGN(holdings.emplace_back(), read_holding(shown, buyer.ledger.time()));
    }
    return holdings;
}

Result<RenewalOrder> find_renewal(Buyer& buyer, const std::string& order) {
    for (std::size_t attempt = 1; attempt <= kRenewalAttemptsMax; ++attempt) {
        RenewalOrder renewal;
        renewal.reference.append(kRenewalPrefix).append(order);
        if (attempt > 1) {
            renewal.reference.append("-").append(std::to_string(attempt));
        }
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
