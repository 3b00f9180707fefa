#include "client/trade/sell/sale_quotas.h"

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/support/quota_dry_run.h"
#include "client/trade/sell/co_owner_draft.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {
namespace {

// Whether it has held back a sale.
bool try_turns(const SellingParty& party, Ledger& ledger, std::span<const SaleTurn> turns) {
    DryRun dry_run;
    std::vector<std::size_t> turn_of_operation;
    bool has_room = true;
    for (std::size_t at = 0; at < turns.size() && has_room; ++at) {
        for (const wire::Operation& operation : turns[at].moves.operations) {
            has_room = dry_run.add(operation);
            turn_of_operation.resize(dry_run.size(), at);
        }
    }
    // A dry run that the node declines must not prevent the sales; the first real refusal then holds back the rest.
    const auto answer =
        api::DryRun::read(ledger.post(api::DryRunTransaction::kPath, dry_run.request(party.id)))
            .value_or(api::DryRun());
    const auto results = answer.receipt().results();
    for (std::size_t at = 0; at < std::min(results.size(), turn_of_operation.size()); ++at) {
        const auto code = find_code(results[at].code());
        if (code && hold_back_turns(*code, turns.subspan(turn_of_operation[at]))) {
            return true;
        }
    }
    return false;
}

}  // namespace

std::optional<SaleConflict> quota_conflict(Code refusal, std::string_view step) {
    if (refusal == Code::kDailyQuota) {
        return SaleConflict{SaleConflict::Kind::kDailyQuotaSpent};
    }
    if (refusal == Code::kTooManyOpen) {
        return SaleConflict{step == "draft" ? SaleConflict::Kind::kTooManyDrafts
                                            : SaleConflict::Kind::kTooManyUncertified};
    }
    return std::nullopt;
}

void make_sole_owner(const SellingParty& party, wire::RegisterAsset& registration) {
    registration.clear_owners();
    wire::OwnershipShare& share = *registration.add_owners();
    share.set_organisation(party.id);
    share.set_basis_points(kBasisPointsWhole);
}

bool waits_for_quota(const Sale& sale) {
    return sale.failure &&
           (sale.failure->code == Code::kDailyQuota || sale.failure->code == Code::kTooManyOpen);
}

bool hold_back_turns(Code refusal, std::span<const SaleTurn> turns) {
    const std::string& step = turns.front().moves.steps.front();
    const auto conflict = quota_conflict(refusal, step);
    if (!conflict) {
        return false;
    }
    for (const SaleTurn& turn : turns) {
        if (refusal == Code::kDailyQuota || turn.moves.steps.front() == step) {
            turn.sale->stop_at(*conflict);
        }
    }
    return true;
}

Status foresee_quotas(const Session& session, const SellingParty& party, Ledger& ledger,
                      std::vector<Sale>& sales) {
    std::vector<SaleTurn> turns;
    for (Sale& sale : sales) {
        SaleMoves moves =
            sale.failure ? SaleMoves() : next_moves(session, party, sale).value_or(SaleMoves());
        if (!std::ranges::includes(party.also, moves.co_owners)) {
            Sale scratch = sale;
            SANQUAN_TRY(ask_co_owners(ledger, party, scratch, moves));
        } else if (!moves.co_owners.empty() && moves.operations.front().has_register_asset()) {
            make_sole_owner(party, *moves.operations.front().mutable_register_asset());
        }
        if (!moves.conflict && !moves.operations.empty()) {
            turns.push_back({&sale, std::move(moves)});
        }
    }
    // Places run out long before the day's records do, so the turns that need one must get into the dry run.
    std::ranges::stable_partition(turns, [](const SaleTurn& turn) {
        return turn.moves.steps.front() == "register" || turn.moves.steps.front() == "draft";
    });
    while (!turns.empty() && try_turns(party, ledger, turns)) {
        std::erase_if(turns, [](const SaleTurn& turn) { return turn.sale->failure.has_value(); });
    }
    return {};
}

}  // namespace sanquan::trade
