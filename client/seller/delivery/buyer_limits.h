// How much one buyer, or one address without a known buyer, may ask of the delivery service. Any thread.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "client/support/http/server.h"
#include "ledger/crypto/signature.h"

namespace sanquan::seller {

class BuyerLimits {
  public:
    static constexpr double kBurst = 1'000;
    static constexpr double kBuyerRequestsPerSecond = 100;
    static constexpr double kStrangerRequestsPerSecond = 20;

    explicit BuyerLimits(std::size_t downloads_max) : downloads_max_(downloads_max) {}

    // From now on, requests with this key count against `buyer`. Strangers at its address then cannot lock it out.
    void recognise(const KeyId& key, const std::string& buyer);

    // `key` has signed the request, or is null. kRateLimited.
    Status take_request(const std::string& peer, const KeyId* key, SteadyTime now);

    // The download counts until the result is destroyed, which must happen before this object is. kRateLimited.
    Result<std::shared_ptr<void>> take_download(const std::string& buyer);

    [[nodiscard]] std::size_t downloads() const;

  private:
    struct Bucket {
        double tokens = kBurst;
        SteadyTime filled;
    };

    mutable std::mutex mutex_;
    std::size_t downloads_max_;
    std::map<KeyId, std::string> buyers_;
    std::map<std::string, Bucket> buckets_;
    std::multiset<std::string> downloads_;
};

}  // namespace sanquan::seller
