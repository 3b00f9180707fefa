#include "ledger/state/read_cache.h"

namespace sanquan {

SharedValue ReadCache::share(ByteView key) const {
    if (answers_.size() >= kAnswersMax || bytes_ >= kBytesMax) {
        keys_ = {};
        answers_.clear();
        bytes_ = 0;
    }
    if (const std::uint32_t known = keys_.find(key); known != KeyNumbers::kAbsent) {
        return answers_[known];
    }
    const SharedValue& answer = answers_.emplace_back(parent_.share(key));
    keys_.add(key);
    bytes_ += answer ? answer->bytes().size() : 0;
    return answer;
}

}  // namespace sanquan
