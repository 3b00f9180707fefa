#include "client/seller/sealed/key_releaser.h"

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"

namespace sanquan::seller {
namespace {

// BOUND: the node hears at most 50 of these questions a second, however many orders are open.
constexpr std::chrono::milliseconds kOrderLookGap{20};
constexpr std::chrono::minutes kOrderLookPauseMax{5};
constexpr int kQuietPerLookPause = 32;
constexpr std::chrono::milliseconds kRootWait{200};
constexpr std::uint64_t kReleaseValidityMs = 300'000;

// An objection holds the price back, and a complaint waits for its panel.
bool is_ripe_for_settling(const api::OrderAnswer& answer, api::OrderStatus status) {
    const std::uint64_t deadline_ms =
        std::max(answer.complaint_deadline_ms(), answer.order().acceptance_deadline_ms());
    return !answer.has_hold() &&
           (status == api::OrderStatus::kDeliveryAccepted ||
            (status == api::OrderStatus::kDelivered && answer.stamp().time_ms() > deadline_ms));
}

}  // namespace

KeyReleaser::KeyReleaser(std::filesystem::path folder, LedgerLink& ledger, ServiceLog& log,
                         LoadRoot load_root)
    : folder_(std::move(folder)),
      ledger_(ledger),
      log_(log),
      load_root_(std::move(load_root)),
      watcher_([this](const std::stop_token& stop) { watch_orders(stop); }) {}

Result<OrderKey> KeyReleaser::open_key(const OrderKey& wanted) {
    const std::scoped_lock lock(keys_mutex_);
    SANQUAN_TRY_ASSIGN(OrderKey key, open_order_key(wanted));
    expect_news(key.order);
    return key;
}

void KeyReleaser::expect_news(const std::string& order) {
    const auto now = std::chrono::steady_clock::now();
    const std::scoped_lock lock(mutex_);
    Schedule& schedule = schedules_.try_emplace(order, Schedule{now, now}).first->second;
    schedule = {now, std::min(schedule.due, now)};
    has_news_ = true;
    news_.notify_one();
}

void KeyReleaser::forget(const std::string& order) {
    work_.erase(order);
    const std::scoped_lock lock(keys_mutex_, mutex_);
    remove_order_key(folder_, order);
    schedules_.erase(order);
}

std::optional<std::string> KeyReleaser::await_due_order(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
        const auto now = std::chrono::steady_clock::now();
        const auto first = std::ranges::min_element(
            schedules_, {}, [](const auto& entry) { return entry.second.due; });
        const SteadyTime due =
            first == schedules_.end() ? now + kOrderLookPauseMax : first->second.due;
        if (due <= now) {
            first->second.due =
                now + std::min<SteadyTime::duration>(
                          (now - first->second.since) / kQuietPerLookPause, kOrderLookPauseMax);
            return first->first;
        }
        news_.wait_until(lock, stop, due, [this] { return std::exchange(has_news_, false); });
    }
    return std::nullopt;
}

void KeyReleaser::watch_orders(const std::stop_token& stop) {
    for (const std::string& order : load_orders_with_keys(folder_)) {
        expect_news(order);
    }
    while (const auto order = await_due_order(stop)) {
        const Status outcome = look_at(*order, stop);
        // The log hears of each trouble once. A ledger that is away shows in /readyz.
        if (!outcome && outcome.error().code != Code::kLedgerUnavailable &&
            !stop.stop_requested() &&
            std::exchange(work_[*order].reported, outcome.error().code) != outcome.error().code) {
            log_.warn("",
                      {outcome.error().code, "order " + *order + ": " + outcome.error().context});
        }
        std::this_thread::sleep_for(kOrderLookGap);
    }
}

Status KeyReleaser::look_at(const std::string& order, const std::stop_token& stop) {
    SANQUAN_TRY_ASSIGN(const auto answer, ledger_.get_current(api::GetOrder(order)));
    const auto status = answer.order().status();
    if (status == api::OrderStatus::kSettled || status == api::OrderStatus::kRefunded) {
        forget(order);
        return {};
    }
    if (status == api::OrderStatus::kFunded &&
        answer.sealed().step() == api::SealedOrderStep::kConfirmed) {
        return release(order, answer, stop);
    }
    // A settlement gives a right away, so the delivery key cannot sign it.
    if (is_ripe_for_settling(answer, status) && !std::exchange(work_[order].is_payable, true)) {
        log_.record_order(OrderEvent::kPayable, order);
    }
    return {};
}

// A thread of its own does this, so that a buyer who confirms without downloading cannot delay the keys of others.
Status KeyReleaser::find_root(const OrderKey& key, Work& work, const std::stop_token& stop) {
    if (!work.finding_root.valid()) {
        work.finding_root = std::async(std::launch::async, load_root_, key, stop);
        work.finding_root.wait_for(kRootWait);
    }
    if (work.finding_root.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
        SANQUAN_TRY_ASSIGN(work.root, work.finding_root.get());
    }
    return {};
}

// SECURITY: even a refused release shows the key. So it is signed only for the service's own copy, only if the ledger would
// take it now, and only with a quarter of the period to spare. It expires with the deadline, so it cannot be executed late.
Status KeyReleaser::sign_release(const OrderKey& key, const api::OrderAnswer& answer, Work& work) {
    const auto seal = answer.sealed();
    const std::string root = work.root.value_or(MerkleRoot()).hex();
    if (seal.root() != root || seal.length() != key.layout.length ||
        seal.content() != key.fingerprint) {
        return fail(Code::kCopyMismatch, "the key stays secret");
    }
    // The dry run. It needs no key, which the node would otherwise see.
    SANQUAN_TRY_ASSIGN(const auto dry_run,
                       ledger_.get_current(api::GetAccess().sealed(true).order(key.order)));
    if (dry_run.code() != "OK") {
        return fail(find_code(dry_run.code()).value_or(Code::kRefusedByLedger),
                    "the key stays secret");
    }
    const std::uint64_t deadline_ms = seal.release_deadline_ms();
    const std::uint64_t spare_ms = (deadline_ms - seal.confirmed_ms()) / 4;
    const std::uint64_t now_ms = std::max(client::now_ms().value, dry_run.stamp().time_ms());
    if (now_ms + spare_ms > deadline_ms) {
        return fail(Code::kOrderDeadline, "too little time is left, so the key stays secret");
    }
    wire::Operation operation;
    wire::ReleaseKey& release = *operation.mutable_release_key();
    release.set_order(key.order);
    SANQUAN_TRY_ASSIGN(*release.mutable_root(), from_hex(root));
    release.set_length(key.layout.length);
    release.set_key(key.key.bytes());
    work.release_ends_ms = std::min(deadline_ms - 1, now_ms + kReleaseValidityMs);
    SANQUAN_TRY_ASSIGN(work.release,
                       ledger_.sign(std::move(operation), TimeMs{work.release_ends_ms}));
    return {};
}

Status KeyReleaser::release(const std::string& order, const api::OrderAnswer& answer,
                            const std::stop_token& stop) {
    const auto seal = answer.sealed();
    if (answer.stamp().time_ms() > seal.release_deadline_ms()) {
        return fail(Code::kOrderDeadline, "no key was released, and the buyer may cancel");
    }
    Work& work = work_[order];
    if (!work.release) {
        SANQUAN_TRY_ASSIGN(const OrderKey key, load_order_key(folder_, order));
        SANQUAN_TRY(work.root ? Status() : find_root(key, work, stop));
        SANQUAN_TRY(work.root ? sign_release(key, answer, work) : Status());
    }
    if (!work.release) {
        return {};
    }
    // A node may have seen the key, so the same bytes are sent until they count or expire.
    Status sent = send(*work.release, order);
    if (sent || sent.error().code != Code::kLedgerUnavailable ||
        answer.stamp().time_ms() > work.release_ends_ms) {
        work.release.reset();
    }
    return sent;
}

Status KeyReleaser::send(const client::SignedTransaction& transaction, const std::string& order) {
    SANQUAN_TRY_ASSIGN(const client::SubmitAnswer answer, ledger_.submit(transaction));
    if (!answer.accepted) {
        return fail(Code::kRefusedByLedger, "see `sanquan explain " + answer.id.hex() + "`");
    }
    log_.record_order(OrderEvent::kKeyReleased, order);
    return {};
}

}  // namespace sanquan::seller
