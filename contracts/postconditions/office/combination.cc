#include "contracts/postconditions/office/combination.h"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/office_keys.h"

namespace sanquan::contracts::office {
namespace {

constexpr std::string_view kCombinationReviewForm = "combination-review";
// BOUND: an acquisition reads and writes two lists for each of these, and a list is no longer than its parameter allows.
constexpr std::size_t kGroupMax = 8;

using Datasets = std::vector<wire::CollectedDataset>;

// The buyer, then those who hold a large stake in it, nearest first. Each of them keeps a list for all that it holds, so
// the lists of this group cover parents, subsidiaries and sister companies.
std::vector<std::string> group_of(const WriteSet& writes, const std::string& buyer) {
    const std::uint64_t related =
        parameter(writes.overlay, writes.context, Parameter::kAlertRelated);
    std::vector<std::string> group{buyer};
    for (std::size_t next = 0; next < group.size(); ++next) {
        const auto stakes = load<wire::StakesRecord>(writes.overlay, keys::stakes(group[next]))
                                .value_or(wire::StakesRecord());
        for (const wire::OwnershipShare& holder : stakes.owners()) {
            if (holder.basis_points() > related && group.size() < kGroupMax &&
                std::ranges::count(group, holder.organisation()) == 0) {
                group.push_back(holder.organisation());
            }
        }
    }
    return group;
}

// One acquisition, counted in one sector or region.
class Tally {
  public:
    Tally(WriteSet& writes, const std::vector<std::string>& group, std::string_view scope,
          Parameter limit)
        : writes_(writes),
          group_(group),
          scope_(scope),
          limit_(limit),
          most_(parameter(writes.overlay, writes.context, limit)) {}

    Verdict add(const wire::CollectedDataset& acquired) {
        std::vector<Datasets> lists;
        std::set<std::string> known;
        std::uint64_t unasked = 0;
        for (const std::string& member : group_) {
            for (const wire::CollectedDataset& one : lists.emplace_back(recent_of(member))) {
                unasked += known.insert(one.asset()).second && one.unasked() ? 1U : 0U;
            }
        }
        if (!known.contains(acquired.asset()) && !is_reviewed()) {
            SANQUAN_TRY_PASS(require_room(known.size(), acquired.unasked() ? unasked + 1 : 0));
        }
        for (std::size_t i = 0; i < group_.size(); ++i) {
            enter(group_[i], std::move(lists[i]), acquired);
        }
        return kPass;
    }

  private:
    [[nodiscard]] Datasets recent_of(const std::string& member) const {
        const ReadView& view = writes_.overlay;
        const std::uint64_t period =
            parameter(view, writes_.context, Parameter::kCombinationPeriodMs);
        const auto record = load<wire::CollectedRecord>(view, keys::collected(member, scope_))
                                .value_or(wire::CollectedRecord());
        Datasets recent(record.datasets().begin(), record.datasets().end());
        std::erase_if(recent, [&](const wire::CollectedDataset& one) {
            return one.time_ms() + period < writes_.context.time.value;
        });
        return recent;
    }

    [[nodiscard]] bool is_reviewed() const {
        const ReadView& view = writes_.overlay;
        const auto review = statement_in_force(
            view, writes_.context.time,
            {kCombinationReviewForm, keys::organisation(group_.front()), scope_});
        return review &&
               holds_role(view, writes_.context, review->signer(), wire::SECRECY_AUTHORITY);
    }

    // SECURITY: a seller may get these refusals, so they name neither datasets nor related parties.
    [[nodiscard]] Verdict require_room(std::uint64_t collected, std::uint64_t unasked) const {
        const std::string& buyer = group_.front();
        const std::vector<Fact> facts{fact("scope", scope_),
                                      parameter_fact(writes_.overlay, writes_.context, limit_)};
        if (collected >= most_) {
            const Bytes subject = keys::organisation(buyer);
            return refuse(Code::kStatementMissing, facts,
                          {fact("form", kCombinationReviewForm), fact("subject", subject),
                           fact("signers", "secrecy-authority"),
                           fact("command", "sanquan attest combination-review --of " + subject)});
        }
        // Otherwise a rival could use up a buyer's whole number with licences that it never wanted.
        return unasked <= most_ / 2
                   ? kPass
                   : refuse(Code::kSignatureRequired, facts, {fact("signature_of", buyer)});
    }

    void enter(const std::string& member, Datasets list, wire::CollectedDataset acquired) {
        const auto earlier =
            std::ranges::find(list, acquired.asset(), [](const auto& one) { return one.asset(); });
        if (earlier != list.end()) {
            acquired.set_unasked(acquired.unasked() && earlier->unasked());
            list.erase(earlier);
        }
        list.push_back(std::move(acquired));
        const auto kept = static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(list.size(), most_));
        wire::CollectedRecord record;
        record.mutable_datasets()->Add(list.end() - kept, list.end());
        store(writes_.overlay, keys::collected(member, scope_), record);
    }

    WriteSet& writes_;
    const std::vector<std::string>& group_;
    std::string_view scope_;
    Parameter limit_;
    std::uint64_t most_;
};

bool counts_datasets(const WriteSet& writes) {
    return writes.once_a_block(&RuleBook::PostconditionSettings::counts_datasets, [&] {
        return parameter(writes.overlay, writes.context, Parameter::kCombinationReviewRequired) !=
               0;
    });
}

Verdict count_dataset(WriteSet& writes, const std::string& buyer, std::string_view asset,
                      bool unasked = false) {
    wire::CollectedDataset acquired;
    acquired.set_asset(std::string(asset));
    acquired.set_time_ms(writes.context.time.value);
    acquired.set_unasked(unasked);
    const std::vector<std::string> group = group_of(writes, buyer);
    SANQUAN_TRY_PASS(Tally(writes, group, sector_of(asset), Parameter::kCombinationSectorDatasets)
                         .add(acquired));
    return Tally(writes, group, region_of(asset), Parameter::kCombinationRegionDatasets)
        .add(acquired);
}

}  // namespace

Verdict count_order(WriteSet& writes, const Written<wire::OrderRecord>& order) {
    return order.before || !order.after || !counts_datasets(writes)
               ? kPass
               : count_dataset(writes, order.after->buyer(), order.after->asset());
}

Verdict count_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant) {
    // An order was counted when it was placed, and a franchise is the decision that one company shall operate a whole sector.
    if (grant.before || !grant.after || !grant.after->order().empty() ||
        (!grant.after->franchise().empty() &&
         peek_existing<tables::Franchise>(writes.overlay, grant.after->franchise())->exclusive()) ||
        !counts_datasets(writes)) {
        return kPass;
    }
    const std::string& holder = grant.after->holder();
    const std::string& asset = grant.after->asset();
    return share_of(*peek_asset(writes.overlay, asset), holder) > 0
               ? kPass
               : count_dataset(writes, holder, asset, !writes.context.signers.contains(holder));
}

Verdict count_new_owners(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    // An asset that goes through public notice was registered or returned to its owner, not acquired.
    if (!asset.before || !asset.after || asset.after->status() == wire::ASSET_PUBLIC_NOTICE ||
        !counts_datasets(writes)) {
        return kPass;
    }
    for (const wire::OwnershipShare& owner : asset.after->owners()) {
        if (share_of(*asset.before, owner.organisation()) == 0) {
            SANQUAN_TRY_PASS(count_dataset(writes, owner.organisation(), asset.id));
        }
    }
    return kPass;
}

Verdict guard_combination_review(WriteSet& writes, const wire::StatementRecord& statement) {
    const ReadView& view = writes.overlay;
    const std::string& scope = statement.key();
    if (statement.terms().form() != kCombinationReviewForm || is_region_shape(scope) ||
        require_sector(view, scope).passed() ||
        is_own_form(view, writes.context.height, kCombinationReviewForm)) {
        return kPass;
    }
    return refuse(Code::kStatementValue, {fact("field", "scope"), fact("value", scope)},
                  {fact("example", "S01, 530100")});
}

}  // namespace sanquan::contracts::office
