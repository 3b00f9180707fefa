#include "client/notices/early_warnings.h"

#include <algorithm>

#include "client/api/answers.h"
#include "client/api/requests.h"

namespace sanquan::notices {
namespace {

Result<std::uint64_t> load_grant_start(client::LedgerClient& ledger, const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::list_records(ledger, "grant/" + grant));
    const auto records = answer.records();
    if (records.empty()) {
        return fail(Code::kBadAnswer, "the answer holds no grant");
    }
    SANQUAN_TRY_ASSIGN(const auto record, api::GrantRecord::read(records.front().record().json()));
    return record.valid_from_ms();
}

}  // namespace

Status EarlyWarnings::remove(client::LedgerClient& ledger, TimeMs now,
                             std::vector<api::FeedRow>& waiting) {
    std::map<std::string, std::uint64_t> listed;
    std::vector<api::FeedRow> kept;
    for (const auto& row : waiting) {
        if (row.kind() == "grant-ends") {
            const std::string grant = row.subject();
            if (!starts_ms_.contains(grant)) {
                SANQUAN_TRY_ASSIGN(const auto start, load_grant_start(ledger, grant));
                starts_ms_[grant] = start;
            }
            listed[grant] = starts_ms_[grant];
            const std::uint64_t end = row.deadline();
            if (now.value < end - (end - std::min(end, listed[grant])) / 4) {
                continue;
            }
        }
        kept.push_back(row);
    }
    waiting = std::move(kept);
    starts_ms_ = std::move(listed);
    return {};
}

}  // namespace sanquan::notices
