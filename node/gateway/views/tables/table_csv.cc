// Writes a sheet as CSV (RFC 4180) that Excel and WPS open without an import dialogue.
#include <algorithm>
#include <utility>

#include "ledger/base/number.h"
#include "ledger/display/csv_writer.h"
#include "ledger/display/time_text.h"
#include "node/gateway/views/tables/table_text.h"

namespace sanquan::node {
namespace {

std::string in_major_units(std::string_view minor_units, std::uint32_t exponent) {
    const bool is_negative = minor_units.starts_with('-');
    const std::string_view digits = minor_units.substr(is_negative ? 1 : 0);
    if (exponent == 0 || digits.empty()) {
        return std::string(minor_units);
    }
    const std::size_t whole = digits.size() - std::min<std::size_t>(digits.size(), exponent);
    std::string text(is_negative ? "-" : "");
    text.append(whole == 0 ? "0" : digits.substr(0, whole)).append(".");
    return text.append(exponent - (digits.size() - whole), '0').append(digits.substr(whole));
}

// "2026-12-01 09:30:00"
std::string clock_in_zone(std::string_view milliseconds, std::int32_t zone_minutes) {
    const auto time = parse_whole<std::uint64_t>(milliseconds);
    return time ? clamped_clock_text({*time}, {zone_minutes}) : std::string();
}

class CsvSheet {
  public:
    CsvSheet(const Sheet& sheet, const Legend& legend, Language language)
        : sheet_(sheet), legend_(legend), is_chinese_(language == Language::kChinese) {}

    std::string write(CsvParts parts) && {
        if (parts.is_first_page) {
            out_.append(kCsvByteOrderMark);
        }
        if (parts.is_first_page && !parts.stamp_is_last) {
            put_stamp();
        }
        for (const journal::Table& table : sheet_.tables) {
            if (parts.is_first_page) {
                put_headings(table);
            }
            const auto currency = static_cast<std::size_t>(
                std::ranges::find(table.columns, "currency", &journal::Column::name) -
                table.columns.begin());
            for (const auto& row : table.rows) {
                const auto known = currency < row.size()
                                       ? legend_.exponents.find(row[currency].text)
                                       : legend_.exponents.end();
                for (std::size_t i = 0; i < row.size(); ++i) {
                    put(row[i], table.columns[i],
                        known == legend_.exponents.end() ? 0 : known->second);
                }
                end_line();
            }
        }
        if (parts.stamp_is_last && sheet_.next_cursor.empty()) {
            out_.append("\r\n");
            put_stamp();
        }
        return std::move(out_);
    }

  private:
    [[nodiscard]] std::string_view either(std::string_view en, std::string_view zh) const {
        return en.empty() || (is_chinese_ && !zh.empty()) ? zh : en;
    }
    [[nodiscard]] std::string_view hidden_mark() const {
        return either("(hidden)", "（无权查看）");
    }

    void put_plain(std::string_view text) { out_.append(text).push_back(','); }

    void put_text(std::string_view text) {
        append_csv_cell(out_, text, CsvDigits::kText);
        out_.push_back(',');
    }

    void end_line() {
        out_.back() = '\r';
        out_.push_back('\n');
    }

    void put_stamp() {
        const auto line = [&](std::string_view en, std::string_view zh, const std::string& value) {
            put_plain(either(en, zh));
            put_plain(value);
            end_line();
        };
        const BlockStamp& stamp = sheet_.period.to;
        line("report", "报表", sheet_.name);
        line("from_height", "起始高度", std::to_string(sheet_.period.from.value));
        line("height", "截止高度", std::to_string(stamp.height.value));
        line("state_root", "状态根", stamp.root.hex());
        line("header_digest", "区块头摘要", stamp.digest.hex());
        line("zone", "时区", std::string("UTC").append(zone_text({sheet_.period.zone_minutes})));
    }

    void put_headings(const journal::Table& table) {
        out_.append(out_ == kCsvByteOrderMark ? "" : "\r\n");
        if (sheet_.tables.size() > 1) {
            put_text(either(table.name, table.zh));
            end_line();
        }
        for (const journal::Column& column : table.columns) {
            if (column.is_field_only) {
                continue;
            }
            if (column.type == journal::Type::kTime) {
                put_text(either(column.name + "_utc", column.zh + "（UTC）"));
                put_text(either(column.name + "_local", column.zh + "（本地）"));
                continue;
            }
            put_text(either(column.name, column.zh));
            if (column.type == journal::Type::kParty) {
                put_text(either(column.name + "_name", column.zh + "名称"));
            }
        }
        end_line();
    }

    void put_movements(const journal::Cell& cell, std::uint32_t exponent) {
        std::string text;
        for (const std::string_view item : items_in(cell.text)) {
            const std::size_t amount = item.find(':') + 1;
            text.append(text.empty() ? "" : " ")
                .append(item.substr(0, amount))
                .append(in_major_units(item.substr(amount), exponent));
        }
        put_plain(cell.is_hidden ? text.append(" ").append(hidden_mark()) : text);
    }

    void put(const journal::Cell& cell, const journal::Column& column, std::uint32_t exponent) {
        using journal::Type;
        const Type type = column.type;
        if (column.is_field_only) {
            return;
        }
        if (cell.text.empty()) {
            for (int i = type == Type::kTime || type == Type::kParty ? 2 : 1; i > 0; --i) {
                put_plain(cell.is_hidden ? hidden_mark() : "");
            }
        } else if (type == Type::kNumber || type == Type::kMoney) {
            put_plain(in_major_units(cell.text, type == Type::kMoney ? exponent : 0));
        } else if (type == Type::kTime) {
            put_plain(clock_in_zone(cell.text, 0));
            put_plain(clock_in_zone(cell.text, sheet_.period.zone_minutes));
        } else if (type == Type::kMovements) {
            put_movements(cell, exponent);
        } else if (type == Type::kParty) {
            const auto name = legend_.names.find(cell.text);
            put_text(cell.text);
            put_text(name == legend_.names.end() ? "" : either(name->second.en, name->second.zh));
        } else {
            put_text(either(cell.text, cell.zh));
        }
    }

    const Sheet& sheet_;
    const Legend& legend_;
    const bool is_chinese_;
    std::string out_;
};

}  // namespace

std::string sheet_csv(const Sheet& sheet, const Legend& legend, Language language, CsvParts parts) {
    return CsvSheet(sheet, legend, language).write(parts);
}

}  // namespace sanquan::node
