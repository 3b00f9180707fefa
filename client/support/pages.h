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
    std::string target;  // ends with ? or &
    std::string list;    // the answer's member that holds the records
    std::size_t wanted = 0;
    std::string cursor = {};        // where to start; afterwards, where more records follow
    std::string indexed_from = {};  // afterwards: the node lacks the blocks below this height
    std::size_t found = 0;
};

// GET `target`, waiting for a while when the node's rate limit is reached.
Result<boost::json::object> get_page(client::LedgerClient& ledger, const std::string& target);

// Tells the user how to read on from `cursor`.
std::string more_pages_line(const Session& session, const std::string& cursor);

// Hands over records until there are `wanted` or the list ends.
Status walk_pages(const Session& session, client::LedgerClient& ledger, PageWalk& walk,
                  const std::function<void(const boost::json::object&)>& take);

}  // namespace sanquan::inline support
