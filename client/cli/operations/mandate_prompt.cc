// A mandate without limits lets one key of the broker empty its client. People are asked for them; scripts are warned.

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <sstream>
#include <string_view>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/operation_fields.h"
#include "client/support/reader.h"
#include "ledger/base/assert.h"
#include "ledger/model/mandate_limits.h"

namespace sanquan::cli {
namespace {

// A script that was started from a terminal must not wait for ever.
constexpr int kPromptTimeoutMs = 60'000;

struct MandateLimit {
    std::string_view field;
    std::string_view side;
    const char* question;
    const char* question_zh;
    const char* warning;
    const char* warning_zh;
};

constexpr auto kMandateLimits = std::to_array<MandateLimit>({
    {"total", "may_buy", "Total of all purchases, such as 125.00:CNY",
     "买入总额上限，如 125.00:CNY",
     "warning: without --total (rules version 2), the broker can spend your whole balance",
     "警告：未指定 --total（需规则版本 2），受托方可动用本方全部余额"},
    {"assets", "may_buy", "Codes of the assets, separated by spaces", "资产编码，以空格分隔",
     "warning: without --asset, the broker can buy you any asset, even a worthless one",
     "警告：未指定 --asset，受托方可代为买入任何资产，包括毫无价值的资产"},
    {"price_min", "may_sell", "Lowest selling price, such as 125.00:CNY", "卖出底价，如 125.00:CNY",
     "warning: without --price-min, the broker can sell your assets for next to nothing",
     "警告：未指定 --price-min，受托方可以极低价格卖出本方资产"},
});

std::size_t index_of_field(const TypedFields& typed, std::string_view path) {
    const auto& fields = typed.command->fields;
    const auto found = std::ranges::find(fields, path, &FieldFlag::path);
    SANQUAN_ASSERT(found != fields.end());
    return static_cast<std::size_t>(found - fields.begin());
}

bool ledger_lacks_totals(Context& context) {
    auto ledger = open_ledger(context, "");
    if (!ledger) {
        return false;
    }
    const auto status = api::get_status(*ledger);
    return status && (!status->has_rules() || status->rules() == 1);
}

}  // namespace

void ask_mandate_limits(Context& context, TypedFields& typed) {
    if (context.json || ::tcgetpgrp(STDIN_FILENO) != ::getpgrp() || ::isatty(STDOUT_FILENO) == 0 ||
        ::isatty(STDERR_FILENO) == 0) {
        return;
    }
    for (const MandateLimit& limit : kMandateLimits) {
        auto& values = typed.values[index_of_field(typed, limit.field)];
        if (!values.empty() || typed.flags[index_of_field(typed, limit.side)] == 0 ||
            (limit.field == "total" && ledger_lacks_totals(context))) {
            continue;
        }
        std::cerr << context.say("{0} (Enter, or a minute's silence: no limit): ",
                                 "{1}（直接回车或一分钟内未输入则不限）：", limit.question,
                                 limit.question_zh);
        pollfd input{STDIN_FILENO, POLLIN, 0};
        std::string line;
        if (::poll(&input, 1, kPromptTimeoutMs) != 1 || !std::getline(std::cin, line)) {
            std::cerr << '\n';
            return;
        }
        std::istringstream words(line);
        for (std::string word; words >> word;) {
            values.push_back(word);
        }
        if (limit.field != "assets" && values.size() == 2) {
            values = {values[0] + ' ' + values[1]};  // "125.00 CNY"
        }
        std::ranges::sort(values);
    }
}

std::vector<std::string> mandate_warnings(const Context& context, const wire::GrantMandate& terms) {
    const std::string missing = missing_limits(terms);
    std::vector<std::string> warnings;
    for (const MandateLimit& limit : kMandateLimits) {
        if (missing.find(limit.field) != std::string::npos) {
            warnings.emplace_back(context.say(limit.warning, limit.warning_zh));
        }
    }
    return warnings;
}

}  // namespace sanquan::cli
