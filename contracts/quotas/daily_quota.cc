#include "contracts/quotas/daily_quota.h"

#include <algorithm>
#include <array>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::uint64_t kQuotaDayMs = 86'400'000;

constexpr auto kOfficeRoles = std::to_array<wire::Role>(
    {wire::EXCHANGE, wire::INFORMATISATION_AUTHORITY, wire::SETTLEMENT_BANK,
     wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY, wire::LEADING_GROUP, wire::OFFICE});

// The state has no list of an organisation's sectors, so the asset that it works on says where to look for its role.
std::string sector_worked_in(const Changes& changes) {
    for (const Bytes& prefix :
         {keys::asset(""), keys::grants(""), keys::statement_of("asset", "")}) {
        const auto found = std::ranges::lower_bound(changes, ByteView(prefix), {}, &KeyChange::key);
        if (found != changes.end() && found->key.starts_with(prefix)) {
            const ByteView rest = found->key.substr(prefix.size());
            return std::string{sector_of(rest.substr(0, rest.find('/')))};
        }
    }
    return {};
}

}  // namespace

bool has_office_quota(const ReadView& view, const Context& context, ByteView sector) {
    const auto holds = [&](wire::Role role, ByteView scope = {}) {
        return holds_role(view, context, context.sender, role, scope);
    };
    return std::ranges::any_of(kOfficeRoles, holds) ||
           (!sector.empty() &&
            (holds(wire::SECTOR_AUTHORITY, sector) || holds(wire::PLATFORM_COMPANY, sector)));
}

bool is_free_of_quota(const wire::Operation& operation) {
    const auto is_free = []<typename Message>(const Message&) {
        return columns::Of<Message>::kQuota == columns::kFree;
    };
    return visit_message(operation, false, is_free) ||
           operation.make_statement().form() == "dispute-appeal";
}

void DailyQuota::load_today() {
    today_ = *or_blank(peek<tables::Quota>(overlay_, context_.sender));
    if (const std::uint64_t day = context_.time.value / kQuotaDayMs; today_.day() != day) {
        today_.set_day(day);
        today_.set_records(0);
    }
    limit_ = parameter(overlay_, context_, Parameter::kMemberRecordsPerDay);
}

void DailyQuota::raise_for_office(const Changes& changes) {
    for (const std::string& sector : {today_.sector(), sector_worked_in(changes)}) {
        if (has_office_quota(overlay_, context_, sector)) {
            today_.set_sector(sector);
            limit_ =
                std::max(limit_, parameter(overlay_, context_, Parameter::kOfficeRecordsPerDay));
            return;
        }
    }
}

Verdict DailyQuota::spend(const Changes& changes) {
    if (!context_.has(Change::kDailyQuota)) {
        return kPass;
    }
    const auto added = static_cast<std::uint64_t>(std::ranges::count_if(
        changes, [](const KeyChange& change) { return !change.before && change.after; }));
    if (added == 0) {
        return kPass;
    }
    if (limit_ == 0) {
        load_today();
    }
    const std::uint64_t records = today_.records() + added;
    if (records > limit_) {
        raise_for_office(changes);
    }
    if (records > limit_) {
        // The count stays out of the receipt, which the sender's counterparties read too.
        return refuse(Code::kDailyQuota, {fact("sender", context_.sender)},
                      {fact("at_most", limit_),
                       fact("not_before", TimeMs{(today_.day() + 1) * kQuotaDayMs})});
    }
    today_.set_records(records);
    is_spent_ = true;
    return kPass;
}

void DailyQuota::save() {
    if (is_spent_) {
        store_shared(overlay_, keys::quota(context_.sender), today_);
    }
}

}  // namespace sanquan::contracts
