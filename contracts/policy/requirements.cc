#include "contracts/policy/requirements.h"

#include <algorithm>
#include <array>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/requirement_check.h"
#include "contracts/policy/rule_book.h"
#include "ledger/base/limits.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/weight.h"

namespace sanquan::contracts {
namespace {

// BOUND: weights are fixed without the state, so a gate's rows must fit into the weight of the operation.
constexpr std::size_t kReadsPerWeight = 64;

struct GateOfOperation {
    wire::Operation::KindCase kind;
    std::string_view gate;
    bool (*only_if)(const wire::Operation&) = nullptr;
};

constexpr auto kGatesOfOperations = std::to_array<GateOfOperation>({
    {wire::Operation::kRegisterAsset, "register"},
    {wire::Operation::kReviseDataset, "register",
     [](const wire::Operation& one) { return !one.revise_dataset().dataset().keywords().empty(); }},
    {wire::Operation::kCertifyAsset, "certify"},
    {wire::Operation::kLicenseAsset, "license"},
    {wire::Operation::kAggregateAssets, "register"},
    {wire::Operation::kAggregateAssets, "aggregate"},
    {wire::Operation::kProcessAsset, "process"},
    {wire::Operation::kRecordCollection, "collect"},
    {wire::Operation::kGrantRight, "grant"},
    {wire::Operation::kGrantRight, "grant-usage",
     [](const wire::Operation& one) { return one.grant_right().right() == wire::USAGE; }},
    {wire::Operation::kRecordUse, "use"},
    {wire::Operation::kCreateListing, "list"},
    {wire::Operation::kPlaceOrder, "order"},
    {wire::Operation::kDeliver, "deliver"},
    {wire::Operation::kRecordApplication, "apply"},
    {wire::Operation::kRecordApplication, "publish",
     [](const wire::Operation& one) { return one.record_application().published(); }},
    {wire::Operation::kTransferShares, "sell",
     [](const wire::Operation& one) { return !one.transfer_shares().asset().empty(); }},
    {wire::Operation::kTransferShares, "grant",
     [](const wire::Operation& one) { return one.transfer_shares().has_licence(); }},
    {wire::Operation::kTransferShares, "grant-usage",
     [](const wire::Operation& one) { return one.transfer_shares().has_licence(); }},
    {wire::Operation::kSubmitBid, "bid"},
    // No row can silence a party to a dispute.
    {wire::Operation::kMakeStatement, "attest",
     [](const wire::Operation& one) {
         return !one.make_statement().form().starts_with("dispute-");
     }},
    {wire::Operation::kRevokeRole, "revoke-role"},
    {wire::Operation::kChangeListing, "revoke-listing",
     [](const wire::Operation& one) {
         return one.change_listing().change() == wire::REVOKE_LISTING;
     }},
});

bool is_spared(const RuleBook::Rows& rows, const wire::AssetRecord& asset, const ReadView& view) {
    const policy::Grade grade(asset.level(), asset.source_class());
    const auto spares = [&](const auto& row) {
        return std::ranges::count(row->spared, grade) != 0;
    };
    // Sources, or a verdict on the same content, may raise the level above the record's.
    return std::ranges::all_of(rows, spares) && !asset.derived() &&
           !exists(view, keys::content_verdicts(asset.content()));
}

Verdict pass_gate(std::string_view gate, const RuleBook::Rows& rows,
                  const wire::Operation& operation, std::string_view created,
                  const Context& context, const ReadView& view) {
    policy::Occasion occasion(view, context, gate, operation, created);
    policy::RequirementCheck checker(view, context, occasion,
                                     kReadsPerWeight * weight_of(operation));
    const auto& steps = operation.process_asset().steps();
    // The contract refuses more steps than these.
    const int rounds = std::clamp(steps.size(), 1, static_cast<int>(limits::kProcessingStepsMax));
    for (int round = 0; round < rounds; ++round) {
        if (!steps.empty()) {
            occasion.set_step(steps[round]);
        }
        for (const auto& requirement : rows) {
            SANQUAN_TRY_PASS(checker.check(*requirement));
        }
    }
    return kPass;
}

}  // namespace

Verdict check_requirements(const wire::Operation& operation, std::string_view created,
                           const Context& context, const ReadView& view) {
    if (!context.has(Change::kRuleRows)) {
        return kPass;
    }
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    for (const auto& [kind, gate, only_if] : kGatesOfOperations) {
        if (kind != operation.kind_case() || (only_if != nullptr && !only_if(operation))) {
            continue;
        }
        if (const RuleBook::Rows& rows = book.at(view, context.height, gate); !rows.empty()) {
            SANQUAN_TRY_PASS(pass_gate(gate, rows, operation, created, context, view));
        }
    }
    return kPass;
}

Verdict check_sale_requirements(const wire::TradeOwnership& sale, const wire::AssetRecord& asset,
                                const Context& context, const ReadView& view) {
    if (!context.has(Change::kRuleRows)) {
        return kPass;
    }
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    const RuleBook::Rows& rows = book.at(view, context.height, "sell");
    if (rows.empty() || is_spared(rows, asset, view)) {
        return kPass;
    }
    wire::Operation operation;
    *operation.mutable_trade_ownership() = sale;
    return pass_gate("sell", rows, operation, {}, context, view);
}

}  // namespace sanquan::contracts
