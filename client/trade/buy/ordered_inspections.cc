#include "client/trade/buy/ordered_inspections.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "client/api/requests.h"
#include "client/inspect/signed_details.h"
#include "ledger/base/number.h"

namespace sanquan::trade {

SignedInspection unpacked_inspection(const api::StatementRecord& statement) {
    std::string joined;
    std::uint64_t rows = 0;
    for (const auto& fact : statement.terms().values()) {
        if (fact.name() == "details") {
            joined += fact.value();
        } else if (fact.name() == "rows") {
            rows = parse_whole<std::uint64_t>(fact.value()).value_or(0);
        }
    }
    const inspect::SignedDetails details = inspect::unpack_details(joined);
    SignedInspection one;
    one.statement = statement.id();
    one.omitted_columns = details.omitted_columns;
    one.result = details.result;
    one.result.rows = rows;
    return one;
}

bool stood_before(const api::StatementRecord& statement, std::uint64_t moment_ms) {
    const auto lasts = [&](std::uint64_t end_ms) { return end_ms == 0 || end_ms >= moment_ms; };
    return statement.made_ms() < moment_ms && lasts(statement.ended_ms()) &&
           lasts(statement.terms().valid_until_ms());
}

Result<std::vector<api::StatementRecord>> load_asset_statements(Ledger& ledger,
                                                                const std::string& form,
                                                                const std::string& asset) {
    auto request = api::ListStatements().form(form).subject("asset/" + asset);
    std::vector<api::StatementRecord> statements;
    std::string cursor;
    for (bool has_more = true; has_more; has_more = !cursor.empty()) {
        const auto page = request.cursor(cursor).get(ledger);
        if (!page && page.error().code == Code::kNotFound) {
            break;
        }
        SANQUAN_TRY(page);
        for (const auto& entry : page->statements()) {
            statements.push_back(entry.statement());
        }
        cursor = page->next_cursor();
    }
    std::ranges::sort(statements, {}, &api::StatementRecord::made_ms);
    return statements;
}

Status OrderedInspections::load_statements() {
    if (!is_loaded_) {
        SANQUAN_TRY_ASSIGN(
            statements_, load_asset_statements(ledger_, "data-inspection", order_.record.asset()));
        // The buyer cannot have seen what happened in the order's own block.
        std::erase_if(statements_, [&](const auto& one) {
            return !stood_before(one, order_.record.placed_ms());
        });
        is_loaded_ = true;
    }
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
        if (statement.key() != to_hex(told.file)) {
            continue;
        }
        found = unpacked_inspection(statement);
        if (told.office && told.office->signer == statement.signer()) {
            break;  // its earlier count outweighed the seller's too
        }
    }
    return found;
}

}  // namespace sanquan::trade
