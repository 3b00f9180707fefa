#include "client/cli/bench/bench_journal.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <thread>
#include <utility>

#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/queries/node_status.h"
#include "client/support/patience.h"
#include "client/support/signing_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::milliseconds kJournalPoll{200};
constexpr std::chrono::milliseconds kJournalRetry{20};
constexpr std::chrono::minutes kJournalPatience{10};
constexpr std::chrono::seconds kStatusPatience{30};

Result<std::uint64_t> newest_height(const std::vector<client::NodeAddress>& nodes) {
    std::uint64_t newest = 0;
    for (const NodeState& state : ask_nodes(nodes, kStatusPatience)) {
        if (!state.answered) {
            return fail(Code::kUnreachable, "a node stopped answering; run `sanquan doctor`");
        }
        newest = std::max(newest, state.height);
    }
    return newest;
}

std::string journal_target(std::uint64_t first, std::uint64_t last, std::uint64_t rows) {
    return api::GetJournal().from(first).to(last).limit(rows).target();
}

// A node whose index is behind, or whose reader has used up its budget, answers that the reader should ask again.
Result<boost::json::object> get_patiently(client::LedgerClient& ledger, const std::string& target) {
    for (const Poll poll(kJournalPatience, kJournalRetry);;) {
        auto page = ledger.get(target);
        const Code code = page ? Code::kOk : page.error().code;
        if ((code != Code::kTimeout && code != Code::kRateLimited) || !poll.again()) {
            return page;
        }
    }
}

Result<std::uint64_t> count_rows(client::LedgerClient& ledger, const std::string& query) {
    std::uint64_t count = 0;
    for (std::string target = query; !target.empty();) {
        SANQUAN_TRY_ASSIGN(const auto page, api::Tables::read(get_patiently(ledger, target)));
        if (page.tables().empty()) {
            return fail(Code::kBadAnswer, "a page of the journal has no rows");
        }
        count += page.tables().front().rows().size();
        const std::string cursor = page.next_cursor();
        target = cursor.empty() ? "" : api::with_parameter(query, "cursor", cursor);
    }
    return count;
}

}  // namespace

Result<std::unique_ptr<BenchJournal>> BenchJournal::open(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, context.all_nodes());
    SANQUAN_TRY_ASSIGN(const auto keys,
                       signing_keys(context)(profile->organisation_id("regulator")));
    return std::make_unique<BenchJournal>(profile->chain, std::move(nodes), keys.front());
}

BenchJournal::BenchJournal(const Chain& chain, std::vector<client::NodeAddress> nodes,
                           const SigningKey* key)
    : chain_(chain), nodes_(std::move(nodes)), key_(key) {}

client::LedgerClient BenchJournal::client_of(const client::NodeAddress& node) const {
    client::LedgerClient ledger(chain_, {node});
    ledger.authenticate_with(key_);
    return ledger;
}

Status BenchJournal::wait_for_indexes() const {
    SANQUAN_TRY_ASSIGN(const auto newest, newest_height(nodes_));
    const auto wait_for = [&](const client::NodeAddress& node) -> Status {
        for (const Poll poll(kJournalPatience, kJournalRetry);;) {
            SANQUAN_TRY_ASSIGN(const auto height, newest_height({node}));
            if (height >= newest) {
                break;
            }
            if (!poll.again()) {
                return fail(Code::kTimeout, node.name + " stays behind; run `sanquan doctor`");
            }
        }
        auto ledger = client_of(node);
        SANQUAN_TRY(get_patiently(ledger, journal_target(newest, newest, 1)));
        return {};
    };
    std::vector<std::future<Status>> waits;
    waits.reserve(nodes_.size());
    for (const client::NodeAddress& node : nodes_) {
        waits.push_back(std::async(std::launch::async, wait_for, node));
    }
    for (auto& wait : waits) {
        SANQUAN_TRY(wait.get());
    }
    return {};
}

Status BenchJournal::begin_reading() {
    SANQUAN_TRY_ASSIGN(const auto newest, newest_height(nodes_));
    is_ending_ = false;
    reader_ = std::async(std::launch::async, [this, newest] { return read_after(newest); });
    return {};
}

Result<std::uint64_t> BenchJournal::end_reading() {
    is_ending_ = true;
    return reader_.get();
}

Result<std::uint64_t> BenchJournal::read_after(std::uint64_t height) const {
    constexpr std::uint64_t kRowsOfPage = 1'000;
    auto ledger = client_of(nodes_.back());
    std::uint64_t count = 0;
    for (bool is_last = false; !is_last;) {
        std::this_thread::sleep_for(kJournalPoll);
        is_last = is_ending_;
        SANQUAN_TRY_ASSIGN(const auto newest, newest_height({nodes_.back()}));
        if (newest > height) {
            SANQUAN_TRY_ASSIGN(const auto rows,
                               count_rows(ledger, journal_target(height + 1, newest, kRowsOfPage)));
            count += rows;
            height = newest;
        }
    }
    return count;
}

}  // namespace sanquan::cli
