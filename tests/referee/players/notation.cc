#include "tests/referee/players/notation.h"

#include <google/protobuf/text_format.h>

#include <cstring>
#include <stdexcept>

#include "ledger/crypto/digest.h"
#include "tests/game/move.h"
#include "tests/referee/players/playbook.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::referee::players {
namespace {

std::map<Bytes, std::string>& words_by_digest() {
    static std::map<Bytes, std::string> words;
    return words;
}

std::string spell_out(const std::string& word, std::uint64_t now_ms) {
    switch (word[0]) {
        case '@':
            return std::to_string(now_ms + span_ms(word.substr(1)));
        case '~':
            return std::to_string(span_ms(word.substr(1)));
        case '#':
            return game::literal(digest_of(word.substr(1)));
        default:
            return game::cny(std::stoull(word.substr(std::strlen("¥"))));
    }
}

}  // namespace

std::uint64_t span_ms(const std::string& span) {
    static const std::map<std::string, std::uint64_t> kUnits{{"s", game::kSecondMs},
                                                             {"m", 60 * game::kSecondMs},
                                                             {"h", game::kHourMs},
                                                             {"d", game::kDayMs}};
    std::size_t digits = 0;
    const std::uint64_t count = std::stoull(span, &digits);
    return count * kUnits.at(span.substr(digits));
}

Bytes digest_of(const std::string& word) {
    return words_by_digest()
        .try_emplace(hash(HashAlgorithm::kSha256, {word}).bytes(), word)
        .first->first;
}

std::string write_bytes(const Bytes& bytes) {
    return words_by_digest().contains(bytes) ? '#' + words_by_digest().at(bytes)
                                             : game::literal(bytes);
}

Act read_act(std::string line, std::uint64_t now_ms) {
    Texts signers = parts_of(take(line, ": "), "+");
    Act act;
    act.sender = take(signers.at(0), "/");
    if (!signers[0].empty()) {
        act.key = testing::key_of(signers[0]).id().bytes();
    }
    signers[0] = act.sender;
    act.signers.insert(signers.begin(), signers.end());
    for (std::size_t at = 0; (at = line.find_first_of("¥@~#", at)) != std::string::npos;) {
        const std::size_t length = line.find(' ', at) - at;
        const std::string value = spell_out(line.substr(at, length), now_ms);
        line.replace(at, length, value);
        at += value.size();
    }
    if (!google::protobuf::TextFormat::ParseFromString(line, &act.operation) ||
        act.operation.kind_case() == wire::Operation::KIND_NOT_SET) {
        throw std::runtime_error("this is not an operation: " + line);
    }
    return act;
}

}  // namespace sanquan::referee::players
