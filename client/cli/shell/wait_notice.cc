#include "client/cli/shell/wait_notice.h"

#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <iostream>
#include <tuple>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/cli/shell/record_json.h"
#include "client/lib/request_observer.h"

namespace sanquan::cli {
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
    if (request.target.starts_with("/v1/transactions?")) {
        return std::make_shared<Wait>("waiting for " + name + " to confirm the transaction",
                                      "正在等待 " + name + " 确认本次提交");
    }
    return std::make_shared<Wait>("waiting for " + name + " to answer",
                                  "正在等待 " + name + " 应答");
}

}  // namespace

WaitNotices::WaitNotices(const Context& context)
    : chinese_(context.chinese),
      outer_(std::exchange(notices_of_thread(), context.json ? nullptr : this)) {
    client::request_observer() = context.json ? nullptr : &wait_for_answer;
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
        // It replaces a line of progress. std::cerr would first flush std::cout, which belongs to the command's thread.
        const std::string line = (::isatty(STDERR_FILENO) == 1 ? "\r\x1b[K" : "") + sentence + '\n';
        std::ignore = ::write(STDERR_FILENO, line.data(), line.size());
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

Wait wait_for_input() {
    return {"waiting for standard input; Ctrl-D ends it", "正在等待标准输入；按 Ctrl-D 结束输入"};
}

void await_input_of(const std::vector<std::string>& files) {
    if (std::ranges::count(files, "-") > 0) {
        const Wait wait = wait_for_input();
        std::cin.peek();
    }
}

void announce_lagging_node(std::uint64_t height) {
    WaitNotices::announce(
        fmt::format("waiting for the node to reach block {0}; see `sanquan status`", height),
        fmt::format("正在等待节点到达区块 {0}；见 `sanquan status`", height));
}

}  // namespace sanquan::cli
