// One client connection: TLS handshake, then requests one after the other until either side closes.
//
// A coroutine on its own strand. Limits are checked before the bytes that they bound are read.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <stop_token>
#include <utility>

#include "node/gateway/http/admission_gate.h"
#include "node/gateway/http/gateway_config.h"
#include "node/gateway/http/router.h"
#include "node/ledger_service.h"

namespace sanquan::node {

class AccessLog;
class EventTexts;

// Requests that are being answered, which a stop lets end. Thread-safe.
class Underway {
  public:
    class Mark {
      public:
        explicit Mark(Underway& all) : all_(&all) { all.add(1); }
        Mark(const Mark&) = delete;
        Mark& operator=(const Mark&) = delete;
        ~Mark() { end(); }
        void end() {
            if (all_ != nullptr) {
                std::exchange(all_, nullptr)->add(-1);
            }
        }

      private:
        Underway* all_;
    };
    // Returns when there is none, or after `limit`.
    void wait_for_none(std::chrono::milliseconds limit) {
        std::unique_lock lock(mutex_);
        none_.wait_for(lock, limit, [this] { return count_ == 0; });
    }

  private:
    void add(int change) {
        const std::lock_guard lock(mutex_);
        count_ += change;
        if (count_ == 0) {
            none_.notify_all();
        }
    }

    std::mutex mutex_;
    std::condition_variable none_;
    int count_ = 0;
};

// What all sessions share; outlives them.
struct SessionShared {
    const Router& router;
    LedgerService& ledger;
    AdmissionGate& gate;
    GatewayLimits limits;
    boost::asio::ssl::context& tls;
    std::shared_ptr<EventTexts> events;
    AccessLog& access_log;

    // Replies may come from the node's threads after the gateway has stopped: they go nowhere then.
    struct Alive {
        std::mutex mutex;
        bool value = true;
    };
    std::shared_ptr<Alive> alive = std::make_shared<Alive>();
    std::shared_ptr<Underway> underway = std::make_shared<Underway>();
    // A stop asks idle sessions and event streams to end, and waits for those that still owe their close_notify.
    std::stop_source stopping = {};
    std::shared_ptr<Underway> unclosed = std::make_shared<Underway>();
};

// Serves `socket`; returns when the connection has ended.
boost::asio::awaitable<void> serve(std::shared_ptr<SessionShared> shared,
                                   boost::asio::ip::tcp::socket socket);

}  // namespace sanquan::node
