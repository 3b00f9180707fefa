#include "node/gateway/views/tables/table_answer.h"

#include <algorithm>
#include <unordered_set>

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/tables/table_text.h"

namespace sanquan::node {
namespace {

Legend legend_of(const Sheet& sheet, const ReadView& state) {
    std::unordered_set<std::string_view> parties;
    std::unordered_set<std::string_view> currencies;
    for (const journal::Table& table : sheet.tables) {
        for (const auto& row : table.rows) {
            SANQUAN_ASSERT(row.size() == table.columns.size());
            for (std::size_t i = 0; i < row.size(); ++i) {
                if (table.columns[i].type == journal::Type::kParty) {
                    parties.insert(row[i].text);
                } else if (table.columns[i].type == journal::Type::kMovements) {
                    for (const std::string_view item : items_in(row[i].text)) {
                        parties.insert(item.substr(0, item.find(':')));
                    }
                } else if (table.columns[i].name == std::string_view("currency")) {
                    currencies.insert(row[i].text);
                }
            }
        }
    }
    Legend legend;
    for (const std::string_view id : parties) {
        const auto party = contracts::load<wire::OrganisationRecord>(state, keys::organisation(id));
        if (party && party->registered_ms() <= sheet.period.to.time.value) {
            legend.names.emplace(id, Legend::Name{party->name().zh(), party->name().en()});
        }
    }
    for (const std::string_view code : currencies) {
        if (const auto currency =
                contracts::load<wire::CurrencyRecord>(state, keys::currency(code))) {
            legend.exponents.emplace(code, currency->exponent());
        }
    }
    return legend;
}

}  // namespace

std::vector<std::string_view> items_in(std::string_view cell) {
    std::vector<std::string_view> items;
    while (!cell.empty()) {
        items.push_back(cell.substr(0, cell.find(' ')));
        cell.remove_prefix(std::min(cell.size(), items.back().size() + 1));
    }
    return items;
}

bool is_csv(const Call& call) {
    const auto format = call.parameter("format");
    return format ? format == "csv" || format == "words"
                  : call.accept.find("text/csv") < call.accept.find("application/json");
}

Answer table_answer(const Call& call, const ReadView& state, const Sheet& sheet) {
    const std::string format = call.parameter("format").value_or("json");
    const auto lang = call.parameter("lang");
    if ((!is_csv(call) && format != "json") || (lang && lang != "zh" && lang != "en")) {
        return problem(
            {Code::kBadRequest, "format must be json, csv or words, and lang must be en or zh"},
            call.language);
    }
    const Language language = lang ? preferred_language(*lang) : call.language;
    const Legend legend = legend_of(sheet, state);
    Answer answer;
    if (is_csv(call)) {
        answer.content_type = "text/csv; charset=utf-8";
        const CsvParts parts{.is_first_page = call.parameter("cursor").value_or("").empty(),
                             .stamp_is_last = format == "words"};
        answer.body = format == "words"
                          ? sheet_csv(sheet_in_words(sheet, state), legend, language, parts)
                          : sheet_csv(sheet, legend, language, parts);
    } else {
        answer.body = sheet_json(sheet, legend, language);
    }
    answer.headers = {{"X-Sanquan-Height", std::to_string(sheet.period.to.height.value)},
                      {"X-Sanquan-State-Root", sheet.period.to.root.hex()}};
    if (!sheet.next_cursor.empty()) {
        answer.headers.emplace_back("X-Sanquan-Next-Cursor", sheet.next_cursor);
    }
    return answer;
}

}  // namespace sanquan::node
