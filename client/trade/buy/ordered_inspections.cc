#include "client/trade/buy/ordered_inspections.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "client/inspect/signed_details.h"
#include "client/lib/ledger_client.h"
#include "ledger/base/number.h"

namespace sanquan::trade {
namespace {

// A node unpacks only the statements in force. This reads as much of any other as a comparison needs.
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

// The buyer cannot have seen what happened in the order's own block.
bool stood_before(const api::StatementRecord& statement, std::uint64_t placed_ms) {
    const auto lasts = [&](std::uint64_t end_ms) { return end_ms == 0 || end_ms >= placed_ms; };
    return statement.made_ms() < placed_ms && lasts(statement.ended_ms()) &&
           lasts(statement.terms().valid_until_ms());
}

}  // namespace

Status OrderedInspections::load_statements() {
    const std::string target = "/v1/statements?form=data-inspection&subject=" +
                               client::percent_encode("asset/" + order_.record.asset());
    for (std::string cursor; !is_loaded_; is_loaded_ = cursor.empty()) {
        const auto page = api::StatementPage::read(ledger_.get(
            target + (cursor.empty() ? "" : "&cursor=" + client::percent_encode(cursor))));
        if (!page && page.error().code == Code::kNotFound) {
            break;
        }
        SANQUAN_TRY(page);
        for (const auto& entry : page->statements()) {
            if (stood_before(entry.statement(), order_.record.placed_ms())) {
                statements_.push_back(entry.statement());
            }
        }
        cursor = page->next_cursor();
    }
    std::ranges::sort(statements_, {}, &api::StatementRecord::made_ms);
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
