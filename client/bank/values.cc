#include "client/bank/values.h"

#include "client/import/catalogues/text.h"
#include "client/support/directory.h"
#include "ledger/base/amount.h"
#include "ledger/base/number.h"
#include "ledger/display/time_text.h"

namespace sanquan::bank {
namespace {

constexpr std::int64_t kBankDayMs = 86'400'000;

}  // namespace

std::uint32_t day_from_text(std::string_view date) {
    const auto midnight = parse_rfc3339_ms(std::string(date) + "T00:00:00Z");
    return midnight && *midnight > 0 ? static_cast<std::uint32_t>(*midnight / kBankDayMs) : 0;
}

std::uint32_t day_at(TimeMs time) { return day_from_text(date_text(time, Zone{})); }

std::string text_of_day(std::uint32_t day) {
    return date_text(TimeMs{day * std::uint64_t{kBankDayMs}}, Zone{});
}

std::int64_t minor_units(const wire::Money& money) {
    const auto amount = Amount::decode(money.amount());
    return amount ? parse_whole<std::int64_t>(amount->to_string()).value_or(0) : 0;
}

std::string sum_text(const Session& session, std::int64_t sum, const std::string& currency) {
    return session.directory().money(std::to_string(sum), currency);
}

std::string name_key(std::string_view name) { return imports::forms::fold(name); }

bool is_named(const wire::Text& names, std::string_view name) {
    const std::string key = name_key(name);
    return !key.empty() && (key == name_key(names.zh()) || key == name_key(names.en()));
}

std::string plain_account(std::string_view number) {
    std::string plain = imports::forms::fold(number);
    for (char& c : plain) {
        c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    return plain;
}

}  // namespace sanquan::bank
