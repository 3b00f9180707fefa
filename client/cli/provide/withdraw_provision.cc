// `sanquan provide --withdraw` and `--withdraw-all`.
#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <iostream>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/provide/commands.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/receipt_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/trade/provide/entrusted_data.h"
#include "client/trade/provide/withdrawal.h"

namespace sanquan::cli {
namespace {

// BOUND: the weight of one transaction.
constexpr std::size_t kJoinedEndingsMax = 48;

// A product of several of the datasets is named once.
std::string endings_text(const Context& context, const std::vector<api::EntrustingEnd>& endings) {
    std::map<std::string, std::string> products;
    std::uint64_t until_ms = 0;
    for (const auto& ending : endings) {
        until_ms = std::max(until_ms, ending.until_ms());
        for (const auto& one : ending.products()) {
            products[one.asset()] = context.say(
                "  {0} stops selling; paid licences: {1}\n", "  {0} 停售；已付费许可 {1} 份\n",
                value_text(context, "title", one.title().json()), one.paid_licences());
        }
    }
    std::string text =
        context.say("The platform will no longer fetch the data, or sell products made from it.\n",
                    "平台公司将不能再获取该数据，也不能再出售以其开发的产品。\n");
    for (const auto& product : products) {
        text += product.second;
    }
    if (std::ranges::any_of(endings, &api::EntrustingEnd::left_off)) {
        text += context.say("  This node cannot list all products and licences.\n",
                            "  该节点未能列出全部产品和许可。\n");
    } else if (until_ms == 0) {
        text += context.say("No paid licence is running.\n", "目前没有有效的已付费许可。\n");
    }
    return until_ms == 0 ? text
                         : text + context.say(
                                      "Paid licences run on, the last until {0}, and you keep what "
                                      "you have earned.\nSubscribers get no further editions, and "
                                      "get their unearned money back.\n",
                                      "已付费的许可继续有效，最迟至 "
                                      "{0}"
                                      "；贵方已得的收益不受影响。\n订阅方不再获得新版次，未履行部分"
                                      "的款项将退回。\n",
                                      date_text({until_ms}, context.zone));
}

class ProvisionEnding {
  public:
    ProvisionEnding(Context& context, trade::Ledger& ledger, const ProvideFlags& flags)
        : context_(context), ledger_(ledger), flags_(flags) {}

    Status add(const std::string& asset, const std::string& party) {
        SANQUAN_TRY_ASSIGN(const auto operations,
                           trade::plan_withdrawal(
                               context_, ledger_,
                               {asset, party,
                                flags_.reason.empty()
                                    ? context_.say("Withdrawn by the provider.", "提供方已撤回。")
                                    : flags_.reason}));
        if (operations.empty()) {
            return {};
        }
        if (batches_.empty() || batches_.back().size() >= kJoinedEndingsMax) {
            batches_.emplace_back();
        }
        batches_.back().insert(batches_.back().end(), operations.begin(), operations.end());
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_provision(ledger_, asset));
        if (const auto provision = answer.provision();
            provision.has_ending() &&
            (party.empty() || party == provision.entrusting().platform())) {
            endings_.push_back(provision.ending());
        }
        return {};
    }

    // `what` and `facts` name the subject for people and for programs.
    Status run(const std::string& what, boost::json::object facts) {
        const auto tell = [&](const char* outcome, const std::string& sentence,
                              boost::json::object shown = {}) {
            shown.insert(facts.begin(), facts.end());
            shown["outcome"] = outcome;
            show(context_, shown, sentence);
            return Status();
        };
        trade::Submission submission{
            .operations = {}, .mode = wire::ATOMIC, .wait = client::Stage::kSealed};
        for (const std::string& owner : flags_.also) {
            SANQUAN_TRY_ASSIGN(submission.cosigners.emplace_back(),
                               organisation_named(context_, owner));
        }
        if (batches_.empty()) {
            return tell("repeated",
                        context_.say("You have already withdrawn {0}.", "此前已撤回 {0}。", what));
        }
        if (endings_.size() == 1) {
            facts["ending"] = endings_.front().json();
        }
        if (!endings_.empty() && !context_.json) {
            std::cout << endings_text(context_, endings_) << std::flush;
        }
        if (flags_.dry_run || (!flags_.yes && can_ask(context_) &&
                               !ask_yes(context_.say("Withdraw {0}?", "是否撤回 {0}？", what)))) {
            return tell("not-signed", context_.say("This would withdraw {0}. Nothing was signed.",
                                                   "本命令将撤回 {0}。未签署任何内容。", what));
        }
        trade::Sent sent;
        for (const auto& batch : batches_) {
            submission.operations = batch;
            SANQUAN_TRY_ASSIGN(sent, ledger_.send(submission));
            if (sent.refusal != Code::kOk) {
                context_.exit = ExitCode::kRefused;
                return tell("refused", receipt_text(context_, sent.answer), sent.answer);
            }
        }
        return tell("withdrawn",
                    context_.say("You have withdrawn {0}.\nThis stops further downloads, but "
                                 "cannot recall earlier ones.",
                                 "已撤回 {0}。\n此后无法再下载，但已下载的副本无法收回。", what),
                    sent.answer);
    }

  private:
    Context& context_;
    trade::Ledger& ledger_;
    const ProvideFlags& flags_;
    std::vector<std::vector<wire::Operation>> batches_;  // a dataset is never split between two
    std::vector<api::EntrustingEnd> endings_;
};

}  // namespace

Status withdraw_provision(Context& context, trade::Ledger& ledger, const ProvideFlags& flags) {
    std::string what = context.directory().asset(flags.withdraw);
    std::string party;
    if (!flags.party.empty()) {
        SANQUAN_TRY_ASSIGN(party, organisation_named(context, flags.party));
        what = context.say("the access of {0} to {1}", "{0} 对 {1} 的访问权",
                           context.directory().organisation(party), what);
    }
    ProvisionEnding ending(context, ledger, flags);
    SANQUAN_TRY(ending.add(flags.withdraw, party));
    return ending.run(what, {{"asset", flags.withdraw}, {"party", party}});
}

Status withdraw_entrusted(Context& context, trade::Ledger& ledger, const ProvideFlags& flags) {
    std::string platform = typed_options(flags.values).platform.text;
    if (!platform.empty()) {
        SANQUAN_TRY_ASSIGN(platform, organisation_named(context, platform));
    }
    SANQUAN_TRY_ASSIGN(const auto provisions, trade::load_entrusted(ledger));
    ProvisionEnding ending(context, ledger, flags);
    boost::json::array assets;
    for (Progress progress(context, context.say("asking the ledger", "正在查询账本"));
         const auto& provision : provisions) {
        if (platform.empty() || platform == provision.entrusting().platform()) {
            SANQUAN_TRY(ending.add(provision.asset(), {}));
            assets.emplace_back(provision.asset());
            progress.update(std::to_string(assets.size()));
        }
    }
    if (assets.empty()) {
        show(context, {{"assets", assets}, {"outcome", "repeated"}},
             context.say("There is no entrusting to end.", "没有可终止的授权运营。"));
        return {};
    }
    return ending.run(
        context.say("the entrusted datasets ({0})", "{0} 个授权运营的数据集", assets.size()),
        {{"assets", assets}, {"party", platform}});
}

}  // namespace sanquan::cli
