#include "client/inspect/free_text.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <functional>
#include <set>
#include <string_view>

#include "client/inspect/scan/identifiers.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/display/word_tables.h"
#include "ledger/model/case_reason.h"

namespace sanquan::inspect {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

bool is_free_text_field(const std::string& name) {
    static const auto kNames = [] {
        std::set<std::string, std::less<>> names;
        for (const auto& row : word_rows("free_text")) {
            names.emplace(row.front());
        }
        return names;
    }();
    return kNames.contains(name);
}

// A digest, or a sum such as "13800000000 CNY", whose digits may pass for an identifier by chance.
bool is_digest_or_sum(std::string_view text) {
    constexpr std::size_t kDigestDigitsMin = 32;
    constexpr std::size_t kCurrencyLetters = 3;
    constexpr auto kNone = std::string_view::npos;
    const std::size_t gap = text.find_first_not_of("0123456789");
    return is_salted_reason(text) ||
           (text.size() >= kDigestDigitsMin &&
            text.find_first_not_of("0123456789abcdef") == kNone) ||
           (gap != kNone && text[gap] == ' ' && text.size() == gap + 1 + kCurrencyLetters &&
            text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ", gap + 1) == kNone);
}

void search_free_text(const std::string& text, std::vector<PrivateText>& found) {
    if (holds_identifier(text) && !is_digest_or_sum(text)) {
        found.push_back({text});
    }
}

void search_statement_values(const wire::MakeStatement& statement,
                             std::vector<PrivateText>& found) {
    const std::string& form = statement.form();
    const bool is_case =
        form == "case-opening" || form == "alert-referral" || form == "alert-closure";
    for (const wire::Fact& value : statement.values()) {
        if (is_case && value.name() == "reason" && !is_salted_reason(value.value())) {
            found.push_back({.text = value.value(), .is_case_reason = true});
        } else {
            search_free_text(value.value(), found);
        }
    }
}

}  // namespace

std::vector<PrivateText> find_private_texts(ByteView body) {
    std::vector<PrivateText> found;
    wire::TransactionBody parsed;
    if (!parsed.ParseFromArray(body.data(), static_cast<int>(body.size()))) {
        return found;  // no node would take it
    }
    std::vector<const Message*> waiting{&parsed};
    std::vector<const FieldDescriptor*> fields;
    for (std::size_t next = 0; next < waiting.size(); ++next) {
        const Message& message = *waiting[next];
        if (message.GetDescriptor() == wire::MakeStatement::descriptor()) {
            search_statement_values(dynamic_cast<const wire::MakeStatement&>(message), found);
        }
        const auto& reflection = *message.GetReflection();
        reflection.ListFields(message, &fields);
        for (const FieldDescriptor* field : fields) {
            const bool is_list = field->is_repeated();
            const int count = is_list ? reflection.FieldSize(message, field) : 1;
            for (int i = 0; i < count; ++i) {
                if (field->type() == FieldDescriptor::TYPE_MESSAGE) {
                    waiting.push_back(is_list ? &reflection.GetRepeatedMessage(message, field, i)
                                              : &reflection.GetMessage(message, field));
                } else if (field->type() == FieldDescriptor::TYPE_STRING &&
                           is_free_text_field(field->name())) {
                    search_free_text(is_list ? reflection.GetRepeatedString(message, field, i)
                                             : reflection.GetString(message, field),
                                     found);
                }
            }
        }
    }
    return found;
}

}  // namespace sanquan::inspect
