// How the statements about a case hold their reason: as a salted digest, whose text stays with the office.
//
// docs/reference/cases.md has the format. Earlier programs signed the text itself. Pure; any thread.
#pragma once

#include <string_view>

namespace sanquan {

constexpr std::string_view kSaltedReasonMark = "salted-";

// Whether the value is the mark and a digest in hexadecimal. Such a value is safe as a file's name.
constexpr bool is_salted_reason(std::string_view value) {
    constexpr std::size_t kDigits = 64;
    return value.starts_with(kSaltedReasonMark) &&
           value.size() == kSaltedReasonMark.size() + kDigits &&
           value.find_first_not_of("0123456789abcdef", kSaltedReasonMark.size()) ==
               std::string_view::npos;
}

}  // namespace sanquan
