#include "client/import/datasets/normalise.h"

#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/crypto/digest.h"

namespace sanquan::imports {
namespace {

// Length of the UTF-8 sequence that `lead` begins; 1 for stray bytes.
std::size_t sequence_length(unsigned char lead) {
    return lead < 0x80 ? 1 : lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : lead >= 0xc0 ? 2 : 1;
}

// The characters that a ledger name may hold, one by one; others become a blank.
std::string keep_admissible(const std::string& value) {
    std::string kept;
    for (std::size_t i = 0; i < value.size();) {
        if (value[i] >= ' ' && value[i] <= '~') {
            kept += value[i++];
            continue;
        }
        const std::size_t length =
            std::min(sequence_length(static_cast<unsigned char>(value[i])), value.size() - i);
        const std::string one = value.substr(i, length);
        kept += check_name(one) ? one : " ";
        i += length;
    }
    return kept;
}

std::string collapse_blanks(const std::string& value) {
    std::string result;
    for (const char c : value) {
        if (c != ' ' || (!result.empty() && result.back() != ' ')) {
            result.push_back(c);
        }
    }
    while (!result.empty() && result.back() == ' ') {
        result.pop_back();
    }
    return result;
}

std::string cut_at_character(std::string value, std::size_t bytes_max) {
    if (value.size() <= bytes_max) {
        return value;
    }
    std::size_t end = bytes_max;
    while (end > 0 && (static_cast<unsigned char>(value[end]) & 0xc0U) == 0x80U) {
        --end;
    }
    value.resize(end);
    return collapse_blanks(value);
}

std::string lower(std::string text) {
    for (char& c : text) {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return text;
}

}  // namespace

std::string released_name(const std::string& value) {
    return cut_at_character(collapse_blanks(keep_admissible(value)), limits::kNameBytesMax);
}

std::string fold_name(const std::string& name) {
    return lower(collapse_blanks(keep_admissible(name)));
}

std::string path_key(const std::vector<std::string>& path) {
    std::string key;
    for (const auto& name : path) {
        key.append(key.empty() ? "" : "\n").append(fold_name(name));
    }
    return key;
}

std::string unclaimed_id(const std::string& key) {
    std::string digits = hash(HashAlgorithm::kSha256, {key}).hex().substr(0, 24);
    for (char& c : digits) {
        c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    return "X-U" + digits;
}

}  // namespace sanquan::imports
