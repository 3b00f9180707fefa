#include "client/seller/delivery/buyer_limits.h"

#include <algorithm>

namespace sanquan::seller {
namespace {

// BOUND: a table that reaches this size starts afresh.
constexpr std::size_t kLimitEntriesMax = 20'000;

}  // namespace

void BuyerLimits::recognise(const KeyId& key, const std::string& buyer) {
    const std::scoped_lock lock(mutex_);
    if (buyers_.size() >= kLimitEntriesMax) {
        buyers_.clear();
    }
    buyers_[key] = buyer;
}

Status BuyerLimits::take_request(const std::string& peer, const KeyId* key, SteadyTime now) {
    const std::scoped_lock lock(mutex_);
    if (buckets_.size() >= kLimitEntriesMax) {
        buckets_.clear();
    }
    const auto buyer = key == nullptr ? buyers_.end() : buyers_.find(*key);
    const bool is_known = buyer != buyers_.end();
    Bucket& bucket = buckets_[is_known ? buyer->second : peer];
    const std::chrono::duration<double> elapsed = std::max(now, bucket.filled) - bucket.filled;
    const double rate = is_known ? kBuyerRequestsPerSecond : kStrangerRequestsPerSecond;
    bucket = {std::min(kBurst, bucket.tokens + (elapsed.count() * rate)),
              std::max(now, bucket.filled)};
    if (bucket.tokens < 1) {
        return fail(Code::kRateLimited, "too many requests");
    }
    bucket.tokens -= 1;
    return {};
}

Result<std::shared_ptr<void>> BuyerLimits::take_download(const std::string& buyer) {
    const std::scoped_lock lock(mutex_);
    if (downloads_.count(buyer) >= downloads_max_) {
        return fail(Code::kRateLimited,
                    "a buyer may run " + std::to_string(downloads_max_) + " downloads at once");
    }
    return std::shared_ptr<void>(this, [this, entry = downloads_.insert(buyer)](void* /*self*/) {
        const std::scoped_lock again(mutex_);
        downloads_.erase(entry);
    });
}

std::size_t BuyerLimits::downloads() const {
    const std::scoped_lock lock(mutex_);
    return downloads_.size();
}

}  // namespace sanquan::seller
