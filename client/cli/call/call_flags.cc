#include "client/cli/call/call_flags.h"

#include <iostream>

#include "client/cli/buy/receive.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli::call {

void add_call_flags(Subcommand& command, const Context& context, CallFlags& flags) {
    command
        .add_option("listing", flags.listing,
                    context.say("Listing id, from `sanquan market search`",
                                "挂牌编号，见 `sanquan market search`"))
        ->required();
    command
        .add_option("--as", flags.as,
                    context.say("Your organisation (alias or id)", "本方机构（别名或编号）"))
        ->required();
    command.add_option(
        "--limit", flags.limit,
        context.say("The most to spend on this listing in all, such as 10.00:CNY; it is remembered",
                    "在该挂牌上的累计支出上限，如 10.00:CNY；设定后一直有效"));
    command.add_option("--purpose", flags.purpose,
                       context.say("What you will use the data for", "数据的用途"));
    command.add_option("--recipient", flags.recipient,
                       context.say("Who receives the data, if the licence limits that",
                                   "数据接收方（许可对此有限制时填写）"));
    command.add_option("--spatial", flags.spatial,
                       context.say("Where the data is used, if the licence limits that",
                                   "使用地区（许可对此有限制时填写）"));
    command.add_option("--reference", flags.reference,
                       context.say("Your own name for the licence; a new one buys another",
                                   "该许可的业务编号；换用新编号即再次购买"));
    command.add_flag("-y,--yes", flags.yes,
                     context.say("Do not ask for confirmation", "不再询问确认"));
    buy::add_duration_flag(command, "--patience",
                           context.say("How long to keep trying a service or node (default: 30s)",
                                       "卖方服务或节点无应答时的重试时间（默认 30s）"),
                           flags.patience);
}

std::string close_command(const Context& context, const std::string& what, const std::string& as) {
    return "\n    " +
           visible("sanquan" +
                   flag_with("profile",
                             context.profile_dir == "." ? "" : context.profile_dir.string()) +
                   " meters close " + shell_word(what) + flag_with("as", as));
}

void tell(const Context& context, const std::string& text) {
    if (!context.json) {
        std::cerr << text << '\n';
    }
}

}  // namespace sanquan::cli::call
