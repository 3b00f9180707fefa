#include "node/gateway/access/readable_records.h"

#include <algorithm>
#include <utility>

#include "ledger/state/read_meter.h"
#include "node/gateway/http/admission_gate.h"
#include "node/index/candidates.h"

namespace sanquan::node {
namespace {

// Ranges double, so that a short page reads little.
constexpr std::size_t kRecordsOfFirstRange = 32;
constexpr std::size_t kRecordsPerRange = 500;
// A hundred records cost a token. The meter counts them, because it also charges a request that fails.
constexpr auto kBytesPerHiddenRecord = static_cast<std::uint64_t>(kReadBytesPerToken / 100);

Bytes key_of_cursor(const Call& call, const std::string& prefix) {
    const std::string cursor = call.parameter("cursor").value_or("");
    return cursor.empty() ? Bytes() : prefix + cursor;
}

}  // namespace

HiddenWork::HiddenWork(const Call& call)
    : stopping_(call.stopping), end_(std::chrono::steady_clock::now() + kHiddenWorkTimeMax) {}

Status HiddenWork::pass_over() const {
    count_read(kBytesPerHiddenRecord);
    if (stopping_.stop_requested()) {
        return fail(Code::kStopping);
    }
    if (std::chrono::steady_clock::now() > end_) {
        return fail(Code::kTimeout,
                    "this list took too long; ask for a longer key, or find your own business with "
                    "`sanquan journal`");
    }
    return {};
}

ReadableRecords::ReadableRecords(const LedgerService& ledger, const Call& call, std::string prefix,
                                 IsReadable is_readable, Candidates* candidates)
    : ledger_(ledger),
      prefix_(std::move(prefix)),
      is_readable_(std::move(is_readable)),
      hidden_(call),
      candidates_(candidates != nullptr && candidates->narrows() ? candidates : nullptr),
      last_candidate_(call.parameter("cursor").value_or("")),
      range_limit_(kRecordsOfFirstRange),
      range_(candidates_ != nullptr
                 ? StateRange{*candidates_->state(), {}}
                 : read_range(ledger, prefix_, key_of_cursor(call, prefix_), range_limit_)) {}

Result<std::optional<ReadableRecords::Record>> ReadableRecords::next_candidate() {
    while (true) {
        SANQUAN_TRY_ASSIGN(auto id, candidates_->after(last_candidate_));
        if (!id) {
            return std::optional<Record>();
        }
        last_candidate_ = *id;
        if (auto value = range_.state.view->get(prefix_ + *id);
            value && is_readable_(range_.state, *id, *value)) {
            return std::optional(Record{*std::move(id), *std::move(value)});
        }
        SANQUAN_TRY(hidden_.pass_over());
    }
}

// A state that the ledger has outrun can only be read key by key. Ending the page here would tell where a range ends,
// so the newest state supplies the keys. The page then lacks only records that were erased meanwhile.
void ReadableRecords::read_on() {
    const Bytes last = range_.records.back().first;
    range_limit_ = std::min(2 * range_limit_, kRecordsPerRange);
    auto more = range_.state.scan(prefix_, last, range_limit_);
    is_outrun_ = !more;
    range_.records =
        more ? *std::move(more) : read_range(ledger_, prefix_, last, range_limit_).records;
    position_ = 0;
}

Result<std::optional<ReadableRecords::Record>> ReadableRecords::next() {
    if (candidates_ != nullptr) {
        return next_candidate();
    }
    while (true) {
        if (position_ == range_limit_) {
            read_on();
        }
        if (position_ == range_.records.size()) {
            return std::optional<Record>();
        }
        auto& [key, listed] = range_.records[position_++];
        std::optional<Bytes> value =
            is_outrun_ ? range_.state.view->get(key) : std::optional(std::move(listed));
        std::string rest = key.substr(prefix_.size());
        if (value && is_readable_(range_.state, rest, *value)) {
            return std::optional(Record{std::move(rest), *std::move(value)});
        }
        SANQUAN_TRY(hidden_.pass_over());
    }
}

}  // namespace sanquan::node
