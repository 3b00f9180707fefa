#include "ledger/model/fact_names.h"

#include "ledger/display/word_tables.h"

namespace sanquan {

std::string chinese_fact_name(std::string_view name) {
    static const WordList kNames("facts");
    static const auto kEndings = word_rows("fact_endings");
    if (const auto known = kNames.find(name); !known.empty()) {
        return std::string(known);
    }
    if (name.starts_with("payee ")) {
        return std::string(kNames.find("payee")).append(name.substr(name.find(' ')));
    }
    for (const WordRow& ending : kEndings) {
        if (name.ends_with(ending[0])) {
            const auto known = kNames.find(name.substr(0, name.size() - ending[0].size()));
            return known.empty() ? std::string(name) : std::string(known).append(ending[1]);
        }
    }
    // Rule parameters are named as docs/reference/parameters.md lists them.
    return name.find('.') == std::string_view::npos ? std::string(name)
                                                    : std::string("规则参数 ").append(name);
}

}  // namespace sanquan
