#include "contracts/odrl/odrl_time.h"

#include "ledger/base/calendar.h"

namespace sanquan::contracts {

namespace {

// Reads fixed-width numbers and punctuation from the front of a text; `ok` turns false at the first
// surprise.
struct Reader {
    std::string_view rest;
    bool ok = true;

    std::int64_t digits(std::size_t count) {
        if (rest.size() < count) {
            ok = false;
            return 0;
        }
        std::int64_t value = 0;
        for (const char c : rest.substr(0, count)) {
            ok = ok && c >= '0' && c <= '9';
            value = value * 10 + (c - '0');
        }
        rest.remove_prefix(count);
        return value;
    }
    bool take(char expected) {
        if (rest.empty() || rest[0] != expected) {
            return false;
        }
        rest.remove_prefix(1);
        return true;
    }
    void need(char expected) { ok = take(expected) && ok; }
};

// Milliseconds after the decimal point; one to three digits.
std::int64_t read_fraction(Reader& reader) {
    std::int64_t value = 0;
    int digits = 0;
    while (digits < 3 && !reader.rest.empty() && reader.rest[0] >= '0' && reader.rest[0] <= '9') {
        value = value * 10 + reader.digits(1);
        ++digits;
    }
    reader.ok = reader.ok && digits > 0;
    for (; digits < 3; ++digits) {
        value *= 10;
    }
    return value;
}

// Minutes east of Greenwich.
std::int64_t read_zone(Reader& reader) {
    if (reader.take('Z')) {
        return 0;
    }
    const bool west = reader.take('-');
    if (!west) {
        reader.need('+');
    }
    const std::int64_t hours = reader.digits(2);
    reader.need(':');
    const std::int64_t minutes = reader.digits(2);
    reader.ok = reader.ok && hours <= 14 && minutes <= 59;
    const std::int64_t offset = hours * 60 + minutes;
    return west ? -offset : offset;
}

}  // namespace

Result<TimeMs> parse_date_time(std::string_view text) {
    Reader reader{text};
    const std::int64_t year = reader.digits(4);
    reader.need('-');
    const std::int64_t month = reader.digits(2);
    reader.need('-');
    const std::int64_t day = reader.digits(2);
    reader.need('T');
    const std::int64_t hour = reader.digits(2);
    reader.need(':');
    const std::int64_t minute = reader.digits(2);
    reader.need(':');
    const std::int64_t second = reader.digits(2);
    const std::int64_t milliseconds = reader.ok && reader.take('.') ? read_fraction(reader) : 0;
    const std::int64_t zone = read_zone(reader);
    const bool shape = reader.ok && reader.rest.empty() && year >= 1970 && month >= 1 &&
                       month <= 12 && day >= 1 && hour <= 23 && minute <= 59 && second <= 59;
    if (!shape || day > days_in_month(year, month)) {
        return fail(Code::kConstraintMalformed, "not an xsd:dateTime with a time zone");
    }
    const std::int64_t minutes =
        days_since_epoch(year, month, day) * 1'440 + hour * 60 + minute - zone;
    const std::int64_t total = minutes * 60'000 + second * 1'000 + milliseconds;
    if (total < 0) {
        return fail(Code::kConstraintMalformed, "before 1970");
    }
    return TimeMs{static_cast<std::uint64_t>(total)};
}

}  // namespace sanquan::contracts
