#include "client/bank/statements/captions.h"

#include <algorithm>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/layout.h"
#include "client/support/pattern.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: a pattern recurses for each byte that it matches.
constexpr std::size_t kCaptionBytesMax = 800;
constexpr std::size_t kLabelColumnsMax = 40;

// The cells in lower case between bars, without the blanks that spread 账  号.
std::string caption_text(const imports::SheetRow& row, const imports::SheetRow* values) {
    std::string joined;
    for (std::size_t i = 0; i < row.cells.size() && joined.size() < kCaptionBytesMax; ++i) {
        joined.append(value_at(row, i))
            .append(values == nullptr ? "" : ':' + value_at(*values, i))
            .append("|");
    }
    std::string text = plain_words(joined).substr(0, kCaptionBytesMax);
    for (auto at = text.find(' ', 1); at != std::string::npos; at = text.find(' ', at + 1)) {
        if (!is_ascii(text[at - 1]) && !is_ascii(text[at + 1])) {
            text.erase(at, 1);
        }
    }
    return text;
}

// A Chinese label may be followed by its translation.
Pattern labelled(const std::string& chinese, const std::string& english, const std::string& value) {
    return Pattern(fmt::format(
        R"((?:(?:{})[a-z .'/\[\]]{{0,60}}?|\b(?:{}))(?: ?\([^)0-9]{{0,20}}\))?[ :|\[]{{0,20}}{})",
        chinese, english, value));
}

std::vector<std::pair<Measure, Pattern>> make_figure_patterns() {
    const std::string money =
        R"((?:\d+ ?笔[ ,|]*|\d+\|(?=\d+[.,]))?(?:¥|￥|\$|£|€|人民币|cny|rmb|usd)? ?([-+]?\d+(?:[,.']\d+| \d{3})*(?: ?dr\b)?)(?![\d/-]|[,.]\d| ?笔|年))";
    const std::string count = R"((\d+(?:,\d{3})*)(?!\d|[,.]\d|\|\d+\|))";
    const std::string when = " (?:ledger )?balance(?: (?:as of|as at|on) [^|:]*[|:])?";
    // A side's short word must begin the label or follow "total", because 借贷合计 is not the total of 贷.
    using SideWords = std::pair<const char*, const char*>;
    const char* const all = "(?:合计|总计|累计|汇总|总)";
    const auto total = [&](SideWords side, const char* english) {
        return labelled(fmt::format("{2}(?:{0}|{1}){3}|(?:{0}|(?:^|[ |]|{2}){1}){3}{2}{3}",
                                    side.first, side.second, all, "(?:交易|发生)?(?:金额|额)?"),
                        fmt::format("total {0}(?: amount)?|{0} total", english), money);
    };
    const auto number = [&](SideWords side, const char* english) {
        return labelled(fmt::format("(?:{0}|(?:^|[ |]|{2}){1})(?:交易|发生)?{2}?笔数", side.first,
                                    side.second, all),
                        fmt::format("number of {0}|{0} count", english), count);
    };
    const SideWords in("贷方|收入|转入|存入", "(?:贷|贷记|收|收款|汇入)");
    const SideWords out("借方|支出|转出|支取", "(?:借|借记|付|付款|汇出)");
    return {
        {Measure::kOpening, labelled("(?:期初|上期|起始)(?:账户)?(?:余额|结余)",
                                     "(?:opening|beginning|starting)" + when, money)},
        {Measure::kClosing,
         labelled("(?:期末|本期)(?:账户)?(?:余额|结余)", "(?:closing|ending)" + when, money)},
        {Measure::kCredits, total(in, "(?:credits?|deposits)")},
        {Measure::kDebits, total(out, "(?:debits?|withdrawals)")},
        {Measure::kCreditCount, number(in, "credits?")},
        {Measure::kDebitCount, number(out, "debits?")},
        {Measure::kCount,
         labelled("(?:^|[ |])(?:(?:总|合计|累计|汇总|交易){1,2}笔数|(?:总)?记录数|共(?= ?\\d+ "
                  "?(?:笔|条)))",
                  "number of transactions", count)},
    };
}

std::vector<std::string> period_in(const std::string& text) {
    static const std::string kDay =
        R"((20\d{6}|20\d\d(?:[-/.]|年)\d\d?(?:[-/.]|月)\d\d?|\d\d? [a-z]{3,9} 20\d\d|\d\d?[/.]\d\d?[/.]20\d\d)(?!\d))";
    static const std::vector<Pattern> kPatterns = {
        Pattern("(?:^|\\D)" + kDay +
                R"((?:日)?(?: \d\d:[\d:]+)?[ |\]]*(?:-|~|—|至|到|to){1,3}[ |:\[]*)" + kDay),
        labelled("(?:起始|开始)(?:日期|时间|日)", "start date|from(?: date)?", kDay),
        labelled("(?:截止|截至|结束|终止)(?:日期|时间|日)|(?:账单|对账|交易|账务)日期",
                 "end date|to date|statement date", kDay)};
    std::vector<std::string> days;
    for (const Pattern& pattern : kPatterns) {
        const auto found = pattern.find(text).value_or(PatternMatch());
        for (std::size_t i = 1; i < found.size(); ++i) {
            if (const auto day =
                    imports::read_cell_date(found[i].text, imports::DateOrder::kUnknown, {})) {
                days.push_back(*day);
            }
        }
    }
    return days;
}

}  // namespace

Caption read_caption(const imports::SheetRow& row, const imports::SheetRow* values) {
    static const auto kFigures = make_figure_patterns();
    static const Pattern kAccount = labelled(
        "账号|账户号|账户(?=[:|])|卡号", R"(account(?: number| no\.?)?|a/c(?: no\.?)?|iban)",
        R"((\d[.,]\d+e\+\d+|(?:[a-z]{2}\d\d ?[a-z]{0,4} ?)?[\d*x](?:[\d*x-]| (?=[\d*]{1,4}(?![\d/-]|年))){5,40}))");
    static const Pattern kCurrency = labelled("币种|币别|货币|单位", "currency", "([^|: ]{3,15})");
    static const Pattern kUnit(
        R"((?:单位[ :|]*|\()(?:人民币)? ?(?:(?:万|千|百万|亿)元|分[ )|])|in (?:thousands|millions))");
    const std::string text = caption_text(row, values);
    Caption caption;
    if (const auto found = kAccount.find(text);
        found && !text.substr(0, found->at(0).offset).ends_with("对方")) {
        caption.scope.account = compact_account(found->at(1).text);
    }
    for (const PatternMatch& found : kCurrency.find_all(text)) {
        if (caption.scope.currency.empty()) {
            caption.scope.currency =
                currency_in(text.substr(found[0].offset, found[0].text.size() + 16));
        }
    }
    caption.has_other_unit = kUnit.find(text).has_value();
    if (!has_digit(text)) {
        return caption;
    }
    caption.days = period_in(text);
    for (const auto& [measure, pattern] : kFigures) {
        if (const auto found = pattern.find(text);
            found &&
            !mentions(text, {"本年", "年累计", "季累计", "度累计", "月累计", "year to date"})) {
            caption.figures.emplace_back(measure, found->at(1).text);
        }
    }
    return caption;
}

RowLabel label_of(const imports::SheetRow& row) {
    static const std::vector<std::pair<RowLabel, Pattern>> kLabels = {
        {RowLabel::kOpening, Pattern("(期初|上期|起始)(余额|结余|结转)|(opening|beginning|"
                                     "starting|previous)balance(as..)?")},
        {RowLabel::kClosing, Pattern("(期末|本期)(余额|结余)|(closing|ending)balance(as..)?")},
        {RowLabel::kBalance,
         Pattern("(日终|本日|当日|上日|昨日|上页|承前)余额|承(前|上)(页)?|过次页|(balance)?("
                 "brought|carried)forward|balance[bc]f|(endofday|daily)balance")},
        {RowLabel::kOther, Pattern("本(年|月|季)累计.*|本年合计|yeartodate|.{0,12}笔数(合计)?|"
                                   "count|第页(共页)?|page(of)?")},
        {RowLabel::kTotal, Pattern(".{0,12}(合计|总计|小计|共计|汇总)(金额|发生额|共)?(笔|条)?|("
                                   "本期)?累计(金额|发生额)?|("
                                   "grand|sub|page|daily)?totals?|sum")}};
    for (std::size_t i = 0; i < std::min(row.cells.size(), kLabelColumnsMax); ++i) {
        const std::string key = word_key(row.cells[i].text);
        for (const auto& [label, pattern] : kLabels) {
            if (!key.empty() && pattern.match(key)) {
                return label;
            }
        }
    }
    return RowLabel::kNone;
}

}  // namespace sanquan::bank::statements
