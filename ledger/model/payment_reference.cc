#include "ledger/model/payment_reference.h"

#include <algorithm>
#include <cstdint>

#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"

namespace sanquan {
namespace {

struct MemoNumber {
    std::string_view letters;
    std::size_t digits;  // with the check digits
};
constexpr MemoNumber kMemberNumber{"SQ", 14};
constexpr MemoNumber kPayoutNumber{"TX", 16};

std::string make_memo_number(const MemoNumber& form, std::string_view seed) {
    const Digest digest = hash(HashAlgorithm::kSha256, {"sanquan-memo/", form.letters, seed});
    std::uint64_t number = 0;
    for (std::size_t i = 2; i < form.digits; ++i) {
        number = (number * 10) + (digest.octets.at(i) % 10U);
    }
    const std::string digits = std::to_string((number * 100) + 98 - (number * 100 % 97));
    return std::string(form.letters).append(form.digits - digits.size(), '0').append(digits);
}

std::vector<std::string> memo_numbers_in(const MemoNumber& form, std::string_view text) {
    std::string plain;
    for (const char c : text) {
        if (c != ' ' && c != '-') {
            plain.push_back(c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c);
        }
    }
    const std::size_t size = form.letters.size() + form.digits;
    std::vector<std::string> found;
    for (std::size_t at = plain.find(form.letters);
         at != std::string::npos && at + size <= plain.size();
         at = plain.find(form.letters, at + 1)) {
        const std::string_view one = std::string_view(plain).substr(at, size);
        const auto number = parse_whole<std::uint64_t>(one.substr(form.letters.size()));
        if (number && *number % 97 == 1 && std::ranges::find(found, one) == found.end()) {
            found.emplace_back(one);
        }
    }
    return found;
}

}  // namespace

std::string payment_reference(std::string_view member) {
    return make_memo_number(kMemberNumber, member);
}

std::string payout_id(std::string_view seed) { return make_memo_number(kPayoutNumber, seed); }

std::vector<std::string> payment_references_in(std::string_view text) {
    return memo_numbers_in(kMemberNumber, text);
}

std::vector<std::string> payout_ids_in(std::string_view text) {
    return memo_numbers_in(kPayoutNumber, text);
}

}  // namespace sanquan
