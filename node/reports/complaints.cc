// The report `complaints`. An order counts once, however often its buyer complained.
#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/market/disputes/disputes.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/figures.h"
#include "node/reports/reports.h"

namespace sanquan::reports {

Result<Tables> complaints_by_seller(const Source& source, const Options& options) {
    std::map<std::string, std::set<std::string>> orders_of;
    SANQUAN_TRY(source.each_row({.kinds = {journal::Kind::kComplaint}, .sector = options.sector},
                                [&](const journal::Row& row) {
                                    if (row.operation == "complain") {
                                        orders_of[row.seller].insert(row.subject);
                                    }
                                }));
    Table sellers{"sellers",
                  "被投诉的订单",
                  {{"party", "卖方", kParty},
                   {"complaints", "订单数", kNumber},
                   {"open", "尚未办结", kNumber},
                   {"refunded", "全额退款", kNumber},
                   {"otherwise", "以其他方式办结", kNumber}}};
    for (const auto& [seller, orders] : orders_of) {
        std::uint64_t open = 0;
        std::uint64_t refunded = 0;
        for (const std::string& id : orders) {
            const auto order = contracts::load<wire::OrderRecord>(source.state, keys::order(id));
            if (order && order->status() == wire::REFUNDED) {
                ++refunded;
            } else if (order && contracts::is_disputed(source.state, *order)) {
                ++open;
            }
        }
        sellers.rows.push_back(
            {seller, orders.size(), open, refunded, orders.size() - open - refunded});
    }
    std::ranges::stable_sort(sellers.rows, std::greater<>(), [&](const std::vector<Cell>& row) {
        return orders_of[row.front().text].size();
    });
    return source.reader.sees_everything ? Tables{sellers} : Tables{sellers, scope_note()};
}

}  // namespace sanquan::reports
