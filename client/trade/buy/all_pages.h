// Reads a whole list from the buyer's ledger.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "client/api/request.h"
#include "client/lib/ledger_client.h"
#include "client/support/progress.h"
#include "client/trade/buy/buyer.h"

namespace sanquan::trade {

// BOUND: a node could hand out cursors for ever.
constexpr std::size_t kListPagesMax = 10'000;

// The items in the member `list` of all pages.
template <typename Page, typename List, typename Item = typename List::iterator::value_type>
Result<std::vector<Item>> load_all_pages(Buyer& buyer, api::Request request,
                                         List (Page::*list)() const) {
    Progress progress(buyer.session, buyer.session.say("reading the ledger", "正在读取账本"));
    const std::string target = request.target();
    std::vector<Item> found;
    for (std::size_t pages = 0; pages < kListPagesMax; ++pages) {
        SANQUAN_TRY_ASSIGN(const Page page, Page::read(request.get_json(buyer.ledger)));
        for (const Item& item : (page.*list)()) {
            found.push_back(item);
        }
        if (page.next_cursor().empty()) {
            return found;
        }
        request.set("cursor", page.next_cursor());
        progress.update(std::to_string(found.size()));
    }
    return fail(Code::kBadAnswer, "the node's list does not end: " + target);
}

}  // namespace sanquan::trade
