#include "node/index/alert_index.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "contracts/bank/custody.h"
#include "contracts/rights/rights_query.h"
#include "node/index/lost_blocks.h"
#include "node/reports/deals/alert_facts.h"

namespace sanquan::node {
namespace {

constexpr auto kAlertWait = std::chrono::seconds(2);
constexpr auto kAlertPoll = std::chrono::milliseconds(1'000);
constexpr auto kJournalRetry = std::chrono::milliseconds(50);
constexpr std::size_t kTradesPerAdvance = 4'096;
constexpr std::size_t kAlertsPerScan = 256;

Bytes alert_key(const alerts::AlertId& id) {
    Bytes key = "a";
    const auto append = [&key](auto number) {
        for (std::size_t byte = sizeof number; byte-- > 0;) {
            key.push_back(static_cast<char>(number >> (8 * byte)));
        }
    };
    append(id.place.height.value);
    append(id.place.transaction);
    append(id.place.operation);
    append(id.place.step);
    append(id.number);
    return key;
}

Result<alerts::DealFacts> load_deal_facts(const LedgerService& ledger, const journal::Row& row) {
    if (!deals::has_alert_facts(row)) {
        return alerts::DealFacts();
    }
    SANQUAN_TRY_ASSIGN(const auto past, ledger.state_at(row.place.height));
    const ReadView& state = *past.state.view;
    const auto block = contracts::block_on(state, ledger.chain(), row.place.height, row.time);
    auto facts = deals::alert_facts(state, contracts::question_context(block), row);
    SANQUAN_TRY(past.complete());
    return facts;
}

}  // namespace

AlertIndex::AlertIndex(const LedgerService& ledger, const HistoryIndex& history, Follower& follower,
                       std::filesystem::path directory)
    : ledger_(ledger),
      history_(history),
      follower_(follower),
      store_(nullptr, std::move(directory)) {}

Status AlertIndex::start_over() {
    complete_ = {};
    detector_ = {};
    custody_ = {};
    thresholds_.reset();
    inspected_.reset();
    unwritten_ = {};
    return store_.clear();
}

Result<Height> AlertIndex::reach(Height wanted) {
    const HistoryStatus kept = ledger_.history();
    std::unique_lock lock(mutex_);
    if (!is_started_) {
        SANQUAN_TRY(start_over());
        is_started_ = true;
    }
    // Otherwise a loss would end the market's supervision for ever.
    if (lacks_only_lost_blocks(kept) && complete_ < kept.whole_from && first_ <= kept.whole_from) {
        first_ = kept.whole_from.next();
        failure_.reset();
    }
    wanted_ = std::max(wanted_, wanted);
    follower_.wake(*this);
    changed_.wait_for(lock, kAlertWait, [&] { return complete_ >= wanted || failure_; });
    if (complete_ < wanted && failure_) {
        return fail(failure_->code, "alerts need the whole journal: " + failure_->context);
    }
    return std::min(complete_, wanted);
}

Status AlertIndex::check_kept(Height from) const {
    const std::lock_guard lock(mutex_);
    if (from < first_) {
        return fail(Code::kHistoryPruned,
                    "this node's alerts begin at height " + std::to_string(first_.value));
    }
    return {};
}

Status AlertIndex::walk(const alerts::AlertId& after, Height to,
                        const std::function<bool(alerts::Alert&)>& visit) const {
    return scan({"a", alert_key(after), kAlertsPerScan}, to, visit);
}

Status AlertIndex::walk_back(const alerts::AlertId& before,
                             const std::function<bool(alerts::Alert&)>& visit) const {
    const Height height = before.place.height;
    const bool is_between_blocks = height.value > 0 && before == alerts::AlertId{{height}};
    return scan({"a", alert_key(before), kAlertsPerScan, /*backward=*/true},
                is_between_blocks ? Height{height.value - 1} : height, visit);
}

Status AlertIndex::scan(KvRange range, Height to,
                        const std::function<bool(alerts::Alert&)>& visit) const {
    while (true) {
        std::unique_lock lock(mutex_);
        if (complete_ < to) {
            return fail(Code::kTimeout, "the alerts are being rebuilt; ask again");
        }
        SANQUAN_TRY_ASSIGN(const auto records, store_.scan(range));
        lock.unlock();
        for (const auto& record : records) {
            SANQUAN_TRY_ASSIGN(auto alert, alerts::decode_alert(record.second));
            if (alert.id.place.height > to || !visit(alert)) {
                return {};
            }
        }
        if (records.size() < range.limit) {
            return {};
        }
        range.after = records.back().first;
    }
}

Follower::Clock::duration AlertIndex::take_turn() {
    std::unique_lock lock(mutex_);
    const Status usable = store_.is_damaged() ? start_over() : Status();
    const Height from = std::max(complete_.next(), first_);
    // Work through what the journal has before waiting for the rest.
    const Height indexed = history_.indexed();
    const Height to = indexed >= from ? indexed : wanted_;
    if (to < from) {
        return kAlertPoll;
    }
    lock.unlock();
    const auto reached = usable ? advance(from, to) : tl::unexpected(usable.error());
    lock.lock();
    complete_ = reached.value_or(complete_);
    const bool has_failed = !reached && reached.error().code != Code::kTimeout;
    failure_ = has_failed ? std::optional(reached.error()) : std::nullopt;
    changed_.notify_all();
    if (reached) {
        return {};
    }
    return has_failed ? kAlertPoll : kJournalRetry;
}

// Inspects a bounded number of rows, and returns the last block that is complete.
Result<Height> AlertIndex::advance(Height from, Height to) {
    using enum journal::Kind;
    journal::Filter filter{.from = from,
                           .to = to,
                           .kinds = {kSale, kSettlement, kPaidUse, kShares, kOrder, kGrant, kVote,
                                     kBank, kRefund, kAsset}};
    if (inspected_ && inspected_->height >= from) {
        filter.after = inspected_;
    }
    // A walk that fails may have skipped rows, and the detector cannot take any back.
    std::vector<journal::Row> rows;
    SANQUAN_TRY(history_.walk(filter, [&](const journal::Row& row) {
        rows.push_back(row);
        return rows.size() < kTradesPerAdvance;
    }));
    for (const journal::Row& row : rows) {
        SANQUAN_TRY(pass_deadlines(from, row.place.height, row.time));
        SANQUAN_TRY(inspect(row));
    }
    // A silent bank makes no rows, but even an idle ledger makes blocks.
    if (rows.size() < kTradesPerAdvance && custody_.next_deadline()) {
        SANQUAN_TRY_ASSIGN(const auto last, ledger_.state_at(to));
        SANQUAN_TRY(pass_deadlines(from, to, last.state.time));
    }
    if (!unwritten_.empty()) {
        SANQUAN_TRY(store_.write(unwritten_));
        unwritten_ = {};
    }
    return rows.size() < kTradesPerAdvance ? to : Height{inspected_->height.value - 1};
}

Status AlertIndex::inspect(const journal::Row& row) {
    const Height height = row.place.height;
    // Only a vote enacts a parameter, and its value takes effect in a later block.
    if (!thresholds_ || row.kind == journal::Kind::kVote || height >= thresholds_->next_change) {
        SANQUAN_TRY_ASSIGN(const auto past, ledger_.state_at(height));
        const auto loaded =
            alerts::load_thresholds(*past.state.view, ledger_.chain().profile, height);
        SANQUAN_TRY(past.complete());
        thresholds_ = loaded;
    }
    SANQUAN_TRY_ASSIGN(const auto facts, load_deal_facts(ledger_, row));
    if (row.operation == "close_bank_day") {
        SANQUAN_TRY_ASSIGN(const auto past, ledger_.state_at(height));
        alerts::CustodyWatch passed = custody_;
        const auto raised = passed.inspect(row, {*past.state.view, height});
        SANQUAN_TRY(past.complete());
        custody_ = std::move(passed);
        keep(raised);
    } else {
        keep(custody_.inspect(row));
    }
    keep(detector_.inspect(row, *thresholds_, facts));
    inspected_ = row.place;
    return {};
}

// `time` is that of block `to`. An alert stands in the first block after its deadline, so that its id is the same
// however far a node reads in one turn.
Status AlertIndex::pass_deadlines(Height from, Height to, TimeMs time) {
    for (auto due = custody_.next_deadline(); due && *due <= time; due = custody_.next_deadline()) {
        for (Height late = to; from < late;) {
            const Height middle{from.value + (late.value - from.value) / 2};
            SANQUAN_TRY_ASSIGN(const auto past, ledger_.state_at(middle));
            if (past.state.time < *due) {
                from = middle.next();
            } else {
                late = middle;
            }
        }
        SANQUAN_TRY_ASSIGN(const auto first, ledger_.state_at(from));
        alerts::CustodyWatch passed = custody_;
        auto raised = passed.pass_deadline(from, first.state.time, {*first.state.view, from});
        std::erase_if(raised, [&](const alerts::Alert& alert) {
            return !contracts::is_bank_in_office(*first.state.view, first.state.time, alert.party);
        });
        SANQUAN_TRY(first.complete());
        custody_ = std::move(passed);
        keep(raised);
    }
    return {};
}

void AlertIndex::keep(const std::vector<alerts::Alert>& raised) {
    for (const alerts::Alert& alert : raised) {
        unwritten_.put(alert_key(alert.id), alerts::encode_alert(alert));
    }
}

}  // namespace sanquan::node
