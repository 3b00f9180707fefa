#include "node/gateway/http/event_stream.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <functional>
#include <stop_token>
#include <utility>

#include "ledger/state/read_meter.h"
#include "node/base/wall_clock.h"
#include "node/gateway/http/block_position.h"
#include "node/gateway/http/http_date.h"
#include "node/net/await.h"

namespace sanquan::node {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace json = boost::json;

constexpr auto kKeepAlive = std::chrono::seconds(15);
constexpr auto kLook = std::chrono::seconds(1);  // whether a newcomer has taken the seat
// BOUND: texts that are kept.
constexpr std::size_t kTextBytesMax = 16U << 20U;
constexpr std::size_t kTextsMax = 1'024;
constexpr auto kReplayPause = std::chrono::milliseconds(50);

// Wakes the stream when a block arrives; the node's thread only posts.
struct Bell {
    explicit Bell(const asio::any_io_executor& executor) : timer(executor) {}
    asio::steady_timer timer;
    bool has_rung = false;  // while nobody waited, too
};

// INVARIANT: only the stream owns the bell: the node may hold copies of the listener for longer than the
// io_context lives.
std::function<void()> make_ringer(const SessionShared& shared, const std::shared_ptr<Bell>& bell) {
    return [weak = std::weak_ptr(bell), alive = shared.alive] {
        const std::lock_guard lock(alive->mutex);
        const auto rung = alive->value ? weak.lock() : nullptr;
        if (rung != nullptr) {
            const auto executor = rung->timer.get_executor();
            asio::post(executor, [rung] {
                rung->has_rung = true;
                rung->timer.cancel();
            });
        }
    };
}

class Subscription {
  public:
    Subscription(SessionShared& shared, const std::shared_ptr<Bell>& bell)
        : ledger_(shared.ledger), on_stop_(shared.stopping.get_token(), make_ringer(shared, bell)) {
        handle_ = ledger_.subscribe([ring = make_ringer(shared, bell)](Height) { ring(); });
    }
    Subscription(const Subscription&) = delete;
    Subscription& operator=(const Subscription&) = delete;
    ~Subscription() { ledger_.unsubscribe(handle_); }

  private:
    LedgerService& ledger_;
    std::stop_callback<std::function<void()>> on_stop_;
    std::uint64_t handle_ = 0;
};

// The event of a block; what is read for `payer` alone is charged to it.
Result<EventTexts::Text> read_event(SessionShared& shared, Height height,
                                    const std::string* payer) {
    const ReadAllowance allowance(UINT64_MAX);
    auto event = shared.events->of(shared.ledger, height);
    if (payer != nullptr) {
        shared.gate.charge(*payer, static_cast<double>(allowance.bytes()) / kReadBytesPerToken,
                           AdmissionGate::Clock::now());
    }
    return event;
}

Result<std::string> position_event(const LedgerService& ledger, Height height) {
    SANQUAN_TRY_ASSIGN(const StoredBlock stored, ledger.bare_block(height));
    SANQUAN_TRY_ASSIGN(const auto block, decode<wire::Block>(stored.block, limits::kFrameBytesMax));
    SANQUAN_TRY_ASSIGN(const std::string position, block_position(ledger.chain(), height, block));
    return "event: position\ndata: " + json::serialize(json::object{{"position", position}}) +
           "\n\n";
}

constexpr std::string_view kHead =
    "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-store\r\n"
    "X-Content-Type-Options: nosniff\r\nConnection: close\r\n";

}  // namespace

Result<EventTexts::Text> EventTexts::of(const LedgerService& ledger, Height height) {
    {
        const std::lock_guard lock(mutex_);
        if (const auto found = texts_.find(height); found != texts_.end()) {
            return found->second;
        }
    }
    // Without the lock: whoever reads an old block must not hold up those that wait for the newest. Two may make the same.
    SANQUAN_TRY_ASSIGN(std::string text, render_(ledger, height));
    auto shared = std::make_shared<const std::string>(std::move(text));
    const std::lock_guard lock(mutex_);
    if (!texts_.emplace(height, shared).second) {
        return shared;
    }
    bytes_ += shared->size();
    // The lowest go first: replays of the past do not push out what all are waiting for.
    while (bytes_ > kTextBytesMax || texts_.size() > kTextsMax) {
        bytes_ -= texts_.begin()->second->size();
        texts_.erase(texts_.begin());
    }
    return shared;
}

EventStream::EventStream(Stream& stream, std::shared_ptr<SessionShared> shared, std::string remote,
                         Height after, std::optional<TimeMs> certificate_end)
    : stream_(stream),
      shared_(std::move(shared)),
      budget_("replay " + std::move(remote)),
      start_(shared_->ledger.status().height),
      sent_(after),
      certificate_end_(certificate_end) {}

bool EventStream::has_ended() {
    return !socket().socket().is_open() || shared_->stopping.stop_requested() ||
           (certificate_end_ && *certificate_end_ < wall_clock());
}

asio::awaitable<void> EventStream::run(bool needs_cursor, bool needs_positions) {
    auto bell = std::make_shared<Bell>(stream_.get_executor());
    const Subscription subscription(*shared_, bell);
    std::string head = std::string(kHead) + "Date: " + http_date() + "\r\n\r\n";
    if (needs_cursor) {
        head += "id: " + std::to_string(sent_.value) + "\n\n";
    }
    if (sent_ > start_) {
        head += ": waiting for blocks after " + std::to_string(sent_.value) +
                "; this node is only at height " + std::to_string(start_.value) + "\n\n";
    }
    if (!co_await send(std::move(head))) {
        co_return;
    }
    const Height cursor = sent_;
    std::string told;  // the last alarm
    std::chrono::seconds silent(0);
    while (!has_ended()) {
        bell->has_rung = false;
        const NodeStatus status = shared_->ledger.status();
        if (status.alarm() != told) {
            told = status.alarm();
            const std::string alarm = json::serialize(json::object{{"alarm", told}});
            if (!co_await send("event: alarm\ndata: " + alarm + "\n\n")) {
                co_return;
            }
        }
        if (needs_positions) {
            if (!co_await send_position(std::min(cursor, status.height))) {
                co_return;
            }
        }
        if (!co_await send_up_to(status.height)) {
            co_return;
        }
        if (bell->has_rung) {
            continue;
        }
        socket().expires_never();
        bell->timer.expires_after(kLook);
        auto [woken] = co_await bell->timer.async_wait(kWait);
        if (has_ended()) {
            co_return;
        }
        silent = woken ? std::chrono::seconds(0) : silent + kLook;
        if (silent >= kKeepAlive) {
            silent = std::chrono::seconds(0);
            if (!co_await send(": still here\n\n")) {
                co_return;
            }
        }
    }
}

asio::awaitable<bool> EventStream::send_up_to(Height height) {
    while (sent_ < height) {
        if (has_ended()) {
            co_return false;
        }
        // What lies before the stream's begin is read for this client alone: at the pace of its address.
        const bool is_replay = sent_ < start_;
        if (is_replay && !shared_->gate.spend(budget_, AdmissionGate::Clock::now())) {
            socket().expires_never();
            asio::steady_timer pause(stream_.get_executor(), kReplayPause);
            co_await pause.async_wait(kWait);
            continue;
        }
        const auto event = read_event(*shared_, sent_.next(), is_replay ? &budget_ : nullptr);
        if (!event || !co_await send_text(*event)) {
            co_return false;
        }
        sent_ = sent_.next();
    }
    co_return true;
}

asio::awaitable<bool> EventStream::send_position(Height height) {
    if (std::exchange(named_, height) == height) {
        co_return true;
    }
    auto event = position_event(shared_->ledger, height);
    if (!event) {
        co_return true;  // a node that began with a snapshot may lack the block
    }
    co_return co_await send(*std::move(event));
}

asio::awaitable<bool> EventStream::send_text(EventTexts::Text text) {
    socket().expires_after(shared_->limits.answer);
    auto [error, size] = co_await asio::async_write(stream_, asio::buffer(*text), kWait);
    co_return !error;
}

asio::awaitable<bool> EventStream::send(std::string text) {
    co_return co_await send_text(std::make_shared<const std::string>(std::move(text)));
}

}  // namespace sanquan::node
