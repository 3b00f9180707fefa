// Minor units with a sign, because a refund counts against sales. Pure.
#pragma once

#include <string>

#include "ledger/base/amount.h"
#include "node/reports/journal/table.h"

namespace sanquan::accounting {

// Only amounts that pass contracts::is_bookable are added up, so it cannot overflow.
__extension__ using Sum = __int128;

inline Sum sum_of(Amount amount) {
    Sum sum = 0;
    for (const char byte : amount.encode()) {
        sum = (sum * 256) + static_cast<unsigned char>(byte);
    }
    return sum;
}

inline Amount magnitude_of(Sum sum) {
    Bytes bytes;
    for (Sum rest = sum < 0 ? -sum : sum; rest != 0; rest /= 256) {
        bytes.insert(bytes.begin(), static_cast<char>(rest % 256));
    }
    return *Amount::decode(bytes);
}

inline journal::Cell sum_cell(Sum sum, bool applies = true) {
    return applies ? std::string(sum < 0 ? "-" : "").append(magnitude_of(sum).to_string()) : "";
}

}  // namespace sanquan::accounting
