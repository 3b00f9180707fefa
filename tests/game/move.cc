#include "tests/game/move.h"

#include <google/protobuf/text_format.h>

#include <cctype>
#include <sstream>

#include "ledger/base/amount.h"
#include "ledger/base/assert.h"

namespace sanquan::game {

std::string fill(std::string_view pattern, const std::vector<Word>& words) {
    std::string text;
    std::size_t used = 0;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        if (pattern[i] == '%') {
            text += words.at(used++).text;
        } else if (pattern[i] == '#') {
            text += literal(std::string(32, pattern.at(++i)));
        } else {
            text += pattern[i];
        }
    }
    SANQUAN_ASSERT(used == words.size());
    return text;
}

Move make_move(std::string_view pattern, const std::vector<Word>& words) {
    const std::string text = fill(pattern, words);
    const auto colon = text.find(": ");
    Move move;
    move.sender = text.substr(0, text.find_first_of("+:"));
    std::istringstream parties(text.substr(0, colon));
    for (std::string signer; std::getline(parties, signer, '+');) {
        move.signers.insert(signer);
    }
    SANQUAN_ASSERT(
        google::protobuf::TextFormat::ParseFromString(text.substr(colon + 2), &move.operation));
    return move;
}

Move make_wait(std::uint64_t wait_ms) {
    Move move;
    move.wait_ms = wait_ms;
    return move;
}

std::string literal(std::string_view bytes) {
    std::string text = "\"";
    for (const char c : bytes) {
        const auto octet = static_cast<std::uint8_t>(c);
        if (std::isalnum(octet) != 0 || c == '-' || (c == '/' && text.back() != '/')) {
            text += c;
        } else {
            text += '\\';
            for (const unsigned shift : {6U, 3U, 0U}) {
                text += static_cast<char>('0' + ((octet >> shift) & 7));
            }
        }
    }
    return text + '"';
}

std::string cny(std::uint64_t amount_fen) {
    return fill("{ currency: 'CNY' amount: % }", {literal(Amount(amount_fen).encode())});
}

std::uint64_t fen(std::string_view amount) {
    std::uint64_t value = 0;
    for (const char octet : amount) {
        value = value << 8U | static_cast<std::uint8_t>(octet);
    }
    return value;
}

std::vector<const google::protobuf::FieldDescriptor*> fields_set(
    const google::protobuf::Message& message) {
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    message.GetReflection()->ListFields(message, &fields);
    return fields;
}

void walk(google::protobuf::Message& message,
          const std::function<void(google::protobuf::Message&)>& visit) {
    visit(message);
    const auto& reflection = *message.GetReflection();
    for (const auto* field : fields_set(message)) {
        if (field->message_type() == nullptr) {
            continue;
        }
        if (!field->is_repeated()) {
            walk(*reflection.MutableMessage(&message, field), visit);
            continue;
        }
        for (int i = 0; i < reflection.FieldSize(message, field); ++i) {
            walk(*reflection.MutableRepeatedMessage(&message, field, i), visit);
        }
    }
}

}  // namespace sanquan::game
