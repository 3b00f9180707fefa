// The state keys of the records in bank.proto, and their bounds.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/codec/bank.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan {

// BOUND: a line, a payout or an account's balance, in minor units. JSON numbers are exact up to nine times as much.
constexpr std::int64_t kBankSumMax = 1'000'000'000'000'000;
// BOUND: a file's record, and the weight of the operation that makes or confirms it.
constexpr int kPayoutsPerFileMax = 1'000;

inline const wire::RegisteredAccount& account_in_force(const wire::BankAccountRecord& record,
                                                       TimeMs now) {
    return record.has_next() && record.next().from_ms() <= now.value ? record.next()
                                                                     : record.current();
}

}  // namespace sanquan

namespace sanquan::keys {

// Padded with zeros, so that keys sort as their numbers do.
inline std::string sortable(std::uint64_t number) {
    const std::string digits = std::to_string(number);
    return std::string(20 - digits.size(), '0').append(digits);
}

inline Bytes custodians(ByteView currency) { return join({"custodians", currency}); }
inline Bytes custody(ByteView currency, ByteView bank) { return join({"custody", currency, bank}); }
inline Bytes bank_line(ByteView currency, ByteView bank, std::uint64_t line) {
    return join({"bank-line", currency, bank, sortable(line)});
}
inline Bytes bank_amendment(ByteView currency, ByteView bank, std::uint64_t line) {
    return join({"bank-amendment", currency, bank, sortable(line)});
}
inline Bytes bank_waiting(ByteView currency, ByteView bank, std::uint64_t line) {
    return join({"bank-waiting", currency, bank, sortable(line)});
}
inline Bytes bank_day(ByteView currency, ByteView bank, std::uint32_t day) {
    return join({"bank-day", currency, bank, sortable(day)});
}
inline Bytes bank_account(ByteView member, ByteView currency) {
    return join({"bank-account", member, currency});
}
inline Bytes payout(ByteView id) { return join({"payout", id}); }
inline Bytes payout_of(ByteView member, TimeMs requested, ByteView id) {
    return join({"payout-of", member, sortable(requested.value), id});
}
inline Bytes payout_open(ByteView currency, ByteView bank, ByteView id) {
    return join({"payout-open", currency, bank, id});
}
inline Bytes payout_file(ByteView currency, ByteView bank, std::uint64_t file) {
    return join({"payout-file", currency, bank, sortable(file)});
}
inline Bytes credit(ByteView bank, ByteView reference) { return join({"credit", bank, reference}); }
inline Bytes correction(ByteView id) { return join({"correction", id}); }
inline Bytes last_correction(ByteView member) { return join({"correction-last", member}); }
inline Bytes bank_debt(ByteView member, ByteView currency) {
    return join({"bank-debt", member, currency});
}

}  // namespace sanquan::keys
