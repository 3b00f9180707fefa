// `sanquan stops list`.

#include <memory>
#include <string>

#include "client/api/requests.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/notation.h"
#include "client/cli/queries/answer_text.h"
#include "client/lib/ledger_client.h"
#include "client/support/reader.h"

namespace sanquan::cli {
namespace {

struct StopFlags {
    std::string of;
    std::string as;
};

Status list_stops(Context& context, const StopFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const std::string subject, subject_key(context, flags.of));
    SANQUAN_TRY_ASSIGN(const auto answer, api::ListStops(subject).get_json(ledger));
    const std::string text = context.json ? "" : stops_text(context, answer);
    show(context, answer,
         text.empty() ? context.say("no stop that you may read\n", "没有本方可查阅的停止措施\n")
                      : text);
    return {};
}

}  // namespace

void add_stop_queries(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<StopFlags>();
    auto* list = app.get_subcommand("stops")->add_command(
        "list", "List the stops on an asset, a listing or an organisation",
        "列出针对某项资产、挂牌或机构的停止措施",
        "sanquan stops list --of 530000S0100000001S --as regulator");
    list->add_options({
        {"--of", &flags->of, "The asset, listing, organisation, grant or agreement",
         "资产、挂牌、机构、授权或协议", mandatory()},
        {"--as", &flags->as, "Ask as this organisation", "以该机构的身份查询"},
    });
    on_call(list, context, [&context, flags] { return list_stops(context, *flags); });
}

}  // namespace sanquan::cli
