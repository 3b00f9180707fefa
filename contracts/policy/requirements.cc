#include "contracts/policy/requirements.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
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

// Whether an operation meets a gate that its row marks with sometimes().
bool meets_gate(const wire::ReviseDataset& revision, std::string_view /*gate*/) {
    return !revision.dataset().keywords().empty();
}

bool meets_gate(const wire::GrantRight& grant, std::string_view /*gate*/) {
    return grant.right() == wire::USAGE;
}

bool meets_gate(const wire::RecordApplication& application, std::string_view /*gate*/) {
    return application.published();
}

bool meets_gate(const wire::TransferShares& transfer, std::string_view gate) {
    return gate == "sell" ? !transfer.asset().empty() : transfer.has_licence();
}

// No row can silence a party to a dispute.
bool meets_gate(const wire::MakeStatement& statement, std::string_view /*gate*/) {
    return !statement.form().starts_with("dispute-");
}

bool meets_gate(const wire::ChangeListing& change, std::string_view /*gate*/) {
    return change.change() == wire::REVOKE_LISTING;
}

// One bit for each of columns::kGateNames that the operation meets at `moment`.
std::uint32_t gates_met(const wire::Operation& operation, columns::Moment moment) {
    return visit_message(
        operation, std::uint32_t{0}, [&]<typename Message>(const Message& message) {
            constexpr columns::Gates kGates = columns::Of<Message>::kGates;
            std::uint32_t met = kGates.all;
            if constexpr (kGates.conditional != 0) {
                for (std::uint32_t index = 0; index < columns::kGateNames.size(); ++index) {
                    const std::uint32_t bit = 1U << index;
                    if ((kGates.conditional & bit) != 0 &&
                        !meets_gate(message, columns::kGateNames[index])) {
                        met &= ~bit;
                    }
                }
            }
            return kGates.moment == moment ? met : 0U;
        });
}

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

Verdict pass_gates(columns::Moment moment, const wire::Operation& operation,
                   std::string_view created, const Context& context, const ReadView& view) {
    const std::uint32_t met = context.has(Change::kRuleRows) ? gates_met(operation, moment) : 0;
    if (met == 0) {
        return kPass;
    }
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    for (std::uint32_t index = 0; index < columns::kGateNames.size(); ++index) {
        if ((met & (1U << index)) == 0) {
            continue;
        }
        const std::string_view gate = columns::kGateNames[index];
        if (const RuleBook::Rows& rows = book.at(view, context.height, gate); !rows.empty()) {
            SANQUAN_TRY_PASS(pass_gate(gate, rows, operation, created, context, view));
        }
    }
    return kPass;
}

}  // namespace

Verdict check_requirements(const wire::Operation& operation, std::string_view created,
                           const Context& context, const ReadView& view) {
    return pass_gates(columns::Moment::kAfter, operation, created, context, view);
}

Verdict check_requirements_before(const wire::Operation& operation, const Context& context,
                                  const ReadView& view) {
    return pass_gates(columns::Moment::kBefore, operation, {}, context, view);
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
