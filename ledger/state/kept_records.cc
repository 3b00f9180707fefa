#include "ledger/state/kept_records.h"

#include <utility>

namespace sanquan {
namespace {

std::size_t size_of_value(const SharedValue& value) { return value ? value->bytes().size() : 0; }

}  // namespace

const SharedValue* KeptRecords::find(ByteView key, std::uint32_t hash) const {
    const std::uint32_t number = keys_.find(key, hash);
    return number == KeyNumbers::kAbsent ? nullptr : &values_[number];
}

void KeptRecords::add(ByteView key, SharedValue value) {
    if (values_.size() >= records_max_ || bytes_ >= kBytesMax) {
        clear();
    }
    SANQUAN_ASSERT(keys_.add(key) == values_.size());
    bytes_ += size_of_value(value);
    values_.push_back(std::move(value));
}

void KeptRecords::update(ByteView key, SharedValue value) {
    const std::uint32_t number = keys_.find(key);
    if (number == KeyNumbers::kAbsent) {
        return;
    }
    bytes_ = bytes_ - size_of_value(values_[number]) + size_of_value(value);
    values_[number] = std::move(value);
    if (bytes_ >= kBytesMax) {
        clear();
    }
}

void KeptRecords::clear() {
    keys_ = {};
    values_.clear();
    bytes_ = 0;
}

}  // namespace sanquan
