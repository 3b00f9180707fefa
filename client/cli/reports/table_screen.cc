#include "client/cli/reports/table_screen.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <set>

#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// Each title costs a request, so longer tables show only the codes of assets.
constexpr std::size_t kTitledRowsMax = 100;
constexpr std::size_t kListItemsShownMax = 6;

struct ScreenColumn {
    std::string name;
    std::string heading;
    std::string type;
};

std::string heading_of(const Context& context, const auto& named) {
    std::string heading = context.chinese ? named.zh() : named.name();
    std::ranges::replace(heading, '_', ' ');
    return heading == "span ms" || heading == "时间跨度（毫秒）" ? context.say("span", "时间跨度")
                                                                 : visible(heading);
}

class TableScreen {
  public:
    TableScreen(const Context& context, const api::Table& source, const ScreenLayout& layout)
        : context_(context), layout_(layout), name_(source.name()) {
        for (const api::View& row : source.rows()) {
            rows_.push_back(row.json());
        }
        for (const auto& column : source.columns()) {
            columns_.push_back({column.name(), heading_of(context, column), column.type_text()});
        }
        if (name_ == "counts") {  // they matter only where items were left out
            std::erase_if(rows_, [](const json::object& row) {
                return member_number(row, "items") == member_number(row, "shown");
            });
        }
    }

    [[nodiscard]] std::string text() const {
        if (rows_.empty()) {
            return {};
        }
        if (name_ == "scope") {
            return words(rows_.front(), "note") + '\n';
        }
        if (name_ == "counts") {
            return grid() + context_.say("To list more of each kind, use --top NUMBER.\n",
                                         "如需列出更多事项，请使用 --top 数量。\n");
        }
        if (!rows_.front().contains("sentence")) {
            return grid();
        }
        std::string all;
        for (const auto& row : rows_) {
            all.append(all.empty() ? "" : "\n").append(paragraph(row));
        }
        return all;
    }

  private:
    [[nodiscard]] std::string words(const json::object& row, const std::string& name) const {
        if (name == "standing" && row.contains("blocked_by")) {
            return context_.say("barred: {0}", "不可用：{0}",
                                visible(member_text(row, "blocked_by")));
        }
        const std::string chinese = context_.chinese ? member_text(row, name + "_zh") : "";
        return visible(chinese.empty() ? member_text(row, name) : chinese);
    }

    [[nodiscard]] std::vector<ScreenColumn> chosen(const std::vector<std::string>& names) const {
        std::vector<ScreenColumn> found;
        for (const std::string& name : names) {
            if (const auto column = std::ranges::find(columns_, name, &ScreenColumn::name);
                column != columns_.end()) {
                found.push_back(*column);
            }
        }
        return names.empty() ? columns_ : found;
    }

    [[nodiscard]] std::string list(const json::object& row, const std::string& name,
                                   const std::string& separator) const {
        Directory& directory = context_.directory();
        const json::array& items = member_list(row, name);
        std::string all;
        for (std::size_t i = 0; i < std::min(items.size(), kListItemsShownMax); ++i) {
            all += i == 0 ? "" : separator;
            if (const auto* moved = items[i].if_object()) {
                all += directory.organisation(member_text(*moved, "party")) + ' ' +
                       directory.money(member_text(*moved, "amount"), member_text(row, "currency"));
            } else if (const auto* item = items[i].if_string()) {
                const std::string id(item->data(), item->size());
                all += name == "parties" ? directory.organisation(id) : visible(id);
            }
        }
        if (items.size() > kListItemsShownMax) {
            all += separator + context_.say("and {0} more (see --csv)", "另有 {0} 项（见 --csv）",
                                            items.size() - kListItemsShownMax);
        }
        return all;
    }

    // A payee may not see a trade's price, but must still learn that it was paid.
    [[nodiscard]] std::string hidden(const json::object& row, const std::string& name) const {
        const auto moved = member_objects(row, "movements");
        if (name == "amount" && moved.size() == 1) {
            return context_.say("your share: {0}", "本方分成：{0}",
                                context_.directory().money(member_text(moved.front(), "amount"),
                                                           member_text(row, "currency")));
        }
        return context_.say("(hidden)", "（无权查看）");
    }

    [[nodiscard]] std::string cell(const json::object& row, const ScreenColumn& column,
                                   const std::string& separator) const {
        Directory& directory = context_.directory();
        const std::string& name = column.name;
        const std::string value = member_text(row, name);
        if (!row.contains(name)) {
            const json::array& withheld = member_list(row, "hidden");
            const bool is_hidden = std::ranges::count(withheld, json::value(name.c_str())) > 0;
            return is_hidden ? hidden(row, name) : "";
        }
        if (column.type == "list" || column.type == "movements") {
            return list(row, name, separator);
        }
        if (column.type == "money") {
            return row.contains("currency") ? directory.money(value, member_text(row, "currency"))
                                            : visible(value);
        }
        if (column.type == "time") {
            const TimeMs time{member_number(row, name)};
            return name.starts_with("licence_") ? date_text(time, context_.zone)
                                                : clock_text(time, context_.zone);
        }
        if (column.type == "party") {
            return directory.organisation(value);
        }
        // An alert about a combination lists all its datasets.
        if (name == "asset" && value.find(' ') != std::string::npos) {
            return visible(value);
        }
        if (name == "asset" && !row.contains("title") && rows_.size() <= kTitledRowsMax) {
            return directory.asset(value);
        }
        if (name == "sector" && !row.contains("name")) {
            return directory.sector(value);
        }
        if (name == "span_ms") {
            return duration_text(member_number(row, name), context_.chinese);
        }
        if (name == "command" && name_ == "waiting") {
            return visible(value + " --as " + layout_.as);
        }
        return name == "operation" ? word_text(context_, value) : words(row, name);
    }

    // Explains each refusal code once, unless the table has the reasons itself.
    [[nodiscard]] std::string reasons() const {
        std::set<std::string> explained{"", "OK"};
        std::string all;
        for (const auto& row : rows_) {
            const std::string name = member_text(row, "code");
            if (row.contains("reason") || !explained.insert(name).second) {
                continue;
            }
            if (const auto code = find_code(name)) {
                all.append(all.empty() ? "\n" : "").append(name).append(": ");
                all.append(context_.chinese ? info(*code).chinese : info(*code).english) += '\n';
            }
        }
        return all;
    }

    [[nodiscard]] std::vector<std::vector<std::string>> cells(
        const std::vector<std::string>& names) const {
        const bool has_money = std::ranges::count(columns_, "money", &ScreenColumn::type) > 0;
        std::vector<std::vector<std::string>> lines(rows_.size() + 1);
        for (const ScreenColumn& column : chosen(names)) {
            lines[0].push_back(column.heading);
            bool is_used = false;
            for (std::size_t i = 0; i < rows_.size(); ++i) {
                is_used |= !lines[i + 1].emplace_back(cell(rows_[i], column, ", ")).empty();
            }
            if (!is_used || (has_money && column.name == "currency")) {
                for (auto& line : lines) {
                    line.pop_back();
                }
            }
        }
        return lines;
    }

    [[nodiscard]] std::string grid() const {
        auto names = layout_.columns;
        const auto whole = cells(names);
        if (!names.empty() && !fits_terminal(context_, whole)) {
            for (const std::string& spare : layout_.spare) {
                std::erase(names, spare);
                if (const auto fewer = cells(names); fits_terminal(context_, fewer)) {
                    return table(context_, fewer) +
                           context_.say("Some columns do not fit; --wide shows all.\n",
                                        "部分列未显示，可用 --wide 查看全部。\n") +
                           reasons();
                }
            }
        }
        return table(context_, whole) + reasons();
    }

    [[nodiscard]] std::vector<ScreenColumn> paragraph_columns(const json::object& row) const {
        if (name_ == "pairs") {
            return chosen({"seller", "buyer", "paid",
                           member_text(row, "returned") == "0" ? "" : "returned", "asset", "price",
                           "usual_price", "score"});
        }
        return chosen({name_ == "alerts" ? "id" : "", "rule", "time", "asset", "sector",
                       name_ == "waiting" ? "" : "party", row.contains("party") ? "" : "parties",
                       "amount", "compared", "span_ms", "threshold", "deadline", "transactions",
                       "command"});
    }

    // Its lines are never wrapped, so that commands and ids can be copied.
    [[nodiscard]] std::string paragraph(const json::object& row) const {
        constexpr std::size_t kLabelWidth = 14;
        const bool is_late = member_text(row, "late") == "yes";
        std::string all = is_late ? paint(context_, 'r', context_.say("LATE: ", "已逾期：")) : "";
        all += row.contains("rank") ? words(row, "rank") + ". " : "";
        all += paint(context_, 'b', words(row, "sentence")) + '\n';
        if (row.contains("about")) {
            all.append("  ").append(words(row, "about")) += '\n';
        }
        const std::string separator = '\n' + std::string(2 + kLabelWidth, ' ');
        for (const ScreenColumn& column : paragraph_columns(row)) {
            if (const std::string value = cell(row, column, separator); !value.empty()) {
                const std::size_t used = std::min(display_width(column.heading), kLabelWidth - 1);
                all.append("  ").append(column.heading).append(kLabelWidth - used, ' ');
                all.append(value) += '\n';
            }
        }
        return all;
    }

    const Context& context_;
    const ScreenLayout& layout_;
    std::string name_;
    std::vector<json::object> rows_;
    std::vector<ScreenColumn> columns_;
};

}  // namespace

std::string tables_screen(const Context& context, const api::Tables& answer,
                          const ScreenLayout& layout) {
    context.directory().learn(answer);
    std::string screen;
    for (const auto& source : answer.tables()) {
        const std::string name = source.name();
        const bool is_wanted = layout.only_table.empty() || name == layout.only_table;
        const std::string text = is_wanted ? TableScreen(context, source, layout).text() : "";
        if (text.empty()) {
            continue;
        }
        if (name != answer.name() && name != "scope") {
            screen += paint(context, 'g', '[' + heading_of(context, source) + ']') + '\n';
        }
        screen.append(text) += '\n';
    }
    return screen;
}

std::string period_line(const Context& context, const api::Tables& answer) {
    const std::uint64_t first = answer.from_height();
    const std::uint64_t last = answer.height();
    if (first > last) {
        return context.say("The ledger has no blocks in this period.\n", "该时段内没有区块。\n");
    }
    return context.say("Blocks {0} to {1}, as of {2}\n", "区块 {0} 至 {1}，截至 {2}\n", first, last,
                       time_text({answer.time_ms()}, context.zone));
}

}  // namespace sanquan::cli
