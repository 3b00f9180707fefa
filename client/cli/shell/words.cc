// Looks up the Chinese words of ledger/display/words/records.tsv for record_text.h.
#include <algorithm>
#include <cctype>
#include <string>
#include <string_view>

#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/visible.h"
#include "ledger/display/word_tables.h"
#include "ledger/model/fact_names.h"

namespace sanquan::cli {
namespace {

std::string_view listed_word(std::string_view english) {
    static const WordList kWords("records");
    return kWords.find(english);
}

}  // namespace

std::string_view chinese_word(std::string_view word) {
    // Receipts write EXCHANGE_MEMBER as exchange-member, and ASSET_CERTIFIED as CERTIFIED.
    std::string name(word);
    std::ranges::transform(name, name.begin(), [](unsigned char letter) {
        return letter == '-' ? '_' : static_cast<char>(std::toupper(letter));
    });
    for (const std::string_view prefix :
         {"", "ASSET_", "DRAFT_", "LISTING_", "OBJECTION_", "PROPOSAL_", "STEP_", "TENDER_"}) {
        if (name.starts_with(prefix)) {
            if (const auto found = listed_word(std::string_view(name).substr(prefix.size()));
                !found.empty()) {
                return found;
            }
        }
    }
    return listed_word(word);
}

std::string word_text(const Context& context, std::string_view word) {
    const std::string_view chinese = context.chinese ? chinese_word(word) : "";
    return visible(chinese.empty() ? word : chinese);
}

std::string field_label(const Context& context, std::string_view field) {
    const std::string_view stem =
        field.ends_with("_ms") ? field.substr(0, field.size() - 3) : field;
    if (!context.chinese) {
        return visible(stem);
    }
    for (const std::string_view name : {field, stem}) {
        if (const auto found = listed_word(name); !found.empty()) {
            return std::string(found);
        }
    }
    return visible(chinese_fact_name(stem));
}

}  // namespace sanquan::cli
