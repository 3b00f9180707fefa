// `sanquan holdings`: the user's licences and packages, one row for each asset.
#include <algorithm>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include "client/cli/buy/commands.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/buy/follow.h"
#include "client/trade/buy/holding.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

std::string holding_state(const Context& context, const trade::Holding& holding) {
    if (!holding.has_time_left()) {
        return context.say("ended", "已届满");
    }
    if (holding.has_blocked_by()) {
        return context.say("barred: {0}", "不可用：{0}", visible(holding.blocked_by()));
    }
    return holding.time < trade::renewal_time(holding) ? context.say("running", "有效")
                                                       : context.say("ends soon", "即将届满");
}

std::string bar_sentence(const Context& context, const BuyerFlags& flags, Code bar) {
    // This code's own sentence is meant for the owner.
    if (bar == Code::kContentWithdrawn) {
        return context.say(
            "A person has withdrawn consent. Your licence will cover the cleaned data. For what "
            "you must delete, see `sanquan waiting{0}`.",
            "有个人撤回了同意，贵方的许可将适用于清理后的数据。须删除的副本见 `sanquan "
            "waiting{0}`。",
            flag_with("as", flags.as));
    }
    return std::string(context.chinese ? info(bar).chinese : info(bar).english);
}

std::vector<std::string> holding_row(const Context& context, const trade::Holding& holding) {
    return {visible(holding.asset()),
            value_text(context, "title", holding.title().json()),
            visible(holding.licence_of(holding.renews()).plan().name()),
            holding_state(context, holding),
            holding.until_ms() == UINT64_MAX ? std::string(context.say("clock stopped", "暂停计时"))
                                             : time_text(holding.until(), context.zone),
            holding.has_uses_left() ? std::to_string(holding.uses_left()) : ""};
}

Status list_holdings(const Context& context, const BuyerFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(const auto holdings, trade::load_holdings(buyer));
    if (context.json) {
        for (const trade::Holding& holding : holdings) {
            show(context, holding.json(), "");
        }
        return {};
    }
    if (holdings.empty()) {
        std::cout << context.say("You hold no licences. `sanquan market search` finds some.\n",
                                 "本方未持有任何许可。可用 `sanquan market search` 查找。\n");
        return {};
    }
    std::vector<std::vector<std::string>> rows{
        {context.say("asset", "资产编码"), context.say("title", "名称"),
         context.say("plan", "套餐"), context.say("state", "状态"),
         context.say("until", "有效期至"), context.say("uses left", "剩余次数")}};
    for (const trade::Holding& holding : holdings) {
        rows.push_back(holding_row(context, holding));
    }
    std::cout << table(context, rows) << std::flush;
    for (const trade::Holding& holding : holdings) {
        if (const auto bar = find_code(holding.blocked_by())) {
            std::cout << context.say("{0}: {1}\n", "{0}：{1}\n", visible(holding.asset()),
                                     bar_sentence(context, flags, *bar))
                      << std::flush;
        }
    }
    const std::string as = flag_with("as", flags.as);
    if (std::ranges::any_of(holdings, [](const auto& one) { return one.has_uses_left(); })) {
        tell(context,
             context.say("Calls that an open meter has reserved are in `sanquan meters{0}`.",
                         "未关闭的计量账户所预留的调用次数，见 `sanquan meters{0}`。", as));
    }
    if (std::ranges::any_of(holdings, [](const auto& one) {
            return !one.renews().empty() && !one.has_blocked_by();
        })) {
        tell(context,
             context.say("To renew: sanquan renew {0}{1}", "续订：sanquan renew {0}{1}",
                         holdings.size() == 1 ? rows[1][0] : context.say("ASSET", "资产编码"), as));
    }
    return {};
}

}  // namespace

void add_holdings(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<BuyerFlags>();
    auto* command =
        app.add_command("holdings", "List your licences and packages, and when they end",
                        "列出本方持有的许可和套餐及其期限", "sanquan holdings --as lake-ferry");
    command->add_options({{"--as", &flags->as, "Your organisation (alias or id)",
                           "本方机构（别名或编号）", mandatory()}});
    on_call(command, context, [&context, flags] {
        return run_as_buyer(context, *flags, [&](trade::Buyer& buyer) {
            return list_holdings(context, *flags, buyer);
        });
    });
}

}  // namespace sanquan::cli::buy
