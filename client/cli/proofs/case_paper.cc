#include "client/cli/proofs/case_paper.h"

#include <algorithm>
#include <map>

#include "client/books/report_sheet.h"
#include "client/cli/proofs/case_file.h"
#include "client/import/trades/cell_words.h"

namespace sanquan::cli {
namespace {

books::ReportSheet printed_deals(const Context& context,
                                 const std::vector<books::ReportSheet>& sheets) {
    books::ReportSheet deals =
        with_columns(sheet_named(sheets, "deals"),
                     {{"title", context.say("Data", "数据")},
                      {"time", context.say("Time ({0})", "时间（{0}）", zone_text(context.zone))},
                      {"seller", context.say("Seller", "卖方")},
                      {"buyer", context.say("Buyer", "买方")},
                      {"currency", context.say("Currency", "币种")},
                      {"paid", context.say("Paid", "已付")},
                      {"returned", context.say("Returned", "已退回")},
                      {"held", context.say("Held", "托管中")},
                      {"net", context.say("Net", "净额")}});
    deals.title = paper_word("deals", context.chinese);
    append_totals(deals, sheet_named(sheets, "totals"), paper_word("total", context.chinese));
    return deals;
}

books::ReportSheet printed_rows(const Context& context, const api::Tables& answer,
                                const std::vector<books::ReportSheet>& sheets,
                                const std::vector<bool>& is_trade) {
    std::map<std::string, std::string> titles;
    const books::ReportSheet named = sheet_named(sheets, "titles");
    for (const books::Row& row : named.rows) {
        titles[cell_named(named, row, "asset").text] = cell_named(named, row, "title").text;
    }
    books::ReportSheet printed{
        "rows",
        paper_word("rows", context.chinese),
        {{"id", context.say("Row", "流水号")},
         {"time", context.say("Time ({0})", "时间（{0}）", zone_text(context.zone))},
         {"kind", context.say("Kind", "类型")},
         {"title", context.say("Data", "数据")},
         {"parties", context.say("Parties", "当事方")},
         {"amount", context.say("Amount", "金额")},
         {"proof", context.say("Proof", "证明")}}};
    const books::ReportSheet journal = sheet_named(sheets, "journal");
    const api::ListOfCitedRow rows(case_rows(answer, "journal"));
    const bool has_deals = !case_rows(answer, "deals").empty();
    for (std::size_t i = 0; i < std::min(journal.rows.size(), rows.size()); ++i) {
        const auto cell = [&](const char* name) {
            return cell_named(journal, journal.rows[i], name);
        };
        const std::string asset = cell("asset").text;
        const bool has_sides = !cell("seller").text.empty() && !cell("buyer").text.empty();
        const books::Cell parties{has_sides ? cell("seller").text + " → " + cell("buyer").text
                                            : cell("sender").text};
        books::Cell amount = cell("amount");
        // Every step of an order repeats its price, which the table of deals has once.
        if (has_deals &&
            imports::is_one_of(rows[i].kind(), "order|delivery|acceptance|complaint|voucher")) {
            amount = {};
        } else if (is_figure(amount)) {
            amount.text = cell("currency").text + ' ' + amount.text;
        }
        printed.rows.emplace_back().cells = {
            cell("id"),
            cell("time"),
            cell("kind"),
            {titles.contains(asset) ? titles.at(asset) : asset},
            parties,
            amount,
            {is_trade[i] ? context.say("trade", "交易凭证") : context.say("receipt", "回执")}};
    }
    return printed;
}

}  // namespace

Paper case_paper(const Context& context, const api::Tables& answer,
                 const std::vector<bool>& is_trade) {
    Paper paper{.title = context.say("Case file", "案卷")};
    std::vector<std::string> decisions;
    for (const std::string& line : case_account(context, answer)) {
        const bool is_dated = line.find_first_not_of("0123456789") == 4 && line[4] == '-';
        (is_dated ? decisions : paper.conclusion).push_back(line);
    }
    if (!decisions.empty()) {
        paper.conclusion.push_back(decisions.back());
        decisions.pop_back();
    }
    const auto sheets = books::make_sheets(answer, context, context.zone);
    paper.body = paper_list(paper_word("decisions", context.chinese), decisions) +
                 paper_table(printed_deals(context, sheets)) +
                 paper_table(printed_rows(context, answer, sheets, is_trade));
    return paper;
}

}  // namespace sanquan::cli
