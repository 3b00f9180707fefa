#include "contracts/policy/vocabulary.h"

#include <algorithm>
#include <array>

namespace sanquan::contracts::policy {
namespace {

constexpr std::string_view kOrderOperands =
    "asset listing order seller buyer mode price purpose destination";

// Settlement, refunds, complaints and votes have no hook, so no row can trap money or prevent its own repeal.
constexpr auto kHooks = std::to_array<HookInfo>({
    {"register", "asset"},
    {"certify", "asset"},
    {"license", "asset"},
    {"aggregate", "asset"},
    {"process", "asset step standard operator outsourced"},
    {"collect", "asset"},
    {"grant", "asset seller buyer purpose destination"},
    {"grant-usage", "asset seller buyer purpose destination"},
    {"use", "asset seller buyer price purpose destination"},
    {"list", "asset listing seller mode price purpose"},
    {"order", kOrderOperands},
    {"deliver", kOrderOperands},
    {"apply", kOrderOperands},
    {"publish", kOrderOperands},
    {"sell", "asset seller buyer price destination"},
    {"bid", "sector"},
    {"attest", "asset form subject"},
    {"revoke-role", "sector target"},
    {"revoke-listing", "asset listing seller mode price purpose"},
});

}  // namespace

const HookInfo* find_hook(std::string_view name) {
    const auto* found = std::ranges::find(kHooks, name, &HookInfo::name);
    return found == kHooks.end() ? nullptr : found;
}

const OperandInfo* find_operand(std::string_view name) {
    const auto* found = std::ranges::find(kOperandInfos, name, &OperandInfo::name);
    return found == kOperandInfos.end() ? nullptr : found;
}

bool knows(const HookInfo& hook, const OperandInfo& operand, RulesVersion rules) {
    const auto is_among = [&](std::string_view operands) {
        return has_word(operands, operand.name) || has_word(operands, operand.source);
    };
    return operand.since <= rules && (operand.source == "sender" || is_among(hook.operands) ||
                                      (rules >= 3 && is_among(hook.operands_3)));
}

std::vector<std::string_view> words_of(std::string_view text) {
    std::vector<std::string_view> words;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(' '), text.size());
        if (end > 0) {
            words.push_back(text.substr(0, end));
        }
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return words;
}

bool has_word(std::string_view text, std::string_view word) {
    return std::ranges::count(words_of(text), word) != 0;
}

}  // namespace sanquan::contracts::policy
