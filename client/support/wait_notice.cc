#include "client/support/wait_notice.h"

#include <fmt/core.h>
#include <pthread.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/request_observer.h"
#include "client/support/visible.h"

namespace sanquan::inline support {
namespace {

constexpr auto kNoticeAfter = std::chrono::seconds(3);
constexpr auto kNoticeAgainAfter = std::chrono::minutes(5);
constexpr auto kNoticeLook = std::chrono::milliseconds(500);

WaitNotices*& notices_of_thread() {
    thread_local WaitNotices* notices = nullptr;  // NOLINT(*-avoid-non-const-global-variables)
    return notices;
}

std::shared_ptr<void> wait_for_answer(const client::NodeAddress& node,
                                      const client::HttpRequest& request) {
    const std::string name = visible(node.name.empty() ? node.host : node.name);
    if (request.target.starts_with(api::SubmitTransaction().target() + '?')) {
        return std::make_shared<Wait>("waiting for " + name + " to confirm the transaction",
                                      "正在等待 " + name + " 确认本次提交");
    }
    return std::make_shared<Wait>("waiting for " + name + " to answer",
                                  "正在等待 " + name + " 应答");
}

}  // namespace

WaitNotices::WaitNotices(bool chinese, Listener listener)
    : chinese_(chinese),
      listener_(listener),
      outer_(std::exchange(notices_of_thread(), listener == nullptr ? nullptr : this)) {
    client::request_observer() = listener == nullptr ? nullptr : &wait_for_answer;
}

WaitNotices::~WaitNotices() {
    notices_of_thread() = outer_;
    {
        const std::scoped_lock lock(mutex_);
        is_over_ = true;
    }
    ended_.notify_all();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void WaitNotices::announce(const std::string& english, const std::string& chinese) {
    if (WaitNotices* notices = notices_of_thread()) {
        const std::scoped_lock lock(notices->mutex_);
        notices->tell(notices->chinese_ ? chinese : english);
    }
}

void WaitNotices::start_thread() {
    // The thread inherits this mask, so it takes no signal that a service waits for.
    sigset_t all{};
    sigset_t before{};
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    thread_ = std::thread([this] {
        std::unique_lock lock(mutex_);
        while (!ended_.wait_for(lock, kNoticeLook, [this] { return is_over_; })) {
            const auto lasting = std::ranges::find_if(
                waits_, [](const Entry& one) { return Clock::now() - one.began >= kNoticeAfter; });
            if (lasting != waits_.end()) {
                tell(lasting->sentence);
            }
        }
    });
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

void WaitNotices::tell(const std::string& sentence) {
    const auto now = Clock::now();
    std::erase_if(told_, [&](const auto& one) { return now - one.second >= kNoticeAgainAfter; });
    if (told_.emplace(sentence, now).second) {
        listener_(sentence);
    }
}

Wait::Wait(const std::string& english, const std::string& chinese) : notices_(notices_of_thread()) {
    if (notices_ == nullptr) {
        return;
    }
    const std::scoped_lock lock(notices_->mutex_);
    notices_->waits_.push_front(
        {notices_->chinese_ ? chinese : english, WaitNotices::Clock::now()});
    entry_ = notices_->waits_.begin();
    if (!notices_->thread_.joinable()) {
        notices_->start_thread();
    }
}

Wait::~Wait() {
    if (notices_ != nullptr) {
        const std::scoped_lock lock(notices_->mutex_);
        notices_->waits_.erase(entry_);
    }
}

void Wait::restart() {
    if (notices_ != nullptr) {
        const std::scoped_lock lock(notices_->mutex_);
        entry_->began = WaitNotices::Clock::now();
    }
}

void announce_lagging_node(std::uint64_t height) {
    WaitNotices::announce(
        fmt::format("waiting for the node to reach block {0}; see `sanquan status`", height),
        fmt::format("正在等待节点到达区块 {0}；见 `sanquan status`", height));
}

}  // namespace sanquan::inline support
