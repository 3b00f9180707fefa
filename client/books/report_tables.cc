#include "client/books/report_tables.h"

#include <boost/json/value.hpp>
#include <utility>

namespace sanquan::books {

Result<api::ListOfView> table_rows(const api::Tables& answer, const std::string& table) {
    for (const auto& one : answer.tables()) {
        if (one.name() == table) {
            return one.rows();
        }
    }
    return fail(Code::kBadAnswer, "the answer lacks the table " + table);
}

api::Tables join_pages(const std::vector<api::Tables>& pages) {
    if (pages.empty()) {
        return {};
    }
    boost::json::array tables;
    for (const auto& table : pages.front().tables()) {
        boost::json::array rows;
        for (const api::Tables& page : pages) {
            const auto more = table_rows(page, table.name()).value_or(api::ListOfView());
            rows.insert(rows.end(), more.json().begin(), more.json().end());
        }
        tables.emplace_back(table.json()).as_object()["rows"] = std::move(rows);
    }
    boost::json::object names;
    boost::json::object currencies;
    for (const api::Tables& page : pages) {
        for (const auto& name : page.names().json()) {
            names[name.key()] = name.value();
        }
        for (const auto& currency : page.currencies().json()) {
            currencies[currency.key()] = currency.value();
        }
    }
    boost::json::object joined = pages.front().json();
    joined.erase("next_cursor");
    joined["tables"] = std::move(tables);
    joined["names"] = std::move(names);
    joined["currencies"] = std::move(currencies);
    return api::Tables(api::Part::unchecked(std::move(joined)));
}

}  // namespace sanquan::books
