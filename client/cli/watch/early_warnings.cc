#include "client/cli/watch/early_warnings.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/value.hpp>

#include "client/support/answer.h"

namespace sanquan::cli {
namespace {

Result<std::uint64_t> load_grant_start(client::LedgerClient& ledger, const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       ledger.get("/v1/records?key=grant/" + client::percent_encode(grant)));
    const auto records = member_objects(answer, "records");
    if (records.empty()) {
        return fail(Code::kBadAnswer, "the answer holds no grant");
    }
    return member_number(records.front(), "record.valid_from_ms");
}

}  // namespace

Status EarlyWarnings::remove(client::LedgerClient& ledger, TimeMs now,
                             boost::json::object& waiting) {
    auto* tables = waiting["tables"].if_array();
    auto* table = tables == nullptr || tables->empty() ? nullptr : tables->front().if_object();
    if (table == nullptr) {
        return fail(Code::kBadAnswer, "the answer holds no table");
    }
    std::map<std::string, std::uint64_t> listed;
    boost::json::array kept;
    for (auto& row : member_objects(*table, "rows")) {
        if (member_text(row, "kind") == "grant-ends") {
            const std::string grant = member_text(row, "subject");
            if (!starts_ms_.contains(grant)) {
                SANQUAN_TRY_ASSIGN(const auto start, load_grant_start(ledger, grant));
                starts_ms_[grant] = start;
            }
            listed[grant] = starts_ms_[grant];
            const std::uint64_t end = member_number(row, "deadline");
            if (now.value < end - (end - std::min(end, listed[grant])) / 4) {
                continue;
            }
        }
        kept.push_back(std::move(row));
    }
    (*table)["rows"] = std::move(kept);
    starts_ms_ = std::move(listed);
    return {};
}

}  // namespace sanquan::cli
