#include "client/trade/buy/ordered_inspections.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <cstdint>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/support/answer.h"

namespace sanquan::trade {
namespace {

// SECURITY: the signer chose the details, so whatever has the wrong shape reads as empty.
inspect::Column unpacked_column(const boost::json::value& packed) {
    boost::json::object named;
    for (const char* name : {"name", "type", "empty", "kinds", "sheet"}) {
        if (packed.is_array() && named.size() < packed.get_array().size()) {
            named.emplace(name, packed.get_array()[named.size()]);
        }
    }
    inspect::Column column;
    column.name = member_text(named, "name");
    column.type = member_text(named, "type");
    column.empty = member_number(named, "empty");
    column.sheet = member_text(named, "sheet");
    for (const auto& count : member_list(named, "kinds")) {
        column.identifiers += count.is_int64() ? static_cast<std::uint64_t>(count.get_int64()) : 0;
    }
    return column;
}

// A node unpacks only the statements in force. This reads as much of any other as a comparison needs.
SignedInspection unpacked_inspection(const boost::json::object& statement) {
    SignedInspection one;
    one.statement = member_text(statement, "id");
    std::string joined;
    for (const auto& fact : member_objects(member_object(statement, "terms"), "values")) {
        if (const std::string name = member_text(fact, "name"); name == "details") {
            joined += member_text(fact, "value");
        } else if (name == "rows") {
            one.result.rows = member_number(fact, "value");
        }
    }
    boost::json::error_code ignored;
    const auto parsed = boost::json::parse(joined, ignored);
    const auto details = parsed.is_object() ? parsed.get_object() : boost::json::object();
    one.omitted_columns = member_number(details, "omitted_columns");
    one.result.version = member_number(details, "version");
    one.result.bytes = member_number(details, "bytes");
    one.result.repeated_rows = member_number(details, "repeated_rows");
    for (const auto& packed : member_list(details, "columns")) {
        one.result.columns.push_back(unpacked_column(packed));
    }
    return one;
}

// The buyer cannot have seen what happened in the order's own block.
bool stood_before(const boost::json::object& statement, std::uint64_t placed_ms) {
    const auto lasts = [&](std::uint64_t end_ms) { return end_ms == 0 || end_ms >= placed_ms; };
    return member_number(statement, "made_ms") < placed_ms &&
           lasts(member_number(statement, "ended_ms")) &&
           lasts(member_number(member_object(statement, "terms"), "valid_until_ms"));
}

}  // namespace

Status OrderedInspections::load_statements() {
    const std::string target = "/v1/statements?form=data-inspection&subject=" +
                               client::percent_encode("asset/" + order_.record.asset());
    for (std::string cursor; !is_loaded_; is_loaded_ = cursor.empty()) {
        const auto page = ledger_.get(
            target + (cursor.empty() ? "" : "&cursor=" + client::percent_encode(cursor)));
        if (!page && page.error().code == Code::kNotFound) {
            break;
        }
        SANQUAN_TRY(page);
        for (const auto& entry : member_objects(*page, "statements")) {
            if (stood_before(member_object(entry, "statement"), order_.record.placed_ms())) {
                statements_.push_back(member_object(entry, "statement"));
            }
        }
        cursor = member_text(*page, "next_cursor");
    }
    std::ranges::sort(statements_, {},
                      [](const auto& one) { return member_number(one, "made_ms"); });
    return {};
}

Result<std::optional<SignedInspection>> OrderedInspections::load(const FileInspections& told) {
    const std::uint64_t placed_ms = order_.record.placed_ms();
    if (told.office && told.office->made.value <= placed_ms) {
        return told.office;
    }
    if (!told.is_supported ||
        (!told.office && told.seller && told.seller->made.value < placed_ms)) {
        return told.seller;
    }
    SANQUAN_TRY(load_statements());
    auto found = told.seller ? told.seller : told.office;
    for (const auto& statement : statements_) {
        if (member_text(statement, "key") != to_hex(told.file)) {
            continue;
        }
        found = unpacked_inspection(statement);
        if (told.office && told.office->signer == member_text(statement, "signer")) {
            break;  // its earlier count outweighed the seller's too
        }
    }
    return found;
}

}  // namespace sanquan::trade
