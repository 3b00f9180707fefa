// Reads a list page by page. A node bounds its work per request, so a page may be empty although more records match.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <functional>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/support/session.h"

namespace sanquan::inline support {

struct PageWalk {
    std::string target;  // without a limit or a cursor
    std::size_t wanted = 0;
    std::string cursor = {};        // where to start; afterwards, where more records follow
    std::string indexed_from = {};  // afterwards: the node lacks the blocks below this height
    std::size_t found = 0;
};

// GET `target`, waiting for a while when the node's rate limit is reached.
Result<boost::json::object> get_page(client::LedgerClient& ledger, const std::string& target);
// The same, but it also waits, and shows the progress, while the node builds an index.
Result<boost::json::object> get_indexed_page(const Session& session, client::LedgerClient& ledger,
                                             const std::string& target);

// Sends a request through get_page, as in api::get_order(patient(ledger), id).
inline auto patient(client::LedgerClient& ledger) {
    return [&ledger](const std::string& target) { return get_page(ledger, target); };
}

// Tells the user how to read on from `cursor`.
std::string more_pages_line(const Session& session, const std::string& cursor);

// Hands over pages until there are `wanted` records or the list ends. `take` returns how many records its page had.
Status walk_whole_pages(const Session& session, client::LedgerClient& ledger, PageWalk& walk,
                        const std::function<Result<std::size_t>(const boost::json::object&)>& take);

// Hands over the records of `list`, such as &api::MeterPage::meters.
template <typename Page, typename Records, typename Take>
Status walk_pages(const Session& session, client::LedgerClient& ledger, PageWalk& walk,
                  Records (Page::*list)() const, const Take& take) {
    return walk_whole_pages(session, ledger, walk,
                            [&](const boost::json::object& answer) -> Result<std::size_t> {
                                SANQUAN_TRY_ASSIGN(const Page page, Page::read(answer));
                                const Records records = (page.*list)();
                                for (const auto& record : records) {
                                    take(record);
                                }
                                return records.size();
                            });
}

// For commands that show any list: `list` names the answer's member that holds the records.
Status walk_pages(const Session& session, client::LedgerClient& ledger, PageWalk& walk,
                  const std::string& list,
                  const std::function<void(const boost::json::object&)>& take);

}  // namespace sanquan::inline support
