// Rewrites a sheet for a person: names, titles and sentences come first, and identifiers last.
#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/base/number.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/display/time_text.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/tables/table_text.h"
#include "node/reports/figures.h"

namespace sanquan::node {
namespace {

constexpr auto kIdentifierColumns = std::to_array<std::string_view>(
    {"id", "height", "transaction", "transactions", "rows", "operation", "subject", "statement",
     "span_ms", "threshold", "detail", "sources", "movements"});

std::string as_heading(std::string name) {
    std::ranges::replace(name, '_', ' ');
    name.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(name.front())));
    return name;
}

journal::Cell result_sentence(const std::string& name) {
    static constexpr auto kResultCodes = std::to_array<Code>({
#define SANQUAN_CODE(name, number, text, group, english, chinese) Code::name,
#include "ledger/base/codes/all.def"
#undef SANQUAN_CODE
    });
    const auto* code = std::ranges::find(kResultCodes, name, [](Code one) { return text(one); });
    if (code == kResultCodes.end()) {
        return name;
    }
    return {std::string(info(*code).english), std::string(info(*code).chinese)};
}

// Turns one id of a column into words.
using Wording = std::function<journal::Cell(const std::string& id)>;

// Every reader of a table is a member, and members read all names and titles.
Wording wording_of(const journal::Column& column, const ReadView& state) {
    if (column.name == "asset") {
        return [&state](const std::string& code) {
            const auto record = contracts::load<wire::DatasetRecord>(state, keys::dataset(code));
            return record ? reports::text_cell(record->dataset().title()) : code;
        };
    }
    if (column.name == "sector") {
        return [&state](const std::string& code) { return reports::sector_name(state, code); };
    }
    if (column.name == "code") {
        return result_sentence;
    }
    if (column.type == journal::Type::kParty || column.name == "parties" ||
        column.name == "others" || column.name == "holders" || column.name == "addressees") {
        return [&state](const std::string& id) {
            const auto record =
                contracts::load<wire::OrganisationRecord>(state, keys::organisation(id));
            return record ? reports::text_cell(record->name()) : id;
        };
    }
    return {};
}

journal::Cell worded_cell(const journal::Cell& cell, const Wording& wording) {
    journal::Cell words;
    words.is_hidden = cell.is_hidden;
    for (const std::string_view id : items_in(cell.text)) {
        const journal::Cell one = wording(std::string(id));
        words.text.append(words.text.empty() ? "" : "; ").append(one.text);
        words.zh.append(words.zh.empty() ? "" : "、").append(one.zh.empty() ? one.text : one.zh);
    }
    return words;
}

journal::Table worded_table(const journal::Table& table, const ReadView& state,
                            std::int32_t zone_minutes) {
    journal::Table made{as_heading(table.name), table.zh, {}};
    made.rows.resize(table.rows.size());
    const auto add = [&](std::size_t source, journal::Column column, const auto& convert) {
        // The writer finds the column "currency" by its name.
        column.name = column.name == "currency" ? column.name : as_heading(column.name);
        made.columns.push_back(std::move(column));
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            made.rows[row].push_back(convert(table.rows[row][source]));
        }
    };
    const auto as_it_is = [](const journal::Cell& cell) { return cell; };
    const auto local_time = [&](const journal::Cell& cell) {
        const auto time = parse_whole<std::uint64_t>(cell.text);
        return time ? journal::Cell(clamped_clock_text({*time}, {zone_minutes})) : cell;
    };
    std::vector<std::pair<std::size_t, journal::Column>> identifiers;
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        const journal::Column& column = table.columns[i];
        if (column.is_field_only) {
            continue;
        }
        const Wording wording =
            column.type == journal::Type::kNumber ? Wording() : wording_of(column, state);
        if (wording) {
            const std::string zh = column.name == "asset" ? "资产" : column.zh;
            add(i, {column.name == "code" ? "result" : column.name, zh},
                [&](const journal::Cell& cell) { return worded_cell(cell, wording); });
            identifiers.emplace_back(i, journal::Column{column.name + "_id", zh + "（编号）"});
        } else if (std::ranges::count(kIdentifierColumns, column.name) > 0) {
            identifiers.emplace_back(i, column);
        } else if (column.type == journal::Type::kTime) {
            add(i, {column.name, column.zh}, local_time);
        } else {
            add(i, column, as_it_is);
        }
    }
    for (const auto& [source, column] : identifiers) {
        add(source, column, as_it_is);
    }
    return made;
}

}  // namespace

Sheet sheet_in_words(const Sheet& sheet, const ReadView& state) {
    Sheet made{sheet.name, sheet.period, {}, sheet.next_cursor};
    for (const journal::Table& table : sheet.tables) {
        made.tables.push_back(worded_table(table, state, sheet.period.zone_minutes));
    }
    return made;
}

}  // namespace sanquan::node
