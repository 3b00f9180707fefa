#include "client/seller/health/offer_health.h"

#include <algorithm>

namespace sanquan::seller {

std::chrono::seconds OfferHealth::patience_with(Code found) const {
    if (found == Code::kOk) {
        return probation_;
    }
    return found == Code::kStoreUnavailable ? std::chrono::seconds(kStoreGrace) : kFaultGrace;
}

bool OfferHealth::observe(Code found, SteadyTime now) {
    if (found == Code::kFileNotReady) {  // the file is still being hashed, so nothing is known
        return false;
    }
    const bool fails = found != Code::kOk;
    if (is_failing_ == fails) {
        differs_since_.reset();
        return false;
    }
    const SteadyTime since = differs_since_.value_or(now);
    if (now - since < patience_with(found)) {
        differs_since_ = since;
        return false;
    }
    if (fails) {
        const bool is_relapse = mended_ && now - *mended_ < 2 * kProbationMax;
        probation_ = is_relapse ? std::clamp<std::chrono::seconds>(2 * probation_, kFirstProbation,
                                                                   kProbationMax)
                                : std::chrono::seconds(0);
    } else if (is_failing_.has_value()) {
        mended_ = now;
    }
    is_failing_ = fails;
    differs_since_.reset();
    return true;
}

}  // namespace sanquan::seller
