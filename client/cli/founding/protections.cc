#include "client/cli/founding/protections.h"

#include "client/api/answers.h"
#include "client/api/requests.h"

namespace sanquan::cli {

Result<bool> is_switched_on(client::LedgerClient& ledger, std::string_view parameter) {
    const auto answer = api::list_records(ledger, fmt::format("parameter/{}", parameter));
    if (!answer) {
        // A ledger that began under earlier rules has no record until the leading group sets one.
        return answer.error().code == Code::kNotFound ? Result<bool>(false)
                                                      : tl::unexpected(answer.error());
    }
    const std::uint64_t next = answer->stamp().height() + 1;
    bool is_on = false;
    for (const auto& entry : answer->records()) {
        SANQUAN_TRY_ASSIGN(const auto record, api::ParameterRecord::read(entry.record().json()));
        for (const auto& version : record.versions()) {
            if (version.activation_height() <= next) {
                is_on = version.value() != 0;
            }
        }
    }
    return is_on;
}

std::string missing_protections(const Context& context, RulesVersion rules, bool is_strict) {
    std::string text;
    if (rules < kNewestRules) {
        text += context.say(
            "Rules version {0} allows harms that version {1} refuses. The guarantees need "
            "version {1}.\n",
            "第 {0} 版规则允许一些第 {1} 版会拒绝的侵害行为，各项保障以第 {1} 版为前提。\n", rules,
            kNewestRules);
    }
    if (!is_strict) {
        text +=
            context.say("This network was made without --strict, so these protections are off:\n",
                        "创建此网络时未使用 --strict，下列保护未启用：\n");
        for (const StrictDuty& duty : kStrictDuties) {
            text += fmt::format("  {} ({})\n", context.say(duty.without, duty.without_zh),
                                duty.parameter);
        }
    }
    return text.empty() ? text : paint(context, 'y', text) + "\n";
}

}  // namespace sanquan::cli
