// Watches the sealed orders that have a key here. It releases a key once the buyer has confirmed the service's own copy,
// logs when the order can be settled, and forgets the key when the order has ended. Any thread; it has one of its own.
#pragma once

#include <condition_variable>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <thread>

#include "client/seller/ledger_link.h"
#include "client/seller/sealed/order_key.h"
#include "client/seller/service_log.h"

namespace sanquan::seller {

class KeyReleaser {
  public:
    // It may take as long as sealing the file.
    using LoadRoot = std::function<Result<MerkleRoot>(const OrderKey&, const std::stop_token&)>;

    KeyReleaser(std::filesystem::path folder, LedgerLink& ledger, ServiceLog& log,
                LoadRoot load_root);

    // As open_order_key(). The order is watched from then on.
    Result<OrderKey> open_key(const OrderKey& wanted);

    // The buyer may confirm soon, so the ledger is asked often, and then ever more rarely.
    void expect_news(const std::string& order);

  private:
    struct Schedule {
        SteadyTime since;
        SteadyTime due;
    };

    // Only the releaser's thread touches this.
    struct Work {
        std::future<Result<MerkleRoot>> finding_root;
        std::optional<MerkleRoot> root;
        std::optional<client::SignedTransaction> release;
        std::uint64_t release_ends_ms = 0;
        bool is_payable = false;
        Code reported = Code::kOk;
    };

    void watch_orders(const std::stop_token& stop);
    std::optional<std::string> await_due_order(const std::stop_token& stop);
    Status look_at(const std::string& order, const std::stop_token& stop);
    Status find_root(const OrderKey& key, Work& work, const std::stop_token& stop);
    Status sign_release(const OrderKey& key, const api::OrderAnswer& answer, Work& work);
    Status release(const std::string& order, const api::OrderAnswer& answer,
                   const std::stop_token& stop);
    Status send(const client::SignedTransaction& transaction, const std::string& order);
    void forget(const std::string& order);

    std::filesystem::path folder_;
    LedgerLink& ledger_;
    ServiceLog& log_;
    LoadRoot load_root_;
    std::mutex keys_mutex_;
    std::mutex mutex_;
    std::condition_variable_any news_;
    bool has_news_ = false;
    std::map<std::string, Schedule> schedules_;
    std::map<std::string, Work> work_;
    std::jthread watcher_;
};

}  // namespace sanquan::seller
