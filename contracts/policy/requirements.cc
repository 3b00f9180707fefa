#include "contracts/policy/requirements.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/core/weights.h"
#include "contracts/policy/requirement_check.h"
#include "contracts/policy/rule_book.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: weights are fixed without the state, so a hook's rows must fit into the weight of the operation.
constexpr std::size_t kReadsPerWeight = 64;

// Whether an operation meets a hook that its row marks with sometimes().
bool meets_hook(const wire::ReviseDataset& revision, std::string_view /*hook*/) {
    return !revision.dataset().keywords().empty();
}

bool meets_hook(const wire::GrantRight& grant, std::string_view /*hook*/) {
    return grant.right() == wire::USAGE;
}

bool meets_hook(const wire::RecordApplication& application, std::string_view /*hook*/) {
    return application.published();
}

bool meets_hook(const wire::TransferShares& transfer, std::string_view hook) {
    return hook == "sell" ? !transfer.asset().empty() : transfer.has_licence();
}

// No row can silence a party to a dispute.
bool meets_hook(const wire::MakeStatement& statement, std::string_view /*hook*/) {
    return !statement.form().starts_with("dispute-");
}

bool meets_hook(const wire::ChangeListing& change, std::string_view /*hook*/) {
    return change.change() == wire::REVOKE_LISTING;
}

// One bit for each of columns::kHookNames that the operation meets at `moment`.
std::uint32_t hooks_met(const wire::Operation& operation, columns::Moment moment) {
    return visit_message(
        operation, std::uint32_t{0}, [&]<typename Message>(const Message& message) {
            constexpr columns::Hooks kHooks = columns::Of<Message>::kHooks;
            std::uint32_t met = kHooks.all;
            if constexpr (kHooks.conditional != 0) {
                for (std::uint32_t index = 0; index < columns::kHookNames.size(); ++index) {
                    const std::uint32_t bit = 1U << index;
                    if ((kHooks.conditional & bit) != 0 &&
                        !meets_hook(message, columns::kHookNames[index])) {
                        met &= ~bit;
                    }
                }
            }
            return kHooks.moment == moment ? met : 0U;
        });
}

bool is_spared(const RuleBook::Rows& rows, const wire::AssetRecord& asset, const ReadView& view) {
    const policy::Grade grade(asset.level(), asset.source_class());
    const auto spares = [&](const auto& row) {
        return std::ranges::count(row->spared, grade) != 0;
    };
    // Sources, or a verdict on the same content, may raise the level above the record's.
    return std::ranges::all_of(rows, spares) && !asset.derived() &&
           !exists<tables::DigestVerdicts>(view, in_hex(asset.content()));
}

bool needs_statement_about(const policy::Requirement& requirement, std::string_view operand) {
    return requirement.need == policy::Need::kStatement && requirement.operand.name == operand;
}

bool needs_export_declaration(const policy::Requirement& requirement) {
    return needs_statement_about(requirement, "order") &&
           requirement.forms.front() == "export-declaration";
}

// An agreement places and delivers its orders in one step, so a statement about the agreement counts for them.
Verdict check_row(const policy::Requirement& requirement, policy::RequirementCheck& checker,
                  policy::Operands& operands, const Context& context, const ReadView& view) {
    Verdict verdict = checker.check(requirement);
    if (verdict.passed() || !context.has(Change::kRightsUsable) ||
        !needs_statement_about(requirement, "order") ||
        verdict.refusal().code != Code::kStatementMissing) {
        return verdict;
    }
    const auto link = peek<tables::OrderAgreement>(view, operands.first("order"));
    if (!link) {
        return verdict;
    }
    operands.set_subject(keys::agreement(link->subject()));
    policy::Requirement of_agreement = requirement;
    of_agreement.operand = {.name = "subject", .operand = "subject"};
    if (needs_export_declaration(requirement)) {
        // Both parties may be sellers, and each counts its own people.
        policy::Comparison& by_seller = of_agreement.condition.emplace_back();
        by_seller.left.name = "signer";
        by_seller.constants.emplace_back(std::string(operands.first("seller")));
    }
    return checker.check(of_agreement);
}

// Nobody can make a statement about a listing or an order that does not exist, so such a row sends the seller to the market.
Verdict check_row_without_order(const policy::Requirement& requirement,
                                policy::RequirementCheck& checker) {
    if (needs_export_declaration(requirement)) {
        return kPass;  // the hook `grant` asks for a security assessment instead
    }
    if (!needs_statement_about(requirement, "listing") &&
        !needs_statement_about(requirement, "order")) {
        return checker.check(requirement);
    }
    policy::Requirement never = requirement;
    never.need = policy::Need::kNever;
    never.forms.clear();
    Verdict verdict = checker.check(never);
    if (verdict.refused()) {
        verdict.refusal().would_pass.push_back(fact("operation", "create_listing"));
    }
    return verdict;
}

template <typename Selects>
Verdict present_licensing(const Licensing& licensing, std::initializer_list<std::string_view> hooks,
                          const Selects& selects, const wire::Operation& operation,
                          const Context& context, const ReadView& view) {
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    for (const std::string_view hook : hooks) {
        const RuleBook::Rows& rows = book.at(view, context.height, hook);
        if (rows.empty()) {
            continue;
        }
        policy::Operands operands(view, context, hook, licensing);
        policy::RequirementCheck checker(view, context, operands,
                                         kReadsPerWeight * weight_under(context.rules, operation));
        for (const auto& row : rows) {
            if (selects(row->row.requirement())) {
                SANQUAN_TRY_PASS(licensing.listing.empty()
                                     ? check_row_without_order(*row, checker)
                                     : check_row(*row, checker, operands, context, view));
            }
        }
    }
    return kPass;
}

Verdict pass_hook(std::string_view hook, const RuleBook::Rows& rows,
                  const wire::Operation& operation, std::string_view created,
                  const Context& context, const ReadView& view) {
    policy::Operands operands(view, context, hook, operation, created);
    policy::RequirementCheck checker(view, context, operands,
                                     kReadsPerWeight * weight_under(context.rules, operation));
    const auto& steps = operation.process_asset().steps();
    // The contract refuses more steps than these.
    const int rounds = std::clamp(steps.size(), 1, static_cast<int>(limits::kProcessingStepsMax));
    for (int round = 0; round < rounds; ++round) {
        if (!steps.empty()) {
            operands.set_step(steps[round]);
        }
        for (const auto& requirement : rows) {
            SANQUAN_TRY_PASS(check_row(*requirement, checker, operands, context, view));
        }
    }
    return kPass;
}

Verdict pass_hooks(columns::Moment moment, const wire::Operation& operation,
                   std::string_view created, const Context& context, const ReadView& view) {
    const std::uint32_t met = context.has(Change::kRuleRows) ? hooks_met(operation, moment) : 0;
    if (met == 0) {
        return kPass;
    }
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    for (std::uint32_t index = 0; index < columns::kHookNames.size(); ++index) {
        if ((met & (1U << index)) == 0) {
            continue;
        }
        const std::string_view hook = columns::kHookNames[index];
        if (const RuleBook::Rows& rows = book.at(view, context.height, hook); !rows.empty()) {
            SANQUAN_TRY_PASS(pass_hook(hook, rows, operation, created, context, view));
        }
    }
    return kPass;
}

}  // namespace

Verdict check_requirements(const wire::Operation& operation, std::string_view created,
                           const Context& context, const ReadView& view) {
    // Only the company itself gives up a franchise this way, and that is no sanction.
    if (context.has(Change::kFranchisesEnd) &&
        operation.revoke_role().role() == wire::PLATFORM_COMPANY) {
        return kPass;
    }
    return pass_hooks(columns::Moment::kAfter, operation, created, context, view);
}

Verdict check_requirements_before(const wire::Operation& operation, const Context& context,
                                  const ReadView& view) {
    return pass_hooks(columns::Moment::kBefore, operation, {}, context, view);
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
    return pass_hook("sell", rows, operation, {}, context, view);
}

Verdict check_licensing(const Licensing& licensing, std::initializer_list<std::string_view> hooks,
                        const wire::Operation& operation, const Context& context,
                        const ReadView& view) {
    const auto every_row = [](const wire::Requirement& /*row*/) { return true; };
    return present_licensing(licensing, hooks, every_row, operation, context, view);
}

Verdict check_export(const Licensing& licensing, const wire::Operation& operation,
                     const Context& context, const ReadView& view) {
    const auto asks_for_destination = [](const wire::Requirement& row) {
        return (row.when() + row.needs()).find("destination") != std::string::npos;
    };
    return present_licensing(licensing, {"grant", "deliver"}, asks_for_destination, operation,
                             context, view);
}

}  // namespace sanquan::contracts
