// Reads a whole list from the buyer's ledger.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/support/progress.h"
#include "client/trade/buy/buyer.h"

namespace sanquan::trade {

// BOUND: a node could hand out cursors for ever.
constexpr std::size_t kListPagesMax = 10'000;

// The items in the member `list` of all pages. `target` ends with its last parameter.
template <typename Page, typename List, typename Item = typename List::iterator::value_type>
Result<std::vector<Item>> load_all_pages(Buyer& buyer, const std::string& target,
                                         List (Page::*list)() const) {
    Progress progress(buyer.session, buyer.session.say("reading the ledger", "正在读取账本"));
    std::vector<Item> found;
    std::string cursor;
    for (std::size_t pages = 0; pages < kListPagesMax; ++pages) {
        SANQUAN_TRY_ASSIGN(const Page page, Page::read(buyer.ledger.get(target + cursor)));
        for (const Item& item : (page.*list)()) {
            found.push_back(item);
        }
        if (page.next_cursor().empty()) {
            return found;
        }
        cursor = "&cursor=" + client::percent_encode(page.next_cursor());
        progress.update(std::to_string(found.size()));
    }
    return fail(Code::kBadAnswer, "the node's list does not end: " + target);
}

}  // namespace sanquan::trade
