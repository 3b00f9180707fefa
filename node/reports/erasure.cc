#include "node/reports/erasure.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "contracts/assets/named_stops.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

constexpr std::string_view kCopyDeletionForm = "copy-deletion";

// The ids of the withdrawals that bar this content. The earlier ones count too, or each new one would put off the deletion.
std::set<std::string> withdrawals_barring(const ReadView& view, const contracts::Context& now,
                                          const std::string& code, const Bytes& content) {
    std::set<std::string> ids{withdrawal_of(view, now, code, content)};
    if (const auto asset = contracts::peek_asset(view, code); asset->derived()) {
        ids.insert(withdrawal_of_source(view, now, code, *asset, content));
    }
    ids.erase("");
    if (ids.empty()) {
        return ids;
    }
    const wire::TwinsRecord twins = contracts::twins_of(view, code).record;
    for (const wire::ContentHolder& holder : contracts::holders_of(view, content)) {
        for (const wire::StandingWithdrawal& one : twins.standing()) {
            if (holder.asset() == code && one.number() > holder.withdrawals()) {
                ids.insert(one.statement());
            }
        }
    }
    return ids;
}

// The asset's barred contents, by the id of the withdrawal.
std::map<std::string, std::set<Bytes>> barred_contents(const ReadView& view,
                                                       const contracts::Context& now,
                                                       const std::string& code) {
    std::map<std::string, std::set<Bytes>> barred;
    const auto add = [&](const Bytes& content) {
        for (const std::string& id : withdrawals_barring(view, now, code, content)) {
            barred[id].insert(content);
        }
    };
    const std::uint32_t count = contracts::edition_count(view, code);
    if (count == 0) {
        return barred;
    }
    const auto asset = contracts::peek_asset(view, code);
    add(asset->content());
    // Content that was processed without a note has no edition.
    for (std::uint32_t number = 1; number <= asset->processings(); ++number) {
        const auto record =
            contracts::peek<wire::ProcessingRecord>(view, keys::processing(code, number));
        if (record && !record->steps().empty()) {
            add(record->steps(0).input());
        }
    }
    // A withdrawal reaches all earlier content, so the first edition spares most series the walk.
    const bool has_own = !contracts::twins_of(view, code).record.standing().empty();
    for (std::uint32_t number = 1; number <= count && (number == 1 || has_own || !barred.empty());
         ++number) {
        if (const auto edition = contracts::find_edition(view, code, number)) {
            add(edition->content());
        }
    }
    return barred;
}

// The ledger takes an appeal at any time, so the owners' deadline for the deletion ends the wait for one.
bool is_withdrawal_final(const ReadView& view, const contracts::Context& now,
                         const std::string& code, const std::string& id) {
    const auto stop = find_stop(view, now, keys::statement(id));
    if (!stop) {
        return false;
    }
    const wire::StatementRecord& withdrawal = stop->statement;
    if (withdrawal.answered_ms() != 0 && withdrawal.asset() == code) {
        return true;
    }
    const wire::StopCaseRecord stop_case = contracts::load_stop_case(view, stop->case_key);
    if (open_appeal(view, now, *stop, stop_case) != nullptr) {
        return false;
    }
    const std::uint64_t due_ms = withdrawal.terms().due_ms();
    const auto asset = contracts::peek_asset(view, code);
    return (due_ms != 0 && now.time.value >= due_ms) ||
           std::ranges::all_of(asset->owners(), [&](const wire::OwnershipShare& owner) {
               return require_own_appeal_left(view, now, *stop, owner.organisation()).refused();
           });
}

class DeletionList {
  public:
    explicit DeletionList(const Source& source) : view_(source.state), now_(source.context) {}

    void add_grant(const std::string& id, const wire::GrantRecord& grant) {
        const auto& withdrawal = withdrawal_on(grant.asset());
        if (withdrawal && grant.granted_ms() <= withdrawal->made_ms()) {
            add({grant.asset(), grant.holder(), keys::grant(id)}, *withdrawal);
        }
    }

    void add_delivery(const wire::OrderRecord& order) {
        const auto& withdrawal = withdrawal_on(order.asset());
        if (withdrawal &&
            !withdrawals_barring(view_, now_, order.asset(), order.delivered()).empty()) {
            add({order.asset(), order.buyer(), keys::order(order.id())}, *withdrawal);
        }
    }

    [[nodiscard]] std::vector<OwedDeletion> rows() const {
        std::vector<OwedDeletion> all;
        all.reserve(owed_.size());
        for (const auto& entry : owed_) {
            all.push_back(entry.second);
        }
        return all;
    }

  private:
    const std::optional<wire::StatementRecord>& withdrawal_on(const std::string& code) {
        const auto [entry, is_new] = withdrawals_.try_emplace(code);
        if (is_new) {
            entry->second = latest_withdrawal(view_, now_, code);
        }
        return entry->second;
    }

    // Owners answer the withdrawal itself. A confirmation on any of a holder's licences covers them all.
    void add(const OwedDeletion& copy, const wire::StatementRecord& withdrawal) {
        if (contracts::share_of(*contracts::peek_asset(view_, copy.asset), copy.holder) > 0) {
            return;
        }
        OwedDeletion& owed = owed_.try_emplace({copy.asset, copy.holder}, copy).first->second;
        owed.due_ms = withdrawal.terms().due_ms();
        const auto confirmation =
            contracts::statement_in_force(view_, now_.time, {kCopyDeletionForm, copy.basis});
        if (confirmation && confirmation->made_ms() > withdrawal.made_ms()) {
            owed.confirmed_ms = confirmation->made_ms();
        }
    }

    const ReadView& view_;
    const contracts::Context& now_;
    std::map<std::string, std::optional<wire::StatementRecord>> withdrawals_;  // by asset
    std::map<std::pair<std::string, std::string>, OwedDeletion> owed_;
};

}  // namespace

std::optional<wire::StatementRecord> latest_withdrawal(const ReadView& view,
                                                       const contracts::Context& now,
                                                       const std::string& code) {
    std::optional<wire::StatementRecord> latest;
    for (const auto& entry : barred_contents(view, now, code)) {
        auto one = contracts::find_statement(view, entry.first);
        if (one && (!latest || one->made_ms() > latest->made_ms())) {
            latest = std::move(one);
        }
    }
    return latest;
}

std::set<Bytes> withdrawn_contents(const ReadView& view, const contracts::Context& now,
                                   const std::string& code, bool only_final) {
    std::set<Bytes> found;
    // Without the policy, the content is still on sale.
    if (!contracts::policy_applies(view, now.height)) {
        return found;
    }
    for (auto& [id, contents] : barred_contents(view, now, code)) {
        if (!only_final || is_withdrawal_final(view, now, code, id)) {
            found.merge(contents);
        }
    }
    return found;
}

Result<std::vector<OwedDeletion>> owed_deletions(const Source& source,
                                                 const HolderFilter& is_wanted) {
    const Height height = source.context.height;
    DeletionList list(source);
    if (!contracts::find_row(source.state, height, contracts::kFormTable, kCopyDeletionForm) ||
        contracts::is_own_form(source.state, height, kCopyDeletionForm)) {
        return list.rows();
    }
    SANQUAN_TRY(source.each<wire::GrantRecord>(
        "grant/", [&](const std::string& id, const wire::GrantRecord& grant) {
            if (is_wanted(grant.asset(), grant.holder())) {
                list.add_grant(id, grant);
            }
        }));
    SANQUAN_TRY(source.each<wire::OrderRecord>(
        "order/", [&](const std::string& /*id*/, const wire::OrderRecord& order) {
            if (!order.delivered().empty() && is_wanted(order.asset(), order.buyer())) {
                list.add_delivery(order);
            }
        }));
    return list.rows();
}

}  // namespace sanquan::reports
