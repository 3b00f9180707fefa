#include "client/cli/sell/sale_questions.h"

#include <algorithm>

#include "client/cli/shell/confirm.h"
#include "client/import/offers/quantities.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {

Status question_doubts(const Context& context, const std::vector<std::string>& doubts,
                       bool may_ask) {
    for (const std::string& doubt : doubts) {
        context.warn(context.say("Warning: {0}", "注意：{0}", visible(doubt)));
    }
    if (doubts.empty() || !may_ask || !can_ask(context) ||
        ask_yes(context.say("Is that what you mean?", "是否确为此意？"))) {
        return {};
    }
    return fail(Code::kBadRequest,
                context.say("nothing was signed; correct the terms, and run the command again",
                            "未签署任何内容；请更正后重新执行"));
}

Status read_chinese_term(const Context& context, trade::SaleOptions& options) {
    // Latin units keep the option's meaning: 6m is minutes here, and months in a table.
    if (std::ranges::all_of(options.term.text, [](unsigned char byte) { return byte <= '~'; })) {
        return {};
    }
    const auto term = imports::read_cell_term({options.term.text}, "", context);
    if (!term) {
        return fail(term.error().code, "--term: " + term.error().context);
    }
    options.term.set(term->option_text());
    return {};
}

Status question_short_term(const Context& context, const trade::SaleOptions& options,
                           bool may_ask) {
    const auto length_ms = parse_duration_ms(options.term.text).value_or(0);
    if (length_ms == 0 || length_ms >= imports::kTermDayMs) {
        return {};
    }
    return question_doubts(
        context,
        {context.say("--term {0} is less than a day; write months and years in days, such as 180d",
                     "--term {0} 不足一天；月和年请折算为天，如 180d", options.term.text)},
        may_ask);
}

}  // namespace sanquan::cli
