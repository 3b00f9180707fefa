#include "client/bank/statements/preview.h"

#include <array>
#include <boost/json.hpp>
#include <utility>

#include "client/bank/statements/cells.h"

namespace sanquan::bank {
namespace {

struct PreviewWord {
    const char* key;
    const char* english;
    const char* chinese;
};

const PreviewWord& preview_word(LineMark mark) {
    static constexpr auto kWords =
        std::to_array<PreviewWord>({{"", "", ""},
                                    {"reversal", "reversal", "冲正"},
                                    {"return", "return", "退汇"},
                                    {"charge", "bank charge", "银行收费"},
                                    {"interest", "interest", "利息"}});
    return kWords.at(static_cast<std::size_t>(mark));
}

const PreviewWord& preview_word(SkipCause cause) {
    static constexpr auto kWords =
        std::to_array<PreviewWord>({{"pending", "left out: pending", "不计入：尚未入账"},
                                    {"failed", "left out: failed", "不计入：交易未成功"},
                                    {"no_amount", "left out: no amount", "不计入：无发生额"},
                                    {"repeated", "left out: listed twice", "不计入：重复列出"}});
    return kWords.at(static_cast<std::size_t>(cause));
}

std::string preview_clock(const StatementLine& line) {
    const int second = line.second_of_day.value_or(0);
    return line.second_of_day
               ? fmt::format("{:02}:{:02}:{:02}", second / 3600, second / 60 % 60, second % 60)
               : "";
}

std::vector<std::string> preview_row(const StatementLine& line, bool has_balance,
                                     std::string reading, unsigned exponent) {
    return {fmt::format("{}{}{}", line.sheet, line.sheet.empty() ? "" : ":", line.row),
            line.day,
            (line.amount > 0 ? "+" : "") + statements::money_shown(line.amount, exponent),
            has_balance ? statements::money_shown(line.balance, exponent) : "",
            line.name,
            line.account + line.partial_account,
            line.remark,
            std::move(reading)};
}

std::vector<std::string> preview_summary(const Statement& statement, unsigned exponent,
                                         const Language& language) {
    const auto shown = [&](std::int64_t units) { return statements::money_shown(units, exponent); };
    std::vector<std::string> summary = imports::column_lines(statement.columns, language);
    if (!statement.account.empty()) {
        summary.push_back(language.say("Account: {0}", "账号：{0}", statement.account));
    }
    if (!statement.currency.empty()) {
        summary.push_back(language.say("Currency: {0}", "币种：{0}", statement.currency));
    }
    if (!statement.first_day.empty()) {
        summary.push_back(language.say("Period: {0} to {1}", "期间：{0} 至 {1}",
                                       statement.first_day, statement.last_day));
    }
    std::int64_t credits = 0;
    std::int64_t debits = 0;
    for (const StatementLine& line : statement.lines) {
        (line.amount > 0 ? credits : debits) += line.amount;
    }
    summary.push_back(language.say("Lines: {0}, with {1} in and {2} out",
                                   "明细：{0} 笔，收入 {1}，支出 {2}", statement.lines.size(),
                                   shown(credits), shown(-debits)));
    if (statement.opening) {
        summary.push_back(language.say("Balance: from {0} to {1}", "余额：期初 {0}，期末 {1}",
                                       shown(*statement.opening), shown(*statement.closing)));
    } else if (!statement.lines.empty()) {
        summary.emplace_back(
            language.say("The file states no balance. Name its column with --columns "
                         "balance=HEADING, or give --opening.",
                         "文件中没有余额。请用 --columns balance=列名 指定余额列，或用 --opening "
                         "给出期初余额。"));
    }
    summary.insert(summary.end(), statement.notes.begin(), statement.notes.end());
    return summary;
}

boost::json::value preview_units(std::optional<std::int64_t> units) {
    return units ? boost::json::value(std::to_string(*units)) : boost::json::value();
}

boost::json::object preview_json(const StatementLine& line, bool has_balance) {
    return {
        {"sheet", line.sheet},
        {"row", line.row},
        {"day", line.day},
        {"time", preview_clock(line)},
        {"amount", std::to_string(line.amount)},
        {"balance", preview_units(has_balance ? std::optional(line.balance) : std::nullopt)},
        {"name", line.name},
        {"account", line.account},
        {"partial_account", line.partial_account},
        {"bank", line.bank},
        {"serial", line.serial},
        {"remark", line.remark},
        {"mark", preview_word(line.mark).key},
        {"reverses", line.reverses ? boost::json::value(*line.reverses) : boost::json::value()}};
}

}  // namespace

StatementPreview preview_statement(const Statement& statement, unsigned exponent,
                                   const Language& language) {
    StatementPreview preview;
    preview.summary = preview_summary(statement, exponent, language);
    preview.headings = {language.say("row", "行"),        language.say("day", "日期"),
                        language.say("amount", "金额"),   language.say("balance", "余额"),
                        language.say("name", "对方户名"), language.say("account", "对方账号"),
                        language.say("remark", "摘要"),   language.say("read as", "识别为")};
    const auto said = [&](const PreviewWord& word) {
        return language.say(word.english, word.chinese);
    };
    for (const StatementLine& line : statement.lines) {
        std::string reading = said(preview_word(line.mark));
        if (line.reverses) {
            reading = language.say("reversal of {0}", "冲正{0}",
                                   place_of(statement.lines[*line.reverses], language));
        } else if (reading.empty()) {
            reading = line.amount > 0 ? language.say("money in", "收入")
                                      : language.say("money out", "支出");
        }
        preview.rows.push_back(
            preview_row(line, statement.opening.has_value(), std::move(reading), exponent));
    }
    for (const SkippedLine& skipped : statement.skipped) {
        preview.rows.push_back(
            preview_row(skipped.line, false, said(preview_word(skipped.cause)), exponent));
    }
    return preview;
}

boost::json::object statement_json(const Statement& statement) {
    boost::json::array lines;
    for (const StatementLine& line : statement.lines) {
        lines.emplace_back(preview_json(line, statement.opening.has_value()));
    }
    boost::json::array skipped;
    for (const SkippedLine& one : statement.skipped) {
        skipped.emplace_back(preview_json(one.line, false)).as_object()["cause"] =
            preview_word(one.cause).key;
    }
    return {{"account", statement.account},
            {"currency", statement.currency},
            {"first_day", statement.first_day},
            {"last_day", statement.last_day},
            {"opening", preview_units(statement.opening)},
            {"closing", preview_units(statement.closing)},
            {"is_newest_first", statement.is_newest_first},
            {"columns", imports::columns_json(statement.columns)},
            {"notes", boost::json::array(statement.notes.begin(), statement.notes.end())},
            {"lines", std::move(lines)},
            {"skipped", std::move(skipped)}};
}

}  // namespace sanquan::bank
