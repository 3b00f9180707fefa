#include "client/trade/buy/promise_check.h"

#include <cstdint>
#include <string>
#include <utility>

#include "client/trade/buy/ordered_inspections.h"
#include "client/trade/column_changes.h"
#include "client/trade/edition_layout.h"

namespace sanquan::trade {
namespace {

// Reads the file as `publish` would have. Further columns take nothing from a buyer.
Result<std::vector<std::string>> find_unkept(const Session& session, FileInspections known,
                                             const ColumnPromise& promise,
                                             const std::filesystem::path& file) {
    if (promise.columns.empty()) {
        return std::vector<std::string>();
    }
    known.promise = promise;
    if (known.seller) {
        known.latest = known.seller;
    }
    const auto read = [&](const inspect::Layout& layout) {
        return inspect::inspect_file(file, {}, layout);
    };
    SANQUAN_TRY_ASSIGN(const auto counted, inspect_edition(session, read, known, {}));
    return column_changes(session, promise.columns, /*is_whole=*/false, counted);
}

}  // namespace

// `publish --new-columns` signs its promise in the edition's own block.
Result<ColumnPromise> PromiseCheck::load_promise(const FileInspections& told,
                                                 const Edition& edition) {
    const std::uint64_t recorded_ms = edition.record.recorded_ms();
    if (told.promise && told.promise->made.value <= recorded_ms) {
        return *told.promise;
    }
    if (!statements_) {
        SANQUAN_TRY_ASSIGN(auto all, load_asset_statements(buyer_->ledger, "column-promise",
                                                           edition.record.asset()));
        statements_ = std::move(all);
    }
    ColumnPromise promise;
    for (const auto& statement : *statements_) {
        if (stood_before(statement, recorded_ms + 1)) {
            promise.statement = statement.id();
            promise.columns = unpacked_inspection(statement).result.columns;
        }
    }
    return promise;
}

Status PromiseCheck::add_to(DescriptionCheck& check, const FileInspections& told,
                            const Edition& edition, const std::filesystem::path& file) {
    if (!told.is_supported || buyer_->is_visitor()) {
        return {};
    }
    const Session& session = buyer_->session;
    SANQUAN_TRY_ASSIGN(const ColumnPromise promise, load_promise(told, edition));
    if (promise.columns.empty()) {
        return {};
    }
    check.promise = promise.statement;
    // The file agrees with its inspection, so it need not be read again.
    if (const SignedInspection* stated = told.counted();
        stated != nullptr && stated->statement == check.statement && check.differences.empty() &&
        column_changes(session, promise.columns, /*is_whole=*/false, stated->result).empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(auto unkept, find_unkept(session, told, promise, file));
    // A correction may keep the columns of its original.
    if (!unkept.empty() && edition.record.replaces() != 0) {
        SANQUAN_TRY_ASSIGN(const Edition original, load_edition(*buyer_, edition.record.asset(),
                                                                edition.record.original()));
        SANQUAN_TRY_ASSIGN(ColumnPromise earlier, load_promise(told, original));
        SANQUAN_TRY_ASSIGN(
            const auto of_original,
            load_inspections(buyer_->ledger, original.record.asset(), original.record.content()));
        if (earlier.columns.empty() && of_original.seller) {
            earlier.columns = expected_columns(of_original.seller->result);
        }
        SANQUAN_TRY_ASSIGN(unkept, find_unkept(session, told, earlier, file));
    }
    for (const std::string& sentence : unkept) {
        check.differences.push_back(session.say("It breaks the promise of columns. {0}",
                                                "该文件不符合表结构承诺。{0}", sentence));
    }
    if (!unkept.empty() && check.complaint.empty()) {
        check.complaint = "the data breaks the promise of columns " + promise.statement;
    }
    return {};
}

}  // namespace sanquan::trade
