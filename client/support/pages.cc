#include "client/support/pages.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <chrono>
#include <cstdint>
#include <thread>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/visible.h"

namespace sanquan::inline support {
namespace {

constexpr std::size_t kPageRecordsMax = 500;
constexpr auto kPagePause = std::chrono::milliseconds(500);

}  // namespace

Result<boost::json::object> get_page(client::LedgerClient& ledger, const std::string& target) {
    return ask_patiently([&] { return ledger.get(target); });
}

Result<boost::json::object> get_indexed_page(const Session& session, client::LedgerClient& ledger,
                                             const std::string& target) {
    constexpr auto kIndexStalledMax = std::chrono::seconds(60);
    Progress progress(session, session.say("waiting for the node", "正在等待节点"));
    return ask_patiently([&] { return ledger.get(target); }, Patience(progress, kIndexStalledMax));
}

std::string more_pages_line(const Session& session, const std::string& cursor) {
    return session.say("more: --cursor {0}, or --all\n", "更多：--cursor {0}，或 --all\n",
                       visible(cursor));
}

Status walk_pages(const Session& session, client::LedgerClient& ledger, PageWalk& walk,
                  const std::string& list,
                  const std::function<void(const boost::json::object&)>& take) {
    return walk_whole_pages(session, ledger, walk,
                            [&](const boost::json::object& answer) -> Result<std::size_t> {
                                if (!answer.contains(list)) {
                                    return fail(Code::kBadAnswer, "the answer has no " + list);
                                }
                                const auto records = member_objects(answer, list);
                                std::ranges::for_each(records, take);
                                return records.size();
                            });
}

Status walk_whole_pages(
    const Session& session, client::LedgerClient& ledger, PageWalk& walk,
    const std::function<Result<std::size_t>(const boost::json::object&)>& take) {
    Progress progress(session, session.say("searching", "正在查找"));
    std::uint64_t first_height = UINT64_MAX;
    do {
        const std::string target = api::with_parameter(
            walk.target, "limit",
            std::to_string(std::min(kPageRecordsMax, walk.wanted - walk.found)));
        SANQUAN_TRY_ASSIGN(auto answer,
                           get_page(ledger, api::with_parameter(target, "cursor", walk.cursor)));
        SANQUAN_TRY_ASSIGN(const std::size_t count, take(answer));
        // A page of history has every member that any list has about its paging.
        const api::HistoryPage page(api::Part::unchecked(std::move(answer)));
        walk.found += count;
        walk.cursor = page.next_cursor();
        if (page.has_indexed_from()) {
            walk.indexed_from = std::to_string(page.indexed_from());
        }
        first_height = std::min(first_height, page.stamp().height());
        if (count == 0 && !walk.cursor.empty()) {
            progress.update(session.say("{0} found", "{0} 条", walk.found));
            // The index of a busy node is always a little behind, so only blocks before the question count.
            const bool is_indexed = page.json().contains("indexed_to");
            if (is_indexed && page.indexed_to() >= first_height) {
                walk.cursor.clear();
            } else if (is_indexed) {
                std::this_thread::sleep_for(kPagePause);
            }
        }
    } while (!walk.cursor.empty() && walk.found < walk.wanted);
    return {};
}

}  // namespace sanquan::inline support
