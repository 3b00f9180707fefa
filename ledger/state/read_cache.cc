#include "ledger/state/read_cache.h"

#include "ledger/state/spread.h"

namespace sanquan {

SharedValue ReadCache::share(ByteView key) const {
    const auto hash = static_cast<std::uint32_t>(spread(key));
    const std::size_t place = hash % kAbsentKeys;
    if (absent_hashes_[place] == hash && absent_[place] == key) {
        return nullptr;
    }
    if (const std::uint32_t known = keys_.find(key, hash); known != KeyNumbers::kAbsent) {
        return answers_[known];
    }
    SharedValue answer = parent_.share(key);
    if (!answer) {
        absent_hashes_[place] = hash;
        absent_[place] = key;
        return nullptr;
    }
    if (answers_.size() >= kAnswersMax || bytes_ >= kBytesMax) {
        keys_ = {};
        answers_.clear();
        bytes_ = 0;
    }
    keys_.add(key);
    answers_.push_back(answer);
    bytes_ += answer->bytes().size();
    return answer;
}

}  // namespace sanquan
