#include "client/inspect/scan/identifiers.h"

#include <algorithm>

#include "client/inspect/scan/cue.h"
#include "client/inspect/scan/number_checks.h"
#include "client/inspect/scan/plain_form.h"

namespace sanquan::inspect {
namespace {

constexpr std::size_t kCueBytesMax = 24;
constexpr std::uint64_t kWeakHitsMin = 3;
// So many hits count against any word, if they outnumber the other numbers by these odds.
constexpr std::uint64_t kDoubtfulHitsMin = 10;
constexpr std::uint64_t kClearOdds = 4;

// The lengths of the groups in which people type these numbers. The longer of two that begin alike comes first.
constexpr std::string_view kDigitGroupings[] = {"44443", "44442", "44441", "4444", "6444",
                                                "64224", "684",   "3384",  "465",  "344",
                                                "335",   "434",   "443",   "38",   "74"};

using DigitBuffer = std::array<char, 20>;

bool is_alphanumeric(char c) { return is_ascii_digit(c) || is_ascii_letter(c); }

bool is_email_at(std::string_view text, std::size_t sign) {
    const auto is_name = [](char c) {
        return is_alphanumeric(c) || c == '.' || c == '-' || c == '_';
    };
    std::size_t start = sign;
    std::size_t end = sign + 1;
    while (is_name(byte_at(text, start - 1))) {
        --start;
    }
    while (is_name(byte_at(text, end))) {
        ++end;
    }
    while (end > sign + 1 && !is_alphanumeric(text[end - 1])) {
        --end;
    }
    const std::string_view domain = text.substr(sign + 1, end - sign - 1);
    const std::size_t dot = domain.rfind('.');
    if (start == sign || dot == 0 || dot == std::string_view::npos ||
        text.substr(0, start).ends_with("//") || text.substr(start, sign - start) == "git") {
        return false;
    }
    constexpr std::array<std::string_view, 6> kPictures = {"png", "jpg", "jpeg",
                                                           "gif", "svg", "webp"};
    const std::string_view last = domain.substr(dot + 1);
    return last.size() >= 2 && std::ranges::all_of(last, is_ascii_letter) &&
           std::ranges::count(kPictures, last) == 0;
}

// With the X that may end an ID number, if `before` digits precede the group.
std::size_t group_length(std::string_view text, std::size_t at, std::size_t before) {
    const std::size_t length = digits_at(text, at);
    return length +
           (before + length == 17 && ascii_lower(byte_at(text, at + length)) == 'x' ? 1 : 0);
}

// The digits of a number that is written in one piece or in known groups, or none. Moves `at` to its end.
std::string_view take_digits(std::string_view text, std::size_t& at, DigitBuffer& buffer) {
    const std::size_t first = group_length(text, at, 0);
    if (first >= 11 && first < buffer.size()) {
        std::ranges::transform(text.substr(at, first), buffer.begin(), ascii_lower);
        at += first;
        return {buffer.data(), first};
    }
    // A sole trader's tax number, like that of a disability card, is an ID number and two more digits.
    if (const auto head = text.substr(at, kIdNumberDigits);
        first == kIdNumberDigits + 2 && check_id_number(head) == Likeness::kStrong) {
        at += first;
        return head;
    }
    const char gap = byte_at(text, at + first);
    if (first < 3 || (gap != ' ' && gap != '-' && gap != '.') ||
        digits_at(text, at + first + 1) < 3) {
        return {};
    }
    for (const std::string_view grouping : kDigitGroupings) {
        std::size_t next = at;
        std::size_t size = 0;
        const auto take_group = [&](char wanted) {
            const std::size_t length = group_length(text, next, size);
            if (length != static_cast<std::size_t>(wanted - '0') ||
                (size > 0 && text[next - 1] != gap)) {
                return false;
            }
            std::ranges::transform(text.substr(next, length), buffer.data() + size, ascii_lower);
            size += length;
            next += length + 1;
            return true;
        };
        // Two groups around a point are a decimal.
        if ((gap != '.' || grouping.size() > 2) && std::ranges::all_of(grouping, take_group)) {
            at = next - 1;
            return {buffer.data(), size};
        }
    }
    return {};
}

// Where a mobile number would begin after China's calling code, or `start`.
std::size_t after_calling_code(std::string_view text, std::size_t start) {
    const std::string_view rest = text.substr(start);
    const std::size_t code = rest.starts_with("86")     ? 2
                             : rest.starts_with("086")  ? 3
                             : rest.starts_with("0086") ? 4
                                                        : 0;
    const std::size_t at = code == 0 ? 0 : rest.substr(0, code + 3).find_first_not_of(") -", code);
    return byte_at(rest, at) == '1' && digits_at(rest, at) <= 11 ? start + at : start;
}

// Whether what follows makes the digits a decimal or an e-mail address. Programs add .0 or .00 to whole numbers.
bool continues_number(std::string_view rest) {
    const bool has_fraction = rest.starts_with('.') || (rest.starts_with(',') && rest.size() == 3);
    return rest.starts_with('@') ||
           (has_fraction &&
            rest.substr(1, digits_at(rest, 1)).find_first_not_of('0') != std::string_view::npos);
}

// Whether a unit or the rest of a code follows. The 元 of 元谋县 is no unit.
bool has_unit_or_tail(std::string_view rest) {
    if (rest.empty()) {
        return false;
    }
    for (const std::string_view unit : {"元", " 元", "美元", ".00元"}) {
        if (rest.starts_with(unit)) {
            constexpr std::string_view kHanFirstBytes = "\xe4\xe5\xe6\xe7\xe8\xe9";
            return kHanFirstBytes.find(byte_at(rest, unit.size())) == std::string_view::npos;
        }
    }
    return is_ascii_letter(rest[0]) || rest[0] == '%';
}

// Whether the digits are the tail of a code, a link or a negative number.
bool is_attached(std::string_view before) {
    const char last = byte_at(before, before.size() - 1);
    const char earlier = byte_at(before, before.size() - 2);
    return is_ascii_letter(last) || before == "-" ||
           ((last == '-' || last == '_' || last == '=') && is_alphanumeric(earlier)) ||
           (last == '/' && (is_ascii_letter(earlier) || before.starts_with("http")));
}

std::string_view words_before(std::string_view before) {
    std::size_t start = before.size();
    while (start > 0 && before.size() - start < kCueBytesMax &&
           !is_ascii_digit(before[start - 1])) {
        --start;
    }
    return before.substr(start);
}

}  // namespace

void IdentifierTally::add(std::string_view cell, CellType type) {
    bool is_found = false;
    if (cell.size() >= 6 && type != CellType::kDate && type != CellType::kDateTime) {
        std::size_t digits = 0;
        bool has_sign = false;
        bool has_wide = false;
        for (const char c : cell) {
            digits += is_ascii_digit(c) ? 1U : 0U;
            has_sign |= c == '@';
            has_wide |= c == '\xef' || c == '\xe2' || c == '\xe3' || c == '\xc2';
        }
        is_found = has_wide ? add_text(with_narrow_forms(cell), type)
                            : (digits >= 11 || has_sign) && add_text(cell, type);
    }
    if (!is_found && (type == CellType::kInteger || type == CellType::kNumber) && cell != "0") {
        ++quantities_;
    }
}

void IdentifierTally::add_line(std::span<const std::string_view> cells) {
    std::string line;
    for (const std::string_view cell : cells) {
        line.append(cell).append(cell.empty() ? "" : ";");
    }
    add(line, CellType::kString);
}

bool IdentifierTally::add_text(std::string_view text, CellType type) {
    bool is_found = false;
    for (std::size_t at = 0; at < text.size();) {
        if (is_ascii_digit(text[at])) {
            const std::size_t end = add_number(text, at, type);
            is_found |= end > 0;
            at = end > 0 ? end : at + digits_at(text, at);
        } else {
            emails_ += text[at] == '@' && is_email_at(text, at) ? 1U : 0U;
            ++at;
        }
    }
    return is_found;
}

std::size_t IdentifierTally::add_number(std::string_view text, std::size_t start, CellType type) {
    const std::string_view before = text.substr(0, start);
    const bool is_fraction =
        before.ends_with('.')
            ? start == 1 || is_ascii_digit(byte_at(text, start - 2))
            : before.ends_with(',') && start <= 5 && type_of(text) == CellType::kNumber;
    if (is_fraction) {
        return 0;
    }
    std::size_t end = after_calling_code(text, start);
    const bool is_dialled = end > start && before.ends_with('+');
    DigitBuffer buffer{};
    const std::string_view digits = take_digits(text, end, buffer);
    if (digits.empty() ||
        (continues_number(text.substr(end)) && check_id_number(digits) != Likeness::kStrong)) {
        return 0;
    }
    const std::string_view words = words_before(before);
    // Groups in the middle of a list of numbers line up by chance.
    const bool is_listed = before.ends_with(' ') && digits_at(text, start) < kMobileDigits &&
                           is_ascii_digit(byte_at(text, start - 2));
    const Setting setting{.words = words,
                          .is_dialled = is_dialled,
                          .is_doubtful = is_listed || is_attached(before) ||
                                         has_unit_or_tail(text.substr(end)) ||
                                         ends_with_other_cue(words),
                          .is_in_text = type == CellType::kString};
    return add_digits(digits, setting) ? end : 0;
}

bool IdentifierTally::add_digits(std::string_view digits, const Setting& setting) {
    constexpr std::array kChecks = {check_id_number, check_mobile, check_bank_card};
    for (std::size_t kind = 0; kind < kChecks.size(); ++kind) {
        const Likeness likeness = kChecks[kind](digits);
        if (likeness == Likeness::kNone) {
            continue;
        }
        const bool is_strong = likeness == Likeness::kStrong;
        const bool is_sure = (kind == kIdNumberCue && is_strong) ||
                             (kind == kMobileCue && setting.is_dialled) ||
                             cues_in(setting.words)[kind];
        Hits& hits = hits_[kind];
        if (setting.is_doubtful && !is_sure) {
            ++hits.doubtful_passed;
            return true;
        }
        ++hits.passed;
        hits.strong += is_strong ? 1U : 0U;
        hits.sure += is_sure ? 1U : 0U;
        hits.in_text += !is_sure && setting.is_in_text ? 1U : 0U;
        return true;
    }
    add_failure(digits, setting.is_doubtful ? &Hits::doubtful_failed : &Hits::failed);
    return false;
}

void IdentifierTally::add_failure(std::string_view digits, std::uint64_t Hits::* count) {
    // Companies' credit codes begin with 9 and landlines with 0, and both share columns with people's numbers.
    hits_[0].*count += (digits.size() == 15 || digits.size() == 18) && digits[0] != '9' ? 1U : 0U;
    hits_[1].*count += digits.size() == 11 && digits[0] != '0' ? 1U : 0U;
    hits_[2].*count += digits.size() >= 15 ? 1U : 0U;
}

std::array<std::uint64_t, 4> IdentifierTally::counts(std::string_view heading) const {
    const Cues cues = cues_in(heading);
    std::array<std::uint64_t, 4> found = {0, 0, 0, emails_};
    for (std::size_t kind = 0; kind < hits_.size(); ++kind) {
        const Hits& hits = hits_[kind];
        const std::uint64_t all = hits.passed + hits.doubtful_passed;
        const bool is_clear =
            all >= kDoubtfulHitsMin &&
            all > kClearOdds * std::max(hits.failed + hits.doubtful_failed, quantities_);
        const bool is_usual = (!cues[kOtherCue] || hits.in_text > 0) &&
                              hits.passed > std::max(hits.failed, quantities_) &&
                              (hits.strong > 0 || hits.passed >= kWeakHitsMin);
        if (cues[kind] || is_clear) {
            found[kind] = all;
        } else if (is_usual || (kind == kIdNumberCue && hits.strong > hits.failed)) {
            found[kind] = hits.passed;
        } else {
            const bool beats_chance =
                kind == kMobileCue && hits.strong > 0 && kClearOdds * hits.in_text > hits.failed;
            found[kind] = hits.sure + (beats_chance ? hits.in_text : 0);
        }
    }
    return found;
}

bool holds_identifier(std::string_view text) {
    IdentifierTally tally;
    // Repeated, so that a weak check suffices: a doubtful name is better withheld than published.
    for (std::uint64_t i = 0; i < kWeakHitsMin; ++i) {
        tally.add(text, CellType::kString);
    }
    return tally.counts("") != std::array<std::uint64_t, 4>{};
}

}  // namespace sanquan::inspect
