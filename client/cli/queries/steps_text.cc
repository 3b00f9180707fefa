#include "client/cli/queries/steps_text.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/cli/shell/fact_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kStepFactIndent = 6;

std::string step_words(const Context& context, const api::Text& words) {
    return visible((context.chinese && !words.zh().empty()) || words.en().empty() ? words.zh()
                                                                                  : words.en());
}

std::string first_signer(const api::SaleStep& step) {
    const auto signers = step.by();
    return signers.empty() ? std::string() : signers.front();
}

std::string alias_of(Context& context, const std::string& organisation) {
    if (const auto profile = context.profile()) {
        for (const client::ProfileOrganisation& known : (*profile)->organisations) {
            if (known.id == organisation) {
                return known.alias;
            }
        }
    }
    return organisation;
}

std::string step_command(Context& context, const api::SaleStep& step) {
    const std::string command = step.command();
    if (command.empty() || step.state() == api::SaleStepState::kBlocked) {
        return {};
    }
    return "      " + visible(command + step_signer_flag(context, step)) + '\n';
}

std::string open_step_text(const Context& context, const api::SaleStep& step) {
    const api::SaleStepState state = step.state();
    const std::string signer = first_signer(step);
    const std::string who =
        signer.empty() ? step_words(context, step.who()) : context.directory().organisation(signer);
    std::string when = context.say("now", "现在");
    if (state == api::SaleStepState::kWaiting) {
        when =
            context.say("from {0}", "自 {0} 起", time_text({step.not_before_ms()}, context.zone));
    } else if (state == api::SaleStepState::kLater) {
        when = context.say("once the data is final", "数据定稿后");
    } else if (state == api::SaleStepState::kBlocked) {
        when = paint(context, 'r', context.say("blocked", "受阻"));
    }
    const std::string heading =
        "  " + when + (who.empty() ? "" : context.say(", {0}", "，{0}", who));
    if (state == api::SaleStepState::kBlocked && step.has_refusal()) {
        const auto refusal = step.refusal();
        const std::string sentence = step_words(context, step.sentence());
        const bool repeats = sentence == (context.chinese ? refusal.zh() : refusal.en());
        return heading + (repeats ? "" : context.say(": ", "：") + sentence) + '\n' +
               step_refusal_text(context, refusal.json());
    }
    const std::string text =
        heading + context.say(": ", "：") + step_words(context, step.sentence()) + '\n';
    return step.has_refusal() && step.step() != "statement"
               ? text + step_refusal_text(context, step.refusal().json())
               : text;
}

Result<std::vector<api::AssetSteps>> load_cases(const Context& context,
                                                client::LedgerClient& ledger,
                                                const std::string& part, std::size_t wanted) {
    std::vector<api::AssetSteps> cases;
    PageWalk walk{api::ListCases().part(part).target(), wanted};
    SANQUAN_TRY(walk_pages(context, ledger, walk, &api::CasePage::cases,
                           [&](const auto& one) { cases.push_back(one); }));
    return cases;
}

}  // namespace

std::string step_signer_flag(Context& context, const api::SaleStep& step) {
    return flag_with("as", alias_of(context, first_signer(step)));
}

bool stops_sale(const api::SaleStep& step) {
    return step.state() == api::SaleStepState::kBlocked && step.step() != "serve";
}

std::vector<api::SaleStep> open_steps(const api::AssetSteps& way) {
    std::vector<api::SaleStep> steps(way.steps().begin(), way.steps().end());
    std::erase_if(steps,
                  [](const auto& step) { return step.state() == api::SaleStepState::kDone; });
    return steps;
}

std::string step_refusal_text(const Context& context, const json::object& refusal) {
    const api::SaleStepRefusal said(api::Part::unchecked(refusal));
    const auto code = find_code(said.code());
    std::string text =
        "    " + paint(context, 'r', visible(said.code())) + ": " +
        refusal_sentence(context, refusal, visible(context.chinese ? said.zh() : said.en())) +
        '\n' + fact_lines(context, refusal, "facts", kStepFactIndent);
    if (const auto wanted = fact_lines(context, refusal, "would_pass", kStepFactIndent);
        !wanted.empty()) {
        text += context.say("    what would pass:\n", "    满足以下条件即可通过：\n") + wanted;
    }
    return code ? text + refusal_advice(context, *code, refusal) : text;
}

std::string steps_text(Context& context, const api::AssetSteps& way) {
    std::string text;
    std::string later;
    std::string command;
    std::string reason;
    auto steps = open_steps(way);
    // Nothing else is worth doing while the sale itself is blocked.
    if (const auto blocked = std::ranges::find_if(steps, stops_sale); blocked != steps.end()) {
        const bool has_reason = blocked->refusal().code() == "REVIEW_NEGATIVE";
        reason = has_reason
                     ? context.say("    The reason: sanquan asset history {0}\n",
                                   "    理由见：sanquan asset history {0}\n", visible(way.code()))
                     : "";
        std::erase_if(steps, [](const auto& step) { return !stops_sale(step); });
    }
    for (const api::SaleStep& step : steps) {
        if (step.state() == api::SaleStepState::kLater && step.step() != "statement") {
            later +=
                (later.empty() ? "" : context.say(", ", "、")) + step_words(context, step.title());
        } else {
            // Steps that one command signs together name it once, after the last of them.
            const std::string next = step_command(context, step);
            text += (next == command ? "" : command) + open_step_text(context, step);
            command = next;
        }
    }
    text += command + reason;
    return later.empty() ? text : text + context.say("  later: {0}\n", "  此后：{0}\n", later);
}

std::string load_asset_steps_text(Context& context, client::LedgerClient& ledger,
                                  const std::string& asset) {
    const auto way = api::get_steps(ledger, asset);
    const std::string steps = way ? steps_text(context, *way) : "";
    return steps.empty()
               ? steps
               : paint(context, 'b', context.say("Next steps:", "尚待办理：")) + '\n' + steps;
}

std::string load_own_steps_text(Context& context, client::LedgerClient& ledger,
                                std::size_t assets_max) {
    const auto cases = load_cases(context, ledger, "seller", assets_max + 1);
    if (!cases) {
        return cases.error().code == Code::kNoSuchResource
                   ? std::string()
                   : context.say("The steps to your sales are unknown: {0}\n",
                                 "无法查询出售进度：{0}\n", text(cases.error().code));
    }
    std::string all;
    for (std::size_t i = 0; i < std::min(cases->size(), assets_max); ++i) {
        const api::AssetSteps& way = (*cases)[i];
        all += paint(context, 'b',
                     context.say("Next steps for {0} ({1}):", "{0}（{1}）尚待办理：",
                                 step_words(context, way.title()), visible(way.code()))) +
               '\n' + steps_text(context, way) + '\n';
    }
    if (cases->size() > assets_max) {
        all += context.say("More of your assets have steps left; use --top NUMBER.\n",
                           "本方还有其他资产尚待办理；请使用 --top 数量。\n");
    }
    return all;
}

bool has_office_cases(const Context& context, client::LedgerClient& ledger) {
    const auto cases = load_cases(context, ledger, "office", 1);
    return cases && !cases->empty();
}

}  // namespace sanquan::cli
