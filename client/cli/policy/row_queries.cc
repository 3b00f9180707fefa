// `sanquan forms`, `requirements` and `code-lists`.
#include <boost/json/array.hpp>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/form_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

struct RowQuery {
    std::string table;
    std::string key;
    std::string gate;
    std::string sector;
    std::string as;
};

std::string row_status(const Context& context, const ListedRow& listed) {
    if (listed.item.status() == api::RuleRowEntryStatus::kPending) {
        const std::uint64_t height = listed.item.activation_height();
        return listed.row.retired() ? context.say("retires at height {0}", "停用高度 {0}", height)
                                    : context.say("starts at height {0}", "生效高度 {0}", height);
    }
    if (listed.item.status() == api::RuleRowEntryStatus::kOff) {
        return context.say("off", "未启用");
    }
    return listed.item.status() == api::RuleRowEntryStatus::kRetired
               ? context.say("retired", "已停用")
               : context.say("in force", "有效");
}

std::string rows_table(const Context& context, const std::string& name, const ListedRows& rows) {
    if (rows.empty()) {
        return context.say("No rows match.\n", "没有相符的条目。\n");
    }
    const bool has_gate = name == "requirement";
    std::vector<std::vector<std::string>> cells = {
        {context.say("name", "名称"), context.say("status", "状态"), context.say("sector", "行业"),
         has_gate ? context.say("gate", "环节") : context.say("version", "版本"),
         context.say("title", "标题")}};
    if (name == "price-threshold") {
        cells[0].emplace_back(context.say("amount", "金额"));
    }
    const char* advice = "";
    for (const ListedRow& one : rows) {
        const wire::RuleRow& row = one.row;
        cells.push_back(
            {visible(row.key()), row_status(context, one),
             row.sector().empty() ? context.say("all", "全部") : visible(row.sector()),
             visible(has_gate ? row.requirement().gate() : std::to_string(one.item.version())),
             local_text(context, row.title())});
        if (name == "price-threshold") {
            const Amount amount = Amount::decode(row.threshold().amount()).value_or(Amount());
            cells.back().push_back(row.has_threshold()
                                       ? context.directory().money(amount.to_string(), row.key())
                                       : "");
        }
        if (one.item.status() == api::RuleRowEntryStatus::kOff && row.key() == "sale-valuation") {
            advice =
                *advice != 0
                    ? advice
                    : context.say(
                          "To switch sale-valuation on, propose `sanquan govern policy "
                          "evidence`.\n",
                          "如需启用 sale-valuation，请提案：`sanquan govern policy evidence`。\n");
        } else if (one.item.status() == api::RuleRowEntryStatus::kOff) {
            advice = context.say(
                "To switch the policy's requirements on, propose `sanquan govern policy yunnan`.\n",
                "如需启用政策规定的各项要求，请提案：`sanquan govern policy yunnan`。\n");
        }
    }
    return table(context, cells) + advice;
}

Status list_rows(Context& context, const RowQuery& query) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    SANQUAN_TRY_ASSIGN(auto rows, load_rows(ledger, query.table));
    std::string sector;
    if (!query.sector.empty()) {
        SANQUAN_TRY_ASSIGN(sector, context.directory().sector_code(query.sector));
    }
    std::erase_if(rows, [&](const ListedRow& one) {
        const std::string gates = ' ' + one.row.requirement().gate() + ' ';
        return (!sector.empty() && !one.row.sector().empty() && one.row.sector() != sector) ||
               (!query.gate.empty() && gates.find(' ' + query.gate + ' ') == std::string::npos);
    });
    boost::json::array items;
    for (const ListedRow& one : rows) {
        items.push_back(one.item.json());
    }
    show(context, {{"rows", items}}, rows_table(context, query.table, rows));
    return {};
}

Status show_row(Context& context, const RowQuery& query) {
    if (query.key.empty()) {
        return fail(Code::kBadRequest, context.say("the name is empty", "名称不能为空"));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    SANQUAN_TRY_ASSIGN(const auto versions, load_rows(ledger, query.table, query.key));
    std::string text;
    for (const ListedRow& one : versions) {
        const wire::RuleRow& row = one.row;
        LabelledLines lines(context);
        lines.add("status", "状态", row_status(context, one));
        lines.add("version", "版本", std::to_string(one.item.version()));
        lines.add("sector", "行业",
                  row.sector().empty() ? "" : context.directory().sector(row.sector()));
        lines.add("gate", "环节", row.requirement().gate());
        lines.add("when", "适用条件", shown_condition(context, row.requirement().when()));
        lines.add("needs", "须具备", shown_condition(context, row.requirement().needs()));
        text.append(paint(context, 'b', visible(row.key())))
            .append("  ")
            .append(local_text(context, row.title()))
            .append("\n")
            .append(lines.text());
        if (row.has_form() && !context.json) {
            SANQUAN_TRY_ASSIGN(const auto forms, load_rows(ledger, "form"));
            SANQUAN_TRY_ASSIGN(const auto requirements, load_rows(ledger, "requirement"));
            text += form_text(context, one, forms, requirements);
        }
    }
    show(context, versions.front().item.json(), text);
    return {};
}

Status list_code_lists(Context& context, const RowQuery& query) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    SANQUAN_TRY_ASSIGN(const auto answer, api::list_rule_tables(ledger));
    boost::json::array lists;
    std::string text;
    for (const std::string& name : answer.tables()) {
        if (name != "form" && name != "requirement") {
            lists.emplace_back(name);
            text.append(value_text(context, "", lists.back())) += '\n';
        }
    }
    show(context, {{"tables", lists}}, text);
    return {};
}

struct RowGroup {
    const char* name;
    std::string_view table;  // empty: the user names a code list
    const char* english;
    const char* chinese;
    const char* example;
};

constexpr RowGroup kRowGroups[] = {
    {"forms", "form", "The kinds of statement, who signs them and what they hold",
     "声明的表单：种类、签署方和字段", "risk-assessment"},
    {"requirements", "requirement", "What must be in force before an operation is allowed",
     "各项操作须先满足的要求", "NAME"},
    {"code-lists", "", "Labels, classes, standards and other lists of codes",
     "标签、分类、标准等代码表", "label"},
};

void add_row_group(Subcommand& app, Context& context, const RowGroup& kind) {
    const auto query = std::make_shared<RowQuery>();
    query->table = kind.table;
    const bool is_lists = kind.table.empty();
    auto* group = app.add_subcommand(kind.name, context.say(kind.english, kind.chinese));
    group->require_subcommand(1);
    auto* list = group->add_command("list", "List them all", "列出全部");
    auto* one = group->add_command("show", "Show one in full", "显示其中一项的详情");
    one->add_option("name", is_lists ? query->table : query->key, context.say("Its name", "名称"))
        ->required();
    (is_lists ? one : list)
        ->add_option("--sector", query->sector,
                     context.say("Only what applies in this sector", "仅限适用于该行业的条目"));
    if (kind.table == "requirement") {
        list->add_options({{"--gate", &query->gate, "Only this gate, such as list or deliver",
                            "仅限该环节，如 list、deliver"}});
    }
    for (auto* command : {list, one}) {
        command->add_options(
            {{"--as", &query->as, "Ask as this organisation", "以该机构的身份查询"}});
    }
    const std::string start = std::string("sanquan ") + kind.name;
    list->footer(example_footer(context, start + " list"));
    group->footer(list->get_footer());
    one->footer(example_footer(context, start + " show " + kind.example));
    on_call(list, context, [&context, query, run = is_lists ? list_code_lists : list_rows] {
        return run(context, *query);
    });
    on_call(one, context, [&context, query, run = is_lists ? list_rows : show_row] {
        return run(context, *query);
    });
}

}  // namespace

void add_row_queries(Subcommand& app, Context& context) {
    for (const RowGroup& kind : kRowGroups) {
        add_row_group(app, context, kind);
    }
}

}  // namespace sanquan::cli
