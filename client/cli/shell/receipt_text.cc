#include "client/cli/shell/receipt_text.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <vector>

#include "client/cli/shell/fact_text.h"
#include "client/support/answer.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kFactIndent = 6;

std::string shown_text(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    if (value == nullptr) {
        return {};
    }
    return value->is_string() ? visible(value->get_string()) : json::serialize(*value);
}

std::string outcome_word(const Context& context, const json::object& result, bool is_undone) {
    if (const std::string code = shown_text(result, "code"); code != "OK") {
        return paint(context, 'r', code);
    }
    return is_undone ? paint(context, 'y', context.say("not done", "未执行"))
                     : paint(context, 'g', context.say("OK", "通过"));
}

// `is_undone`: another operation of an ATOMIC transaction was refused, so the facts of this one never came true.
std::string result_text(const Context& context, const json::object& result, std::size_t number,
                        bool is_undone) {
    const std::string code = shown_text(result, "code");
    std::string text = "  [" + std::to_string(number) + "] " +
                       outcome_word(context, result, is_undone) + "  " + shown_text(result, "rule");
    if (const std::string version = shown_text(result, "rule_version"); !version.empty()) {
        text += " v" + version;  // a stranger is not told
    }
    if (const std::string subject = shown_text(result, "subject"); !subject.empty() && !is_undone) {
        text += "  " + subject;
    }
    text += '\n';
    if (code == "OK") {
        return is_undone ? text : text + fact_lines(context, result, "facts", kFactIndent);
    }
    const auto known = find_code(code);
    text.append(kFactIndent, ' ');
    text += refusal_sentence(
        context, result,
        known ? std::string(context.chinese ? info(*known).chinese : info(*known).english)
              : shown_text(result, context.say("en", "zh")));
    text += '\n';
    const auto add = [&](const char* english, const char* chinese, const std::string& lines) {
        text.append(lines.empty() ? "" : context.say(english, chinese)).append(lines);
    };
    add("    facts read:\n", "    判定依据：\n", fact_lines(context, result, "facts", kFactIndent));
    add("    what would pass:\n", "    满足以下条件即可通过：\n",
        fact_lines(context, result, "would_pass", kFactIndent));
    add("    next:\n", "    下一步：\n", known ? refusal_advice(context, *known, result) : "");
    if (!result.contains("facts")) {
        text +=
            context.say("    A party sees the facts with sanquan explain TXID --as ORGANISATION.\n",
                        "    当事方可查看判定依据：sanquan explain 提交编号 --as 机构\n");
    }
    return text;
}

// It counts the results itself, because older nodes do not send the counts.
std::string tally_line(const Context& context, const std::vector<json::object>& results,
                       bool is_undone) {
    const auto refused = static_cast<std::size_t>(std::ranges::count_if(
        results, [](const json::object& result) { return member_text(result, "code") != "OK"; }));
    if (is_undone || refused == results.size()) {
        return paint(
            context, 'r',
            context.say("  not done: no operation took effect\n", "  未执行：所有操作均未生效\n"));
    }
    return results.size() == 1
               ? std::string()
               : context.say("  {0} done, {1} refused\n", "  已执行 {0} 项，被拒绝 {1} 项\n",
                             results.size() - refused, refused);
}

// How far the transaction is.
std::string stage_text(const Context& context, const json::object& answer) {
    std::string stage = shown_text(answer, "stage");
    if (!context.chinese || stage.empty()) {
        return stage;
    }
    const char* chinese = stage == "admitted" ? "已受理"
                          : stage == "final"  ? "已确定"
                          : stage == "sealed" ? "已最终确认，可出具证明"
                                              : "";
    return *chinese == '\0' ? stage : chinese;
}

}  // namespace

std::string receipt_text(const Context& context, const json::object& answer) {
    std::string text;
    if (const std::string id = shown_text(answer, "id"); !id.empty()) {
        text += context.say("transaction {0}\n", "提交编号 {0}\n", id);
    }
    if (const std::string stage = stage_text(context, answer); !stage.empty()) {
        const std::string height = shown_text(answer, "height");
        text += height.empty()
                    ? "  " + stage
                    : context.say("  {0} at height {1}", "  {0}，账本序号 {1}", stage, height);
        if (member_is_true(answer, "duplicate")) {
            text += context.say(" (sent before: this is the first receipt)",
                                "（此前已提交，显示首次回执）");
        }
        text += '\n';
    }
    const auto& receipt = member_object(answer, "receipt");
    if (receipt.empty()) {
        return text;
    }
    const bool is_undone = member_text(receipt, "code") != "OK";
    const auto results = member_objects(receipt, "results");
    if (results.empty()) {
        text.append("  ").append(outcome_word(context, receipt, is_undone)).append("\n");
    }
    for (std::size_t i = 0; i < results.size(); ++i) {
        text += result_text(context, results[i], i, is_undone);
    }
    return text + (answer.contains("stage") ? tally_line(context, results, is_undone)
                                            : context.say("  dry run: nothing was recorded\n",
                                                          "  仅为试运行，未记入账本\n"));
}

std::string receipt_line(const Context& context, const json::object& answer) {
    std::string text = stage_text(context, answer);
    const auto& receipt = member_object(answer, "receipt");
    const bool is_undone = member_text(receipt, "code") != "OK";
    for (const auto& result : member_objects(receipt, "results")) {
        text.append(" ").append(outcome_word(context, result, is_undone));
        if (const std::string subject = shown_text(result, "subject");
            !subject.empty() && !is_undone) {
            text.append(" ").append(subject);
        }
    }
    return text + '\n';
}

}  // namespace sanquan::cli
