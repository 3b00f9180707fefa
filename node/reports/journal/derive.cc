#include "node/reports/journal/derive.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/agreements/settlement.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/money/balances.h"
#include "contracts/policy/rule_book.h"
#include "contracts/registry.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/transaction.h"
#include "ledger/state/read_cache.h"
#include "node/reports/journal/describe.h"
#include "node/reports/journal/running_totals.h"
#include "node/reports/journal/traced_state.h"

namespace sanquan::journal {
namespace {

// These move no money, and their rows need no record. Any other kind is replayed.
constexpr std::array kSelfContained = {Kind::kRegistration, Kind::kCertification, Kind::kReview,
                                       Kind::kMandate,      Kind::kOrganisation,  Kind::kNetwork,
                                       Kind::kInvoice};

bool needs_replay(const wire::Operation& operation, const ReadView& parent,
                  const MayBeShared& may_be_shared) {
    if (!operation.has_trade_ownership()) {
        // The same block may sell a new shared asset, which `may_be_shared` does not know yet.
        return operation.register_asset().owners_size() > 1 ||
               std::ranges::find(kSelfContained, kind_of(operation)) == kSelfContained.end();
    }
    const std::string& code = operation.trade_ownership().asset();
    if (!may_be_shared(code)) {
        return false;
    }
    const auto asset = contracts::load<wire::AssetRecord>(parent, keys::asset(code));
    return !asset || asset->derived() || asset->owners_size() > 1;
}

std::vector<Movement> movements_of(const std::vector<contracts::BalanceChange>& changes) {
    std::vector<Movement> movements;
    movements.reserve(changes.size());
    for (const contracts::BalanceChange& change : changes) {
        movements.push_back({change.party, change.amount, change.is_debit});
    }
    return movements;
}

class BlockRows {
  public:
    BlockRows(const Chain& chain, const FinalBlock& block, const ReadView& parent, bool replays,
              const contracts::BlockTrace* trace)
        : chain_(chain), block_(block), parent_(parent), replays_(replays), trace_(trace) {}

    Status add_transaction(std::uint32_t index, std::vector<Row>& rows) {
        const BlockTransaction& transaction = block_.transactions[index];
        const wire::TransactionBody& body = transaction.body;
        const std::set<std::string> signers = signers_of(body);
        contracts::Context context{
            chain_,      block_.height,
            block_.time, transaction.id,
            0,           body.sender(),
            signers,     replays_ ? contracts::rules_at(parent_, block_.height) : kNewestRules};
        context.valid_until = TimeMs{body.valid_until_ms()};
        context.rule_book = &rule_book_;
        for (int i = 0; i < body.operations_size(); ++i) {
            const wire::Operation& operation = body.operations(i);
            context.operation_index = static_cast<std::uint32_t>(i);
            context.is_restart = operation.has_restart_ledger();
            Row& row = rows.emplace_back(
                begin_row({block_.height, index, context.operation_index}, context));
            std::vector<Row> drafted;
            row.code = transaction.code_of(i);
            if (row.code != Code::kOk) {
                describe(operation, parent_, row);
                if (i >= transaction.receipt.results_size() ||
                    transaction.receipt.results(i).code() == 0) {
                    row.detail = "not done: another operation was refused";
                }
            } else if (const auto* traced = find_traced(operation, row.place)) {
                row.subject = transaction.receipt.results(i).subject();
                const RunningTotals totals(operation, state_);
                state_.pass(*traced);
                row.movements = movements_of(traced->balances);
                describe_done(operation, totals, row);
            } else if (replays_) {
                SANQUAN_TRY(replay_draft(operation, context, row.place, drafted));
                SANQUAN_TRY(replay_legs(operation, context, row.place, drafted));
                SANQUAN_TRY(replay(operation, context, row));
            } else {
                row.subject = transaction.receipt.results(i).subject();
                describe(operation, parent_, row);
                if (row.kind == Kind::kSale && row.amount > Amount()) {
                    row.movements = {{row.buyer, *row.amount, true},
                                     {row.seller, *row.amount, false}};
                }
            }
            finish_row(row, signers, body.operations_size() > 1);
            rows.insert(rows.end(), drafted.begin(), drafted.end());
        }
        return {};
    }

  private:
    static Row begin_row(const Place& place, const contracts::Context& context) {
        Row row;
        row.place = place;
        row.time = context.time;
        row.transaction = context.transaction;
        row.sender = context.sender;
        return row;
    }

    // Signing a batch does not make an organisation a party to everything in it.
    static void finish_row(Row& row, const std::set<std::string>& signers, bool is_batch) {
        std::ranges::sort(row.movements, {}, &Movement::party);
        for (const std::string& signer : signers) {
            if (!is_batch || row.movement_of(signer) != nullptr) {
                add_party(row, signer);
            }
        }
    }

    // The steps of a draft or an agreement have rows of their own, which carry its money. A trace does not part them.
    static bool has_steps(const wire::Operation& operation) {
        return operation.has_sign_draft() || operation.has_sign_agreement();
    }

    [[nodiscard]] const contracts::TracedOperation* find_traced(const wire::Operation& operation,
                                                                const Place& place) const {
        return replays_ && trace_ != nullptr && !has_steps(operation)
                   ? trace_->find(place.transaction, place.operation)
                   : nullptr;
    }

    Status replay(const wire::Operation& operation, const contracts::Context& context, Row& row) {
        const RunningTotals totals(operation, state_);
        Overlay& overlay = state_.overlay();
        overlay.begin();
        const auto execution = contracts::execute(operation, context, overlay);
        if (!has_steps(operation)) {
            row.movements = movements_of(contracts::balance_changes(overlay.changes()));
        }
        overlay.commit();
        const auto* outcome = std::get_if<contracts::Outcome>(&execution.result);
        if (outcome == nullptr) {
            return fail(Code::kStateMismatch, "operation " + id_of(row.place) +
                                                  " does not replay; run sanquan-node verify-data");
        }
        row.subject = outcome->subject;
        describe_done(operation, totals, row);
        return {};
    }

    // The row has its subject and movements.
    void describe_done(const wire::Operation& operation, const RunningTotals& totals,
                       Row& row) const {
        describe(operation, state_, row);
        totals.count(state_, row);
        // A use costs its price once for each seller in the chain of grants.
        if (const Movement* paid = row.movement_of(row.sender);
            row.kind == Kind::kPaidUse && paid != nullptr && paid->is_debit) {
            row.amount = std::max(row.amount.value_or(Amount()), paid->amount);
        }
    }

    // Makes the rows of the draft that `operation` completes, if any, and leaves the state as it was.
    Status replay_draft(const wire::Operation& operation, const contracts::Context& context,
                        Place place, std::vector<Row>& rows) {
        const auto draft = operation.has_sign_draft()
                               ? contracts::load<wire::DraftRecord>(
                                     state_, keys::draft(operation.sign_draft().draft()))
                               : std::nullopt;
        if (!draft) {
            return {};
        }
        const wire::SubmitDraft terms = contracts::terms_of(*draft);
        if (!contracts::lacks_one_signature(terms, *draft)) {
            return {};
        }
        const std::set<std::string> signers = contracts::parties_of(terms, *draft);
        Overlay& overlay = state_.overlay();
        overlay.begin();
        for (int i = 0; i < terms.operations_size(); ++i) {
            const auto inner = contracts::context_in_draft(context, *draft, signers, i);
            ++place.step;
            Row& row = rows.emplace_back(begin_row(place, inner));
            SANQUAN_TRY(replay(terms.operations(i), inner, row));
            finish_row(row, signers, /*is_batch=*/false);
        }
        overlay.rollback();
        return {};
    }

    // The same for the orders of the agreement that `operation` signs.
    Status replay_legs(const wire::Operation& operation, const contracts::Context& context,
                       Place place, std::vector<Row>& rows) {
        if (!operation.has_sign_agreement()) {
            return {};
        }
        Overlay& overlay = state_.overlay();
        auto agreement =
            contracts::find_agreement(overlay, operation.sign_agreement().agreement()).record;
        Status replayed;
        const auto run = [&](const wire::Operation& step, const contracts::Context& inner) {
            ++place.step;
            Row& row = rows.emplace_back(begin_row(place, inner));
            replayed = replay(step, inner, row);
            row.reference = agreement.id();
            finish_row(row, inner.signers, /*is_batch=*/false);
            return replayed ? contracts::kPass : contracts::refuse(Code::kStateMismatch);
        };
        overlay.begin();
        const contracts::Verdict verdict = contracts::settle_legs(agreement, context, overlay, run);
        overlay.rollback();
        return verdict.passed() ? Status() : replayed;
    }

    const Chain& chain_;
    const FinalBlock& block_;
    const ReadCache parent_;
    contracts::RuleBook rule_book_;
    TracedState state_{parent_};
    const bool replays_;
    const contracts::BlockTrace* trace_;
};

}  // namespace

Code BlockTransaction::code_of(int operation) const {
    const std::uint32_t own =
        operation < receipt.results_size() ? receipt.results(operation).code() : 0;
    const std::uint32_t number = own != 0 ? own : receipt.code();
    if (number == 0) {
        return operation < receipt.results_size() ? Code::kOk : Code::kInternal;
    }
    return code_from_number(number).value_or(Code::kInternal);
}

bool registers_shared_asset(const Row& row) {
    return row.kind == Kind::kDerivation || (row.kind == Kind::kShares && !row.asset.empty()) ||
           (row.kind == Kind::kRegistration && row.detail == kCoOwned);
}

Result<std::vector<Row>> derive_rows(const Chain& chain, const FinalBlock& block,
                                     const ReadView& parent, const MayBeShared& may_be_shared,
                                     const contracts::BlockTrace* trace) {
    bool replays = false;
    std::size_t operations = 0;
    for (const BlockTransaction& transaction : block.transactions) {
        for (int i = 0; i < transaction.body.operations_size(); ++i, ++operations) {
            replays =
                replays || (transaction.code_of(i) == Code::kOk &&
                            needs_replay(transaction.body.operations(i), parent, may_be_shared));
        }
    }
    std::vector<Row> rows;
    rows.reserve(operations);
    BlockRows maker(chain, block, parent, replays, trace);
    for (std::uint32_t index = 0; index < block.transactions.size(); ++index) {
        SANQUAN_TRY(maker.add_transaction(index, rows));
    }
    return rows;
}

}  // namespace sanquan::journal
