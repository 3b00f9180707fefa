#include "client/cli/policy/form_text.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/visible.h"
#include "ledger/model/form_words.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kFormLabelWidth = 18;

struct TypeHint {
    wire::FieldType type;
    const char* english;
    const char* chinese;
};

constexpr TypeHint kTypeHints[] = {
    {wire::FIELD_TEXT, "one line of text", "一行文字"},
    {wire::FIELD_NUMBER, "a whole number", "整数"},
    {wire::FIELD_MONEY, "money, such as 125.00:CNY", "金额，如 125.00:CNY"},
    {wire::FIELD_DATE, "a date, such as 2027-01-31 or today", "日期，如 2027-01-31 或今天"},
    {wire::FIELD_FLAG, "yes or no", "是或否"},
    {wire::FIELD_CODE, "a code", "代码"},
    {wire::FIELD_DIGEST, "a digest; for a person, use `sanquan commitment make`",
     "摘要；涉及个人时用 `sanquan commitment make` 生成"},
    {wire::FIELD_ORGANISATION, "an organisation", "机构"},
    {wire::FIELD_RECORD, "the id or key of a ledger record", "账本记录的编号或状态键"},
};

std::string field_hint(const Context& context, const wire::FormField& field) {
    const auto* hint = std::ranges::find(kTypeHints, field.type(), &TypeHint::type);
    std::string text =
        hint == std::end(kTypeHints) ? "" : context.say(hint->english, hint->chinese);
    using Hint = fmt::format_string<const std::string&>;
    const auto add = [&](bool applies, Hint english, Hint chinese, const std::string& value = {}) {
        if (applies) {
            text = context.say("{0}; {1}", "{0}；{1}", text, context.say(english, chinese, value));
        }
    };
    add(!field.list().empty(), "see `sanquan {0}`", "见 `sanquan {0}`",
        field.list() == "sector" ? "record show sector/" : "code-lists show " + field.list());
    add(field.least() > 0, "at least {0}", "不小于 {0}", std::to_string(field.least()));
    add(field.most() > 0, "at most {0}", "不大于 {0}", std::to_string(field.most()));
    add(!field.at_most().empty(), "at most {0}", "不大于 {0}", field.at_most());
    add(field.past(), "not in the future", "不晚于今天");
    add(!field.kinds().empty(), "one of: {0}", "限于：{0}", comma_list(field.kinds()));
    add(!field.actors().empty(), "it must be {0}", "须为{0}",
        actors_text(field.actors(), context.chinese));
    add(!field.form().empty(), "needs a statement in force: {0}", "须有有效声明：{0}",
        field.form());
    add(field.summed(), "adds to the signer's total for the year", "计入签署方的年度累计数");
    add(field.many(), "repeatable", "可多次填写");
    add(field.optional(), "optional", "选填");
    return visible(text);
}

std::string fields_table(const Context& context, const wire::Form& form) {
    std::vector<std::vector<std::string>> rows = {{context.say("field", "字段"),
                                                   context.say("meaning", "含义"),
                                                   context.say("value", "取值")}};
    for (const auto& field : form.fields()) {
        rows.push_back({visible(field.name()), local_text(context, field.title()),
                        field_hint(context, field)});
    }
    return form.fields().empty() ? std::string() : table(context, rows) + '\n';
}

void add_form_notes(const Context& context, const wire::Form& form, LabelledLines& lines) {
    const auto note = [&](bool applies, const char* english, const char* chinese) {
        lines.add("note", "说明", applies ? context.say(english, chinese) : "");
    };
    note(form.unrelated(), "The signer must have no interest in the subject.",
         "签署方不得与对象有利害关系。");
    note(form.ends_on_change(), "It ends when the asset's content changes.",
         "资产内容变更后即失效。");
    note(form.irrevocable(), "The signer cannot take it back.", "签署方不能撤回。");
    note(form.may_be_negative() && form.review() == 0, "Add --negative for an adverse result.",
         "结论为否定时加 --negative。");
    note(form.effect() == wire::ANSWER_ENDS, "It ends the statement that it answers.",
         "被答复的声明随之终止。");
    note(form.effect() == wire::ANSWER_DECIDES,
         "It must wait for all answers, or for their deadline.", "须待各方答复完毕或答复期满。");
    note(form.answer().every_addressee(), "Every addressee must answer.", "每个接收方都须答复。");
    note(form.answer().signer_sets_due(), "Add --due for a later deadline.",
         "可用 --due 设定更晚的答复期限。");
}

std::vector<std::string> requirements_reading(const ListedRows& requirements,
                                              const std::string& form) {
    std::vector<std::string> names;
    for (const ListedRow& one : requirements) {
        std::string words = " ";
        words.append(one.row.requirement().when())
            .append(" ")
            .append(one.row.requirement().needs())
            .append(" ");
        std::ranges::replace_if(
            words, [](char c) { return c == '$' || c == ':' || c == '.'; }, ' ');
        if (one.item.status() == api::RuleRowEntryStatus::kInForce &&
            words.find(' ' + form + ' ') != std::string::npos) {
            names.push_back(one.row.key());
        }
    }
    return names;
}

}  // namespace

void LabelledLines::add(const char* english, const char* chinese, const std::string& value) {
    if (!value.empty()) {
        const std::string label = context_.say(english, chinese);
        const std::size_t used = std::min(display_width(label), kFormLabelWidth - 2);
        text_.append("  ")
            .append(label)
            .append(kFormLabelWidth - used, ' ')
            .append(visible(value)) += '\n';
    }
}

std::string form_text(const Context& context, const ListedRow& listed, const ListedRows& forms,
                      const ListedRows& requirements) {
    const wire::Form& form = listed.row.form();
    const std::string& name = listed.row.key();
    const bool chinese = context.chinese;
    LabelledLines lines(context);
    lines.add("purpose", "用途", local_text(context, form.description()));
    lines.add("about", "对象", subjects_text(form.subjects(), chinese));
    lines.add("answers", "用于答复", comma_list(form.answers()));
    lines.add("signed by", "签署方", value_text(context, "", listed.item.signers().json()));
    lines.add("cosigned by", "会签方", actors_text(form.cosigners(), chinese));
    lines.add("addressed to", "接收方", actors_text(form.addressees(), chinese));
    lines.add("longest term", "最长有效期",
              form.term_ms_max() == 0 ? "" : duration_text(form.term_ms_max(), chinese));
    lines.add("one for each", "区分字段", form.key_field());
    if (form.has_answer()) {
        lines.add("answer due from", "答复方", actors_text(form.answer().by(), chinese));
        lines.add("within", "答复期限",
                  context.say("{0} working days (seconds on a demo network)",
                              "{0} 个工作日（演示网络以秒计）", form.answer().within_periods()));
        lines.add("stand-in", "逾期代办方", actors_text(form.answer().stand_ins(), chinese));
    }
    lines.add("answered with", "答复表单", comma_list(answer_forms(forms, name, false)));
    lines.add("also ended by", "其他可终止方", actors_text(form.enders(), chinese));
    lines.add("visible to", "可查阅方",
              form.readers().empty()
                  ? context.say("those involved and supervisors", "当事各方和监管方")
                  : context.say("those involved and supervisors; also {0}",
                                "当事各方和监管方，以及{0}", actors_text(form.readers(), chinese)));
    lines.add("requirements", "相关要求", comma_list(requirements_reading(requirements, name)));
    add_form_notes(context, form, lines);
    return lines.text() + '\n' + fields_table(context, form) +
           visible(
               attest_command(listed.row, form.answers().empty() ? "SUBJECT" : "", "STATEMENT")) +
           " --as SIGNER\n";
}

}  // namespace sanquan::cli
