// `sanquan provide --withdraw`.
#include <boost/json/object.hpp>
#include <string>

#include "client/cli/provide/commands.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/receipt_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/trade/provide/withdrawal.h"

namespace sanquan::cli {

Status withdraw_provision(Context& context, trade::Ledger& ledger, const ProvideFlags& flags) {
    trade::ProvisionWithdrawal request{
        flags.withdraw,
        {},
        flags.reason.empty() ? context.say("Withdrawn by the provider.", "提供方已撤回。")
                             : flags.reason};
    std::string what = context.directory().asset(request.asset);
    if (!flags.party.empty()) {
        SANQUAN_TRY_ASSIGN(request.party, organisation_named(context, flags.party));
        what = context.say("the access of {0} to {1}", "{0} 对 {1} 的访问权",
                           context.directory().organisation(request.party), what);
    }
    trade::Submission submission{
        .operations = {}, .mode = wire::ATOMIC, .wait = client::Stage::kSealed};
    SANQUAN_TRY_ASSIGN(submission.operations, trade::plan_withdrawal(context, ledger, request));
    for (const std::string& owner : flags.also) {
        SANQUAN_TRY_ASSIGN(submission.cosigners.emplace_back(), organisation_named(context, owner));
    }
    const auto tell = [&](const char* outcome, const std::string& sentence,
                          boost::json::object facts = {}) {
        facts.insert({{"asset", request.asset}, {"party", request.party}, {"outcome", outcome}});
        show(context, facts, sentence);
        return Status();
    };
    if (submission.operations.empty()) {
        return tell("repeated",
                    context.say("You have already withdrawn {0}.", "此前已撤回 {0}。", what));
    }
    if (flags.dry_run || (!flags.yes && can_ask(context) &&
                          !ask_yes(context.say("Withdraw {0}?", "是否撤回 {0}？", what)))) {
        return tell("not-signed", context.say("This would withdraw {0}. Nothing was signed.",
                                              "本命令将撤回 {0}。未签署任何内容。", what));
    }
    SANQUAN_TRY_ASSIGN(const auto sent, ledger.send(submission));
    if (sent.refusal != Code::kOk) {
        context.exit = ExitCode::kRefused;
        return tell("refused", receipt_text(context, sent.answer), sent.answer);
    }
    return tell("withdrawn",
                context.say("You have withdrawn {0}.\nThis stops further downloads, but cannot "
                            "recall earlier ones.",
                            "已撤回 {0}。\n此后无法再下载，但已下载的副本无法收回。", what),
                sent.answer);
}

}  // namespace sanquan::cli
