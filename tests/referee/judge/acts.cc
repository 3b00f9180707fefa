#include "tests/referee/judge/acts.h"

#include <google/protobuf/text_format.h>

#include "ledger/base/assert.h"

namespace sanquan::referee {
namespace {

void read_fields(const google::protobuf::Message& message, Names& texts, Fen& money) {
    if (message.GetDescriptor() == wire::Money::descriptor()) {
        money += fen_in(static_cast<const wire::Money&>(message));
        return;
    }
    const auto& reflection = *message.GetReflection();
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    reflection.ListFields(message, &fields);
    for (const auto* field : fields) {
        const bool is_list = field->is_repeated();
        for (int i = 0; i < (is_list ? reflection.FieldSize(message, field) : 1); ++i) {
            if (field->message_type() != nullptr) {
                read_fields(is_list ? reflection.GetRepeatedMessage(message, field, i)
                                    : reflection.GetMessage(message, field),
                            texts, money);
            } else if (field->type() == google::protobuf::FieldDescriptor::TYPE_STRING) {
                texts.insert(is_list ? reflection.GetRepeatedString(message, field, i)
                                     : reflection.GetString(message, field));
            }
        }
    }
}

}  // namespace

Act make_act(const std::string& sender, std::string_view operation,
             std::initializer_list<std::string> words) {
    std::string text;
    const auto* word = words.begin();
    for (const char letter : operation) {
        if (letter == '%') {
            SANQUAN_ASSERT(word != words.end());
            text += *word++;
        } else if (letter == '#') {
            text.append("'").append(32, 'e').append("'");
        } else {
            text += letter;
        }
    }
    Act act{sender, {sender}, {}};
    SANQUAN_ASSERT(google::protobuf::TextFormat::ParseFromString(text, &act.operation));
    return act;
}

Fen fen_in(const wire::Money& money) {
    std::uint64_t sum = 0;
    for (const char octet : money.amount()) {
        sum = sum << 8U | static_cast<std::uint8_t>(octet);
    }
    return static_cast<Fen>(sum);
}

std::string fact_in(const Receipt& receipt, const std::string& name) {
    const auto fact = receipt.facts.find(name);
    return fact == receipt.facts.end() ? "" : fact->second;
}

Names texts_in(const wire::Operation& operation) {
    Names texts;
    Fen money = 0;
    read_fields(operation, texts, money);
    return texts;
}

Fen money_in(const wire::Operation& operation) {
    Names texts;
    Fen money = 0;
    read_fields(operation, texts, money);
    return money;
}

std::string title_of(const Act& act) {
    return act.sender + "'s " +
           wire::Operation::descriptor()->FindFieldByNumber(act.operation.kind_case())->name();
}

}  // namespace sanquan::referee
