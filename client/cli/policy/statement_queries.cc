// `sanquan statements list` and `show`.
#include <cstdint>
#include <iostream>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/form_text.h"
#include "client/cli/policy/notation.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct StatementFlags {
    std::string id;
    std::map<std::string, std::string> filters;  // by the route's parameter
    std::size_t limit = 100;
    std::string as;
};

std::string standing_text(const Context& context, const auto& item) {
    return (item.status() == api::StatementStatus::kOpen ? context.say("OPEN", "待答复")
                                                         : word_text(context, item.status_text())) +
           (item.statement().terms().negative() ? context.say(" (negative)", "（否定结论）") : "");
}

std::string moment_text(const Context& context, std::uint64_t time_ms) {
    return time_ms == 0 ? std::string() : time_text({time_ms}, context.zone);
}

Result<std::string> statements_target(Context& context, const StatementFlags& flags) {
    api::ListStatements request;
    for (const auto& [name, typed] : flags.filters) {
        std::string value = typed;
        if (name == "by") {
            SANQUAN_TRY_ASSIGN(value, organisation_named(context, typed));
        }
        if (name == "subject") {
            SANQUAN_TRY_ASSIGN(value, subject_key(context, typed));
        }
        request.require(name, value);
    }
    return request.target();
}

Status list_statements(Context& context, const StatementFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto target, statements_target(context, flags));
    std::multimap<std::uint64_t, std::vector<std::string>> by_time;
    const auto take = [&](const api::StatementEntry& item) {
        if (context.json) {
            show(context, item.json(), "");
            return;
        }
        const auto record = item.statement();
        const auto terms = record.terms();
        const std::uint64_t end_ms = terms.due_ms() == 0 ? terms.valid_until_ms() : terms.due_ms();
        by_time.insert({record.made_ms(),
                        {visible(item.id()), visible(terms.form()), visible(terms.subject()),
                         visible(record.signer()), standing_text(context, item),
                         moment_text(context, end_ms)}});
    };
    PageWalk walk{target, flags.limit};
    SANQUAN_TRY(walk_pages(context, ledger, walk, &api::StatementPage::statements, take));
    std::vector<std::vector<std::string>> rows = {
        {context.say("id", "编号"), context.say("form", "表单"), context.say("subject", "对象"),
         context.say("signer", "签署方"), context.say("status", "状态"),
         context.say("due or ends", "答复期限或有效期")}};
    for (const auto& entry : by_time) {
        rows.push_back(entry.second);
    }
    if (!context.json) {
        std::cout << (by_time.empty() ? context.say("No matching statements are visible to you.\n",
                                                    "没有本方可见的相关声明。\n")
                                      : table(context, rows));
    }
    if (!context.json && flags.as.empty()) {
        std::cerr << context.say("Without --as, only public statements are listed.\n",
                                 "未指定 --as 时只列出公开声明。\n");
    }
    if (!walk.cursor.empty()) {
        std::cerr << context.say("More may follow. Use --all.\n",
                                 "可能还有更多记录，请使用 --all。\n");
    }
    return {};
}

std::string statement_text(const Context& context, const api::SignedStatement& item,
                           const wire::StatementRecord& record, const wire::RuleRow& row) {
    const auto& terms = record.terms();
    const auto party = [&](const std::string& id) {
        return id.empty() ? id : value_text(context, "party", json::string(id));
    };
    const auto parties = [&](const auto& ids) {
        return value_text(context, "party", json::array(ids.begin(), ids.end()));
    };
    LabelledLines lines(context);
    lines.add("status", "状态", standing_text(context, item));
    lines.add("form", "表单", row.key());
    lines.add("subject", "对象", subject_text(context, terms.subject()));
    lines.add("signer", "签署方", party(record.signer()));
    lines.add("signed", "签署时间", moment_text(context, record.made_ms()));
    lines.add("valid until", "有效期至", moment_text(context, terms.valid_until_ms()));
    lines.add("stop ends", "停止措施结束时间", moment_text(context, item.stop_ends_ms()));
    lines.add("answers", "所答复声明", terms.answers());
    for (const auto& value : terms.values()) {
        const std::string name = visible(value.name());
        const auto* found = field_named(row.form(), name);
        const wire::FormField& field =
            found == nullptr ? wire::FormField::default_instance() : *found;
        const std::string title = field.has_title() ? local_text(context, field.title()) : name;
        lines.add(name.c_str(), title.c_str(), shown_value(context, field, value.value()));
    }
    lines.add("evidence", "证据", to_hex(terms.evidence()));
    lines.add("content", "所审查内容", to_hex(terms.content()));
    lines.add("reference", "业务编号", terms.reference());
    lines.add("addressed to", "接收方", parties(terms.addressees()));
    lines.add("answer due", "答复期限", moment_text(context, terms.due_ms()));
    lines.add("answered by", "已答复方", parties(record.answered_by()));
    lines.add("answered", "答复时间", moment_text(context, record.answered_ms()));
    lines.add("answer", "答复", record.answer());
    lines.add("decision", "决定", record.decision());
    lines.add("ended", "终止时间", moment_text(context, record.ended_ms()));
    lines.add("ended by", "终止方", party(record.ended_by()));
    lines.add("reason", "原因", record.end_reason());
    lines.add("followed by", "后续声明", record.successor());
    return paint(context, 'b', visible(item.id())) + "  " + local_text(context, row.title()) +
           '\n' + lines.text();
}

Status show_statement(Context& context, const StatementFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto item, api::get_signed_statement(ledger, flags.id));
    std::string text;
    if (!context.json) {
        wire::StatementRecord record;
        SANQUAN_TRY(read_record(item.statement().json(), record));
        SANQUAN_TRY_ASSIGN(const auto versions, load_rows(ledger, "form", record.terms().form()));
        text = statement_text(context, item, record, versions.front().row);
    }
    show(context, item.json(), text);
    return {};
}

}  // namespace

void add_statement_queries(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<StatementFlags>();
    auto* group = app.get_subcommand("statements");
    auto* list =
        group->add_command("list", "List the statements that you may read", "列出本方可查阅的声明",
                           "sanquan statements list --status OVERDUE --as regulator");
    const auto filter = [&](const char* flag, const char* parameter, const char* english,
                            const char* chinese) {
        list->add_option_function(
            flag,
            [flags, parameter](const std::string& value) { flags->filters[parameter] = value; },
            context.say(english, chinese));
    };
    filter("--of", "subject", "Only about this asset, organisation, sector or record",
           "仅限该资产、机构、行业或记录");
    filter("--form", "form", "Only this form", "仅限该表单");
    filter("--by", "by", "Only signed by this organisation", "仅限该签署方");
    filter("--status", "status", "Only this status, such as IN_FORCE, OPEN or OVERDUE",
           "仅限该状态，如 IN_FORCE、OPEN、OVERDUE");
    list->add_options({{"--limit", &flags->limit, "Stop after this many (default: 100)",
                        "最多列出的条数（默认 100）", from_to(1, 1'000'000'000)}});
    list->add_flag_callback(
            "--all", [flags] { flags->limit = SIZE_MAX; }, context.say("List them all", "列出全部"))
        ->excludes("--limit");
    on_call(list, context, [&context, flags] { return list_statements(context, *flags); });

    auto* one = group->add_command("show", "Show a statement and its present status",
                                   "显示声明及其当前状态",
                                   "sanquan statements show STATEMENT --as regulator");
    one->add_options({{"statement", &flags->id, "Statement id", "声明编号", mandatory()}});
    on_call(one, context, [&context, flags] { return show_statement(context, *flags); });
    for (auto* command : {list, one}) {
        command->add_options(
            {{"--as", &flags->as, "Ask as this organisation", "以该机构的身份查询"}});
    }
}

}  // namespace sanquan::cli
