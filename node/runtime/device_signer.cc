#include "node/runtime/device_signer.h"

#include <chrono>
#include <utility>

#include "node/base/log.h"

namespace sanquan::node {
namespace {

// A vote that takes longer comes after the others have given up its view.
constexpr auto kSigningDeadline = std::chrono::milliseconds(1'000);
constexpr auto kCheckFailedDevice = std::chrono::seconds(1);
constexpr auto kCheckIdleDevice = std::chrono::seconds(3);
// BOUND: views go by without any becoming final only while the others end them without this node.
constexpr std::size_t kStatementsMax = 256;
// BOUND: peers ask for answers, and must not push this node's votes aside.
constexpr std::size_t kAnswersAheadMax = 8;

}  // namespace

void DeviceSigner::start() {
    strand_.start([this] { return sign_next(); });
}

void DeviceSigner::sign(Statement statement) {
    {
        const std::lock_guard lock(mutex_);
        if (!statement.view && (fault_ || waiting_.size() >= kAnswersAheadMax)) {
            return;
        }
        if (waiting_.size() == kStatementsMax) {
            waiting_.pop_front();
        }
        waiting_.push_back({++numbered_, std::move(statement)});
    }
    strand_.post([] {});  // sign_next looks
}

void DeviceSigner::keep_above(Epoch epoch, View finalized) {
    const std::lock_guard lock(mutex_);
    std::erase_if(waiting_, [&](const Waiting& one) {
        const Statement& statement = one.statement;
        return statement.epoch != epoch ||
               (statement.view ? *statement.view <= finalized : fault_.has_value());
    });
}

void DeviceSigner::drop_all() {
    const std::lock_guard lock(mutex_);
    waiting_.clear();
}

std::optional<Error> DeviceSigner::fault() const {
    const std::lock_guard lock(mutex_);
    return fault_;
}

Strand::Clock::time_point DeviceSigner::sign_next() {
    std::unique_lock lock(mutex_);
    if ((waiting_.empty() || fault_) && Strand::Clock::now() < next_check_) {
        return next_check_;
    }
    if (waiting_.empty()) {
        lock.unlock();
        note(device_.check(kSigningDeadline));
        return Strand::Clock::now();
    }
    const Waiting next = waiting_.front();
    lock.unlock();
    auto signature = device_.sign(next.statement.message, kSigningDeadline);
    note(signature ? Status() : tl::unexpected(signature.error()));
    lock.lock();
    // It may have been dropped meanwhile.
    if (signature && !waiting_.empty() && waiting_.front().number == next.number) {
        waiting_.pop_front();
        lock.unlock();
        next.statement.on_signed(std::move(*signature));
    }
    return Strand::Clock::now();
}

void DeviceSigner::note(const Status& outcome) {
    next_check_ = Strand::Clock::now() + (outcome ? kCheckIdleDevice : kCheckFailedDevice);
    std::unique_lock lock(mutex_);
    const std::optional<Error> before =
        std::exchange(fault_, outcome ? std::nullopt : std::optional(outcome.error()));
    lock.unlock();
    if (outcome && before) {
        log(LogLevel::kInfo, "vote_device_back", {{"address", device_.address()}});
    } else if (!outcome && (!before || before->code != outcome.error().code)) {
        log(LogLevel::kError, "vote_device_failed",
            {{"why", to_string(outcome.error())},
             {"action", "the node abstains until the device signs again; run sanquan doctor"}});
    }
}

}  // namespace sanquan::node
