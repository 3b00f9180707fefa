#include "client/cli/queries/steps_text.h"

#include <algorithm>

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

std::string step_words(const Context& context, const json::object& step, std::string_view name) {
    const json::object& words = member_object(step, name);
    const std::string chosen = member_text(words, context.say("en", "zh"));
    return visible(chosen.empty() ? member_text(words, context.say("zh", "en")) : chosen);
}

std::string first_signer(const json::object& step) {
    const auto signers = member_texts(step, "by");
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

std::string step_command(Context& context, const json::object& step) {
    const std::string command = member_text(step, "command");
    if (command.empty() || member_text(step, "state") == "blocked") {
        return {};
    }
    return "      " + visible(command + flag_with("as", alias_of(context, first_signer(step)))) +
           '\n';
}

std::string open_step_text(const Context& context, const json::object& step) {
    const std::string state = member_text(step, "state");
    const std::string signer = first_signer(step);
    const std::string who = signer.empty() ? step_words(context, step, "who")
                                           : context.directory().organisation(signer);
    std::string when = context.say("now", "现在");
    if (state == "waiting") {
        when = context.say("from {0}", "自 {0} 起",
                           time_text({member_number(step, "not_before_ms")}, context.zone));
    } else if (state == "later") {
        when = context.say("once the data is final", "数据定稿后");
    } else if (state == "blocked") {
        when = paint(context, 'r', context.say("blocked", "受阻"));
    }
    const std::string heading =
        "  " + when + (who.empty() ? "" : context.say(", {0}", "，{0}", who));
    if (state == "blocked" && step.contains("refusal")) {
        const json::object& refusal = member_object(step, "refusal");
        const std::string sentence = step_words(context, step, "sentence");
        const bool repeats = sentence == member_text(refusal, context.say("en", "zh"));
        return heading + (repeats ? "" : context.say(": ", "：") + sentence) + '\n' +
               step_refusal_text(context, refusal);
    }
    const std::string text =
        heading + context.say(": ", "：") + step_words(context, step, "sentence") + '\n';
    return step.contains("refusal") && member_text(step, "step") != "statement"
               ? text + step_refusal_text(context, member_object(step, "refusal"))
               : text;
}

Result<std::vector<json::object>> load_cases(const Context& context, client::LedgerClient& ledger,
                                             const std::string& part, std::size_t wanted) {
    std::vector<json::object> cases;
    PageWalk walk{"/v1/steps?part=" + part + '&', "cases", wanted};
    SANQUAN_TRY(walk_pages(context, ledger, walk, [&](const auto& one) { cases.push_back(one); }));
    return cases;
}

}  // namespace

bool stops_sale(const json::object& step) {
    return member_text(step, "state") == "blocked" && member_text(step, "step") != "serve";
}

std::vector<json::object> open_steps(const json::object& way) {
    auto steps = member_objects(way, "steps");
    std::erase_if(steps, [](const auto& step) { return member_text(step, "state") == "done"; });
    return steps;
}

std::string step_refusal_text(const Context& context, const json::object& refusal) {
    const auto code = find_code(member_text(refusal, "code"));
    std::string text = "    " + paint(context, 'r', visible(member_text(refusal, "code"))) + ": " +
                       visible(member_text(refusal, context.say("en", "zh"))) + '\n' +
                       fact_lines(context, refusal, "facts", kStepFactIndent);
    if (const auto wanted = fact_lines(context, refusal, "would_pass", kStepFactIndent);
        !wanted.empty()) {
        text += context.say("    what would pass:\n", "    满足以下条件即可通过：\n") + wanted;
    }
    return code ? text + refusal_advice(context, *code, refusal) : text;
}

std::string steps_text(Context& context, const json::object& way) {
    std::string text;
    std::string later;
    std::string command;
    std::string reason;
    auto steps = open_steps(way);
    // Nothing else is worth doing while the sale itself is blocked.
    if (const auto blocked = std::ranges::find_if(steps, stops_sale); blocked != steps.end()) {
        const bool has_reason = member_text(*blocked, "refusal.code") == "REVIEW_NEGATIVE";
        reason = has_reason ? context.say("    The reason: sanquan asset history {0}\n",
                                          "    理由见：sanquan asset history {0}\n",
                                          visible(member_text(way, "code")))
                            : "";
        std::erase_if(steps, [](const auto& step) { return !stops_sale(step); });
    }
    for (const json::object& step : steps) {
        if (member_text(step, "state") == "later" && member_text(step, "step") != "statement") {
            later +=
                (later.empty() ? "" : context.say(", ", "、")) + step_words(context, step, "title");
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
    const auto way = ledger.get("/v1/assets/" + client::percent_encode(asset) + "/steps");
    const std::string steps = way ? steps_text(context, *way) : "";
    return steps.empty()
               ? steps
               : paint(context, 'b', context.say("Steps to a sale:", "出售前尚待办理：")) + '\n' +
                     steps;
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
        const json::object& way = (*cases)[i];
        all += paint(context, 'b',
                     context.say("Steps to a sale of {0} ({1}):", "出售 {0}（{1}）前尚待办理：",
                                 step_words(context, way, "title"),
                                 visible(member_text(way, "code")))) +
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
