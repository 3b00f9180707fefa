#include "node/index/alert_index.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>
#include <vector>

#include "contracts/bank/custody.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/state/read_cache.h"
#include "node/base/log.h"
#include "node/index/index_keys.h"
#include "node/index/lost_blocks.h"
#include "node/reports/deals/alert_facts.h"

namespace sanquan::node {
namespace {

// Many programs do not ask twice, and the wait takes no thread from an inbox.
constexpr auto kAlertWait = std::chrono::seconds(8);
constexpr auto kAlertPoll = std::chrono::milliseconds(1'000);
constexpr auto kJournalRetry = std::chrono::milliseconds(50);
constexpr std::size_t kTradesPerAdvance = 4'096;
constexpr std::size_t kAlertsPerScan = 256;
// BOUND: what a crash makes the node read again, and what the rules hold in memory.
constexpr auto kAlertSavePause = std::chrono::seconds(10);
constexpr std::size_t kUnsavedRowsMax = 100'000;

// Combinations can outnumber the other alerts a thousand times, and most requests leave them out.
// So the others are stored a second time, in a list of their own.
constexpr ByteView kAllAlerts = "a";
constexpr ByteView kAlertsWithoutCombinations = "b";
constexpr ByteView kAlertListsVersion = "2";

// Beside those lists and these two keys, "m" begins the rules' memory.
constexpr ByteView kLedgerMarkKey = "l";
constexpr ByteView kAlertProgressKey = "p";
// The newest block that was read, its time, the chain, and the versions of the rows, the rules and the lists.
using LedgerMark = std::tuple<Height, TimeMs, Bytes, Bytes, Bytes, Bytes>;
// The last complete block, the first block, the last row, and the banks' days.
using AlertProgress = std::tuple<Height, Height, journal::Place, alerts::CustodyWatch>;

Bytes alert_key(ByteView list, const alerts::AlertId& id) {
    Bytes key(list);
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

}  // namespace

AlertIndex::AlertIndex(const LedgerService& ledger, const HistoryIndex& history,
                       std::filesystem::path directory)
    : ledger_(ledger), history_(history), directory_(std::move(directory)) {
    if (std::error_code error; std::filesystem::exists(directory_, error)) {
        follower_.wake(*this);
    }
}

AlertIndex::~AlertIndex() {
    follower_.stop();
    if (directory_.empty() || !memory_ || !memory_->status() || unsaved_rows_ == 0) {
        return;
    }
    if (const Status saved = save(complete_, first_); !saved) {
        log(LogLevel::kWarn, "journal_behind", {{"why", to_string(saved.error())}});
    }
}

Result<Bytes> AlertIndex::ledger_mark(Height height) const {
    SANQUAN_TRY_ASSIGN(const auto past, ledger_.state_at(height));
    return journal::pack(LedgerMark(height, past.state.time, ledger_.chain().id.bytes(),
                                    index_keys::kVersion, alerts::kMemoryVersion,
                                    kAlertListsVersion));
}

// A ledger that was restored from a backup may lack the blocks that raised the alerts, or have others in their place.
Result<bool> AlertIndex::fits_ledger() const {
    SANQUAN_TRY_ASSIGN(const Bytes saved, store_->get(kLedgerMarkKey));
    const auto mark = journal::unpack<LedgerMark>(saved);
    return mark && ledger_mark(std::get<Height>(*mark)).value_or(Bytes()) == saved;
}

Status AlertIndex::load() {
    if (!store_) {
        SANQUAN_TRY_ASSIGN(auto opened, open_index(directory_));
        store_.emplace(std::move(opened), directory_);
    }
    if (memory_ && memory_->status() && !store_->is_damaged()) {
        return {};
    }
    memory_.reset();
    complete_ = {};
    std::optional<AlertProgress> progress;
    if (!store_->is_damaged()) {
        SANQUAN_TRY_ASSIGN(const bool fits, fits_ledger());
        SANQUAN_TRY_ASSIGN(const Bytes saved, store_->get(kAlertProgressKey));
        progress = fits ? journal::unpack<AlertProgress>(saved) : std::nullopt;
    }
    if (!progress) {
        SANQUAN_TRY(store_->clear());
    }
    Height first;
    std::tie(complete_, first, inspected_, custody_) = progress.value_or(AlertProgress());
    first_ = std::max(first_, first);
    saved_ = complete_;
    unsaved_rows_ = 0;
    thresholds_.reset();
    unwritten_ = {};
    detector_.resume(memory_.emplace(*store_));
    changed_.notify_all();
    return {};
}

// `batch` includes the unwritten alerts.
Status AlertIndex::write(KvBatch batch, Height height) {
    SANQUAN_TRY_ASSIGN(const Bytes mark, ledger_mark(std::max(height, inspected_.height)));
    batch.put(kLedgerMarkKey, mark);
    SANQUAN_TRY(store_->write(batch));
    unwritten_ = {};
    return {};
}

Status AlertIndex::save(Height complete, Height first) {
    KvBatch batch = unwritten_;
    AlertMemory::add_changes(detector_, batch);
    batch.put(kAlertProgressKey,
              journal::pack(AlertProgress(complete, first, inspected_, custody_)));
    SANQUAN_TRY(write(std::move(batch), complete));
    detector_.resume(*memory_);
    saved_ = complete;
    // LevelDB moves a large batch from its log into a table only at the next write, or else at the next start.
    return std::exchange(unsaved_rows_, 0) > kTradesPerAdvance ? write({}, complete) : Status();
}

Status AlertIndex::save_if_due(Height complete, Height first, bool is_level) {
    const auto now = Follower::Clock::now();
    if (is_level && complete != saved_ && now >= next_save_) {
        next_save_ = now + kAlertSavePause;
    } else if (unsaved_rows_ < kUnsavedRowsMax) {
        return unwritten_.empty() ? Status() : write(unwritten_, complete);
    }
    return save(complete, first);
}

Result<Height> AlertIndex::reach(Height wanted) {
    const HistoryStatus kept = ledger_.history();
    std::unique_lock lock(mutex_);
    if (!store_) {
        SANQUAN_TRY(load());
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

Status AlertIndex::walk(const alerts::AlertId& after, Height to, bool with_combinations,
                        const std::function<bool(alerts::Alert&)>& visit) const {
    const Bytes list(with_combinations ? kAllAlerts : kAlertsWithoutCombinations);
    return scan({list, alert_key(list, after), kAlertsPerScan}, to, visit);
}

Status AlertIndex::walk_back(const alerts::AlertId& before,
                             const std::function<bool(alerts::Alert&)>& visit) const {
    const Height height = before.place.height;
    const bool is_between_blocks = height.value > 0 && before == alerts::AlertId{{height}};
    return scan(
        {Bytes(kAllAlerts), alert_key(kAllAlerts, before), kAlertsPerScan, /*backward=*/true},
        is_between_blocks ? Height{height.value - 1} : height, visit);
}

Status AlertIndex::scan(KvRange range, Height to,
                        const std::function<bool(alerts::Alert&)>& visit) const {
    while (true) {
        std::unique_lock lock(mutex_);
        if (!store_ || complete_ < to) {
            return fail(Code::kTimeout, "the alerts are being rebuilt; ask again");
        }
        SANQUAN_TRY_ASSIGN(const auto records, store_->scan(range));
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
    const Status usable = load();
    const Height complete = complete_;
    const Height first = first_;
    const Height from = std::max(complete.next(), first);
    // Work through what the journal has before waiting for the rest.
    const Height indexed = history_.indexed();
    const Height to = indexed >= from ? indexed : wanted_;
    lock.unlock();
    const auto reached = [&]() -> Result<Height> {
        SANQUAN_TRY(usable);
        SANQUAN_TRY_ASSIGN(const Height height,
                           to < from ? Result<Height>(complete) : advance(from, to));
        SANQUAN_TRY(save_if_due(height, first, height >= to));
        return height;
    }();
    lock.lock();
    complete_ = reached.value_or(complete_);
    const bool has_failed = !reached && reached.error().code != Code::kTimeout;
    failure_ = has_failed ? std::optional(reached.error()) : std::nullopt;
    changed_.notify_all();
    if (reached) {
        return to < from ? kAlertPoll : Follower::Clock::duration();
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
    if (inspected_.height >= from) {
        filter.after = inspected_;
    }
    // A walk that fails may have skipped rows, and the detector cannot take any back.
    std::vector<journal::Row> rows;
    SANQUAN_TRY(history_.walk(filter, [&](const journal::Row& row) {
        rows.push_back(row);
        return rows.size() < kTradesPerAdvance;
    }));
    for (auto begin = rows.begin(); begin != rows.end();) {
        const Height height = begin->place.height;
        const auto end = std::find_if(
            begin, rows.end(), [&](const journal::Row& row) { return row.place.height != height; });
        SANQUAN_TRY(inspect_block(from, {begin, end}));
        begin = end;
    }
    // A silent bank makes no rows, but even an idle ledger makes blocks.
    if (rows.size() < kTradesPerAdvance && custody_.next_deadline()) {
        SANQUAN_TRY_ASSIGN(const auto last, ledger_.state_at(to));
        SANQUAN_TRY(pass_deadlines(from, to, last.state.time));
    }
    return rows.size() < kTradesPerAdvance ? to : Height{inspected_.height.value - 1};
}

// The rows share one view, because opening a past state costs far more than the rules do.
Status AlertIndex::inspect_block(Height from, std::span<const journal::Row> rows) {
    SANQUAN_TRY_ASSIGN(const auto past, ledger_.state_at(rows.front().place.height));
    const ReadCache state(*past.state.view);
    for (const journal::Row& row : rows) {
        SANQUAN_TRY(pass_deadlines(from, row.place.height, row.time));
        SANQUAN_TRY(inspect(row, past, state));
    }
    return {};
}

Status AlertIndex::inspect(const journal::Row& row, const PastState& past, const ReadView& state) {
    const Height height = row.place.height;
    // Only a vote enacts a parameter, and its value takes effect in a later block.
    if (!thresholds_ || row.kind == journal::Kind::kVote || height >= thresholds_->next_change) {
        const auto loaded = alerts::load_thresholds(state, ledger_.chain().profile, height);
        SANQUAN_TRY(past.complete());
        thresholds_ = loaded;
    }
    alerts::DealFacts facts;
    if (deals::has_alert_facts(row)) {
        const auto block = contracts::block_on(state, ledger_.chain(), height, row.time);
        facts = deals::alert_facts(state, contracts::question_context(block), row);
        SANQUAN_TRY(past.complete());
    }
    if (row.operation == "close_bank_day") {
        alerts::CustodyWatch passed = custody_;
        const auto raised = passed.inspect(row, {state, height});
        SANQUAN_TRY(past.complete());
        custody_ = std::move(passed);
        keep(raised);
    } else {
        keep(custody_.inspect(row));
    }
    keep(detector_.inspect(row, *thresholds_, facts));
    inspected_ = row.place;
    ++unsaved_rows_;
    return memory_->status();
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
        const Bytes encoded = alerts::encode_alert(alert);
        unwritten_.put(alert_key(kAllAlerts, alert.id), encoded);
        if (alert.rule != alerts::Rule::kCombination) {
            unwritten_.put(alert_key(kAlertsWithoutCombinations, alert.id), encoded);
        }
    }
}

}  // namespace sanquan::node
