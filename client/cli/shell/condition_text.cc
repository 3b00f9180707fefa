// A requirement holds "50000 CNY" in minor units, which people would read as yuan.

#include <cstddef>
#include <iterator>
#include <sstream>
#include <vector>

#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// Replaces each word that stands before a currency with `rewrite(word, exponent)`.
template <typename Rewrite>
std::string rewrite_amounts(const Context& context, const std::string& condition,
                            const Rewrite& rewrite) {
    std::istringstream stream(condition);
    const std::vector<std::string> words{std::istream_iterator<std::string>(stream), {}};
    std::string text;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const bool is_amount = i + 1 < words.size() && words[i + 1].size() == 3 &&
                               words[i + 1] != "and" &&
                               words[i].find_first_not_of("0123456789.,") == std::string::npos;
        const auto exponent =
            is_amount ? context.directory().exponent(words[i + 1]) : fail(Code::kBadAmount);
        text.append(i == 0 ? "" : " ").append(exponent ? rewrite(words[i], *exponent) : words[i]);
    }
    return text;
}

}  // namespace

std::string ledger_condition(const Context& context, const std::string& typed) {
    std::string spaced = typed;  // other flags write 5.00:CNY
    for (std::size_t i = 1; i + 3 < typed.size(); ++i) {
        if (typed[i] == ':' && typed[i - 1] >= '0' && typed[i - 1] <= '9' &&
            (i + 4 == typed.size() || typed[i + 4] == ' ') &&
            context.directory().exponent(typed.substr(i + 1, 3))) {
            spaced[i] = ' ';
        }
    }
    return rewrite_amounts(context, spaced, [](const std::string& word, unsigned exponent) {
        const auto amount = parse_decimal(word, exponent);
        return amount && word.find('.') != std::string::npos ? amount->to_string() : word;
    });
}

std::string shown_condition(const Context& context, const std::string& condition) {
    return visible(
        rewrite_amounts(context, condition, [](const std::string& word, unsigned exponent) {
            return exponent == 0 ? word : decimal_text(word, exponent);
        }));
}

}  // namespace sanquan::cli
