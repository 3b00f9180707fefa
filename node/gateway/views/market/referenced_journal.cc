#include "node/gateway/views/market/referenced_journal.h"

#include <algorithm>

namespace sanquan::node {
namespace {

// BOUND: a reference is unique for each buyer only, and each order costs a look at one block's rows.
constexpr std::size_t kOrdersOfReferenceMax = 1'000;

}  // namespace

Result<std::vector<std::string>> ReferencedJournal::find_orders(
    const journal::Filter& filter) const {
    journal::Filter of_orders{.to = filter.to,
                              .kinds = {journal::Kind::kOrder},
                              .asset = filter.asset,
                              .sector = filter.sector,
                              .reference = filter.reference};
    std::vector<std::string> orders;
    const journal::Visitor collect = [&](const journal::Row& row) {
        orders.push_back(row.subject);
        return orders.size() <= kOrdersOfReferenceMax;
    };
    Status walked = visible_.walk(of_orders, collect);
    // An order may be older than the period, but a node that joined from a snapshot knows only the later ones.
    // One that prunes has an archive to refer to.
    if (!walked && walked.error().code == Code::kHistoryPruned && index_.pruned_to().value == 0) {
        of_orders.from = filter.from;
        walked = visible_.walk(of_orders, collect);
    }
    SANQUAN_TRY(walked);
    if (orders.size() > kOrdersOfReferenceMax) {
        return fail(Code::kTooLong,
                    "more than 1,000 orders have this reference; also name an asset or a sector");
    }
    return orders;
}

Result<std::vector<journal::Row>> ReferencedJournal::find_settlements(
    const journal::Filter& filter) const {
    SANQUAN_TRY_ASSIGN(const auto orders, find_orders(filter));
    std::vector<journal::Row> settlements;
    journal::Filter in_block = filter;
    in_block.reference.clear();
    for (const std::string& order : orders) {
        SANQUAN_TRY_ASSIGN(const auto paid, index_.find(order, "", 1, HistoryList::kPayments));
        if (paid.places.empty()) {
            continue;
        }
        in_block.from = std::max(filter.from, paid.places[0].height);
        in_block.to = std::min(filter.to, paid.places[0].height);
        SANQUAN_TRY(visible_.walk(in_block, [&](const journal::Row& row) {
            const bool is_found = row.settles_order() && row.subject == order;
            if (is_found && row.reference != filter.reference) {
                settlements.push_back(row);
            }
            return !is_found;
        }));
    }
    return settlements;
}

Status ReferencedJournal::walk(const journal::Filter& filter, const journal::Visitor& visit) const {
    if (filter.reference.empty() ||
        std::ranges::find(filter.kinds, journal::Kind::kSettlement) == filter.kinds.end()) {
        return visible_.walk(filter, visit);
    }
    SANQUAN_TRY_ASSIGN(auto settlements, find_settlements(filter));
    const auto precedes = [&](const journal::Row& one, const journal::Row& other) {
        return filter.descending ? one.place > other.place : one.place < other.place;
    };
    std::ranges::sort(settlements, precedes);
    auto next = settlements.begin();
    bool goes_on = true;
    SANQUAN_TRY(visible_.walk(filter, [&](const journal::Row& row) {
        for (; goes_on && next != settlements.end() && precedes(*next, row); ++next) {
            goes_on = visit(*next);
        }
        goes_on = goes_on && visit(row);
        return goes_on;
    }));
    for (; goes_on && next != settlements.end(); ++next) {
        goes_on = visit(*next);
    }
    return {};
}

}  // namespace sanquan::node
