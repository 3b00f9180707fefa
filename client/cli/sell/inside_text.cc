#include "client/cli/sell/inside_text.h"

#include <boost/json/array.hpp>
#include <cstddef>

#include "client/inspect/inspection_text.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/sale_inspection.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kColumnListBytesMax = 400;

std::string column_list(const inspect::Inspection& file) {
    std::string names;
    for (const inspect::Column& column : file.columns) {
        if (names.size() > kColumnListBytesMax) {
            return names + " …";
        }
        names.append(names.empty() ? "" : ", ").append(visible(column.label()));
    }
    return names;
}

std::string privacy_note(const Context& context, const trade::Sale& sale) {
    const inspect::Layout& layout = sale.inside.file.layout;
    const std::string confirm = inspect::dialect_options(
        {.top = layout.dialect.top.value_or(inspect::TopRows{.headings = 1})});
    if (!sale.has_file() || !trade::is_declared_personal(sale)) {
        return layout.hides_columns ? context.say(
                                          "The first row may be data, so it is not published. Add "
                                          "{0} if it holds headings, or --header-rows none.",
                                          "首行可能是数据，因此不予公开。如为表头，请加 "
                                          "{0}；否则请加 --header-rows none。",
                                          confirm)
                                    : "";
    }
    return layout.hides_columns
               ? context.say(
                     "The names of files, sheets and columns stay with you. To publish or promise "
                     "the columns, confirm them with {0}.",
                     "文件名、工作表名和列名均不记入账本。如需公开或承诺各列，请加 {0} 予以确认。",
                     confirm)
               : context.say(
                     "The names of files and sheets stay with you. The columns' names become "
                     "public.",
                     "文件名和工作表名不记入账本，列名将会公开。");
}

std::string promise_preview(const Context& context, const trade::SellingParty& party,
                            const trade::Sale& sale) {
    if (trade::could_promise_columns(party, sale)) {
        return paint(
            context, 'y',
            context.say("none; with --promise-columns, `publish` holds back a broken edition",
                        "无；加 --promise-columns 后，`publish` 将拦下表结构不符的版次"));
    }
    if (!trade::will_change_promise(sale)) {
        return {};
    }
    return sale.options.promise_columns.text == "yes"
               ? context.say("every edition has these columns", "每个版次均含上述各列")
               : context.say("withdrawn; editions may have any columns",
                             "撤回；各版次的列不再受限");
}

std::string broken_promise_advice(const Context& context, const inspect::Inspection& file) {
    if (!file.is_inspected() || file.rows == 0) {
        return context.say(
            "Mend the file. If the period has no data, give --no-data in its place.\n",
            "请修正文件。如本期确无数据，请以 --no-data 代替文件。\n");
    }
    return context.say(
        "If you mean to change the columns, add --new-columns. That changes the promise, and "
        "subscribers are told.\n",
        "如确需变更表结构，请加 --new-columns，届时将更新承诺并告知订阅方。\n");
}

void add_result_json(const inspect::Inspection& result, const trade::Explanations& explanations,
                     boost::json::object& shown) {
    shown["inspection"] = inspect::to_json(result);
    boost::json::object& reasons = shown["explanations"].emplace_object();
    for (const auto& [column, reason] : explanations) {
        reasons[column] = reason;
    }
}

}  // namespace

void add_inside_lines(const Context& context, const trade::SellingParty& party,
                      const trade::Sale& sale, PreviewLines& lines) {
    const trade::SaleInspection& inside = sale.inside;
    if (sale.has_file() && !sale.is_changed) {
        lines.emplace_back(context.say("inspection", "检查结果"),
                           inspect::summary_text(context, inside.file));
        lines.emplace_back(context.say("columns", "列名"), column_list(inside.file));
        lines.emplace_back(context.say("read as", "读取方式"),
                           inspect::dialect_options(inside.file.layout.dialect));
        for (const inspect::Column& column : inside.file.columns) {
            if (column.identifiers == 0) {
                continue;
            }
            const std::string found = inspect::finding_text(context, column);
            const auto reason = inside.explanations.find(column.label());
            lines.emplace_back(context.say("identifiers", "个人标识"),
                               reason == inside.explanations.end()
                                   ? found
                                   : context.say("{0}; you say that they are not personal: {1}",
                                                 "{0}；贵方声明其不属于个人信息：{1}", found,
                                                 visible(reason->second)));
        }
    }
    lines.emplace_back(context.say("privacy", "隐私保护"), privacy_note(context, sale));
    lines.emplace_back(context.say("promise", "表结构承诺"), promise_preview(context, party, sale));
    if (!inside.misfit.empty()) {
        lines.emplace_back(context.say("warning", "注意"), paint(context, 'y', inside.misfit));
    }
}

void add_inside_json(const trade::Sale& sale, boost::json::object& shown) {
    const trade::SaleInspection& inside = sale.inside;
    if (sale.has_file()) {
        add_result_json(inside.file, inside.explanations, shown);
        shown["inspection_signed"] = inside.is_signed;
    }
    if (inside.has_changed_promise) {
        shown["promise_changed"] = true;
    }
    if (!inside.misfit.empty()) {
        shown["warnings"].emplace_array().emplace_back(inside.misfit);
    }
    if (!sale.same_content_as.empty()) {
        shown["same_content_as"] = sale.same_content_as;
    }
}

std::string edition_check_text(const Context& context, const trade::Publication& done) {
    if (!done.check) {
        return {};
    }
    const trade::EditionCheck& check = *done.check;
    std::string findings;
    for (const std::string& sentence : check.findings) {
        findings += "  " + sentence + '\n';
    }
    if (check.refusal != Code::kOk) {
        const CodeInfo& code = info(check.refusal);
        return context.say("{0}: {1}\n{2}{3}", "{0}：{1}\n{2}{3}", code.text,
                           context.chinese ? code.chinese : code.english, findings,
                           check.refusal == Code::kColumnsPromised
                               ? broken_promise_advice(context, check.result)
                               : "");
    }
    std::string said;
    if (!check.change.empty()) {
        said = context.say("The edition's note tells subscribers: {0}\n",
                           "版次说明将告知订阅方：{0}\n", visible(done.edition.note()));
    }
    if (!findings.empty()) {
        said += context.say("Warning, after a comparison with the earlier editions:\n{0}",
                            "注意，与此前版次比较发现：\n{0}", findings);
    }
    return said;
}

void add_edition_check_json(const trade::EditionCheck& check, boost::json::object& shown) {
    add_result_json(check.result, check.explanations, shown);
    shown["warnings"] = boost::json::array(check.findings.begin(), check.findings.end());
}

}  // namespace sanquan::cli
