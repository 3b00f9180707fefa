#include "node/gateway/views/tables/task_answer.h"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <sstream>

#include "contracts/rights/grants/rights_query.h"
#include "ledger/base/number.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/access/visible_journal.h"
#include "node/gateway/views/listing.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/gateway/views/tables/table_answer.h"
#include "node/index/state_range.h"
#include "node/reports/subjects/kept_tasks.h"
#include "node/reports/subjects/selection.h"
#include "node/reports/tasks.h"

namespace sanquan::node {
namespace {

// BOUND: each word is looked for in every task.
constexpr std::size_t kTaskWordsMax = 8;

bool has_any_parameter(const Call& call, std::initializer_list<const char*> names) {
    return std::ranges::any_of(names,
                               [&](const char* name) { return call.parameter(name).has_value(); });
}

Result<reports::TaskQuery> read_task_query(const Call& call) {
    if (has_any_parameter(call, {"at", "from", "to", "day", "top"})) {
        return fail(Code::kBadRequest,
                    "a page of tasks is about the present; leave out at, from, to, day and top");
    }
    reports::TaskQuery query{.kind = call.parameter("kind").value_or(""),
                             .sector = call.parameter("sector").value_or("")};
    SANQUAN_TRY_ASSIGN(query.limit, read_limit(call));
    if (!query.kind.empty() && !reports::is_task_kind(query.kind)) {
        return fail(Code::kBadRequest, "kind: write one of those in the table `counts`");
    }
    const std::string late = call.parameter("late").value_or("false");
    const std::string order = call.parameter("order").value_or("asc");
    if ((late != "true" && late != "false") || (order != "asc" && order != "desc")) {
        return fail(Code::kBadRequest, "late must be true or false, and order must be asc or desc");
    }
    query.only_late = late == "true";
    query.latest_first = order == "desc";
    std::istringstream words(call.parameter("q").value_or(""));
    for (std::string word; words >> word;) {
        query.words.push_back(word);
    }
    if (query.words.size() > kTaskWordsMax) {
        return fail(Code::kBadRequest, "q: write at most 8 words");
    }
    if (const std::string cursor = call.parameter("cursor").value_or(""); !cursor.empty()) {
        const auto dash = cursor.find('-');
        const auto rank = parse_whole<std::uint64_t>(cursor.substr(0, dash));
        if (!rank || dash == std::string::npos) {
            return tl::unexpected(bad_cursor());
        }
        query.after = {*rank, cursor.substr(dash + 1)};
    }
    return query;
}

bool holds_an_office(const LedgerService& ledger, const std::string& party) {
    const StateSnapshot state = ledger.state();
    return has_role(state, party, wire::EXCHANGE) ||
           has_role(state, party, wire::SECRECY_AUTHORITY) ||
           has_role(state, party, wire::CYBER_SECURITY_AUTHORITY) ||
           reports::subjects::governs(*state.view, party) ||
           !read_range(ledger, keys::role(party, wire::SECTOR_AUTHORITY), {}, 1).records.empty();
}

}  // namespace

bool asks_for_task_page(const Call& call) {
    return has_any_parameter(call, {"limit", "cursor", "q", "kind", "sector", "late", "order"});
}

Result<Answer> task_answer(const LedgerService& ledger, Indexes& indexes, const Call& call,
                           const Viewer& viewer, const reports::Options& options) {
    SANQUAN_TRY_ASSIGN(const auto query, read_task_query(call));
    // ORDER: before the state is chosen, so that no other request takes the kept tasks beyond it.
    std::optional<OfficeTasks::Lease> lease;
    if (holds_an_office(ledger, viewer.organisation)) {
        lease.emplace(indexes.office_tasks().lease(viewer.organisation));
    }
    SANQUAN_TRY_ASSIGN(const auto level, indexes.subjects().open_if_sound());
    const journal::Journal& history = indexes.history();
    const PastState now{level ? level->state : ledger.state(), [] { return Status(); }};
    Period period;
    SANQUAN_TRY_ASSIGN(period.to, load_stamp(ledger, now.state.height));
    SANQUAN_TRY_ASSIGN(period.zone_minutes, zone_of(call));
    const ReadCache state(*now.state.view);
    const auto block = contracts::block_on(state, ledger.chain(), now.state.height, now.state.time);
    const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
        return scan_records(ledger, history, now, prefix, visit);
    };
    const VisibleJournal rows(history, now.state, viewer);
    const contracts::Context context = contracts::question_context(block);
    const reports::Source whole{state, scan,        context,
                                rows,  period.from, make_reader(now.state, viewer)};
    reports::Options own = options;
    own.party = viewer.organisation;
    reports::subjects::KeptTasks* kept = nullptr;
    if (lease && level) {
        kept = &lease->follow(now.state.height);
        SANQUAN_TRY(kept->update(whole, own, level->read));
    }
    SANQUAN_TRY_ASSIGN(const auto source,
                       level ? reports::subjects::narrow(whole, own, level->read, kept)
                             : Result<reports::Source>(whole));
    SANQUAN_TRY_ASSIGN(auto page, reports::tasks(source, own, query, kept));
    return table_answer(
        call, *now.state.view,
        {"waiting", period, std::move(page.tables),
         page.last ? std::to_string(page.last->first) + '-' + page.last->second : ""});
}

}  // namespace sanquan::node
