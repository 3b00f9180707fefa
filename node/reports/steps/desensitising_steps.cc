#include "node/reports/steps/desensitising_steps.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <tuple>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/desensitising.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/dry_run.h"

namespace sanquan::steps {
namespace {

// BOUND: each request costs a read, and each person a dry run.
constexpr std::uint64_t kDesensitisingRequestsMax = 256;
constexpr std::size_t kNamedStaffMax = 8;

bool is_unprocessed_product(const wire::AssetRecord& asset) {
    return asset.derived() && asset.stage() < wire::PROCESSED;
}

// A product of one source needs rules version 6.
std::string desensitising_command(const Simulation& simulation, const wire::AssetRecord& asset) {
    if (!simulation.now().has(contracts::Change::kProvision)) {
        return "sanquan submit --example process_asset";
    }
    return std::string("sanquan sell MASKED-FILE ") +
           (is_unprocessed_product(asset) ? "--asset " : "--from ") + simulation.question.asset +
           " --provider PROVIDER --tool TOOL --tool-version VERSION --price PRICE --term TERM";
}

// Their salted digests, newest credential first.
std::vector<std::string> credentialed_staff(const ReadView& view, TimeMs now,
                                            const std::string& provider) {
    auto marks =
        contracts::live_statements(view, now, {kStaffCredentialForm, keys::organisation(provider)});
    std::ranges::reverse(marks);
    marks.resize(std::min(marks.size(), kNamedStaffMax));
    std::vector<std::string> staff;
    for (const wire::StatementMark& mark : marks) {
        const auto credential =
            contracts::find_statement(view, mark.id()).value_or(wire::StatementRecord());
        const std::string person(contracts::statement_value(credential.terms(), "staff"));
        if (std::ranges::count(staff, person) == 0) {
            staff.push_back(person);
        }
    }
    return staff;
}

// Returns the processing that the request holds, or will hold.
wire::Operation take_providers_request(Simulation& simulation, const std::string& seller,
                                       const std::string& provider,
                                       const std::optional<Desensitising>& last) {
    const Question& question = simulation.question;
    if (last && last->is_open(question.block.time) && last->provider() == provider) {
        simulation.done(Kind::kAskProvider);
        return last->terms.operations(0);
    }
    Step step{Kind::kAskProvider, State::kReady, {seller}, provider};
    step.needs = {"tool", "tool_version", "output"};
    wire::SubmitDraft& draft = *step.operation.mutable_submit_draft();
    draft = make_desensitising_request(question.asset, last ? last->number + 1 : 1, provider,
                                       simulation.asset().content());
    draft.set_expires_ms(question.block.time.value + kDesensitisingRequestMs);
    wire::Operation work = draft.operations(0);
    wire::ProcessingStep& simulated = *work.mutable_process_asset()->mutable_steps(0);
    simulated.set_tool("tool");
    simulated.set_tool_version("1");
    simulated.set_output(Bytes(kDigestBytes, 'y'));
    simulation.steps.push_back(std::move(step));
    return work;
}

// The provider assigns its staff when it signs, and the seller's program fills in the contract.
void take_providers_papers(Simulation& simulation, const std::string& seller,
                           const std::string& provider, const wire::Operation& work) {
    const Question& question = simulation.question;
    const auto staff = credentialed_staff(question.state, question.block.time, provider);
    const std::size_t earlier = simulation.steps.size();
    simulation.require([&](const ReadView& state, const contracts::Context& then) {
        Overlay scratch(state);
        if (!staff.empty()) {
            // If this is refused, the processing's own refusal says better why.
            std::ignore = carry_out(
                scratch, then, {provider},
                make_staff_statement(kStaffAssignmentForm, question.asset, {staff.front()}));
        }
        return carry_out(scratch, then, {seller, provider}, work);
    });
    for (Step& step : std::span(simulation.steps).subspan(earlier)) {
        if (step.form == kOutsourcingForm) {
            step = {.kind = Kind::kContract,
                    .state = staff.empty() ? State::kLater : State::kReady,
                    .by = {seller},
                    .detail = provider,
                    .operation = make_outsourcing_contract(question.asset, provider, staff),
                    .needs = {"evidence"}};
        }
    }
    std::erase_if(simulation.steps,
                  [](const Step& step) { return step.form == kStaffAssignmentForm; });
}

}  // namespace

std::optional<Desensitising> find_desensitising(const ReadView& view, const std::string& code,
                                                const wire::AssetRecord& asset) {
    if (!is_unprocessed_product(asset)) {
        return std::nullopt;
    }
    const auto made = contracts::peek<wire::DerivationRecord>(view, keys::derivation(code));
    Desensitising found;
    found.product = code;
    for (; made && found.number < kDesensitisingRequestsMax; ++found.number) {
        const auto used = contracts::peek<wire::ReferenceRecord>(
            view, keys::reference(made->operator_(), "draft",
                                  desensitising_reference(code, found.number + 1)));
        if (!used) {
            break;
        }
        found.draft = used->subject();
    }
    if (found.draft.empty()) {
        return std::nullopt;
    }
    found.record = contracts::load_existing<wire::DraftRecord>(view, keys::draft(found.draft));
    found.terms = contracts::terms_of(found.record);
    return desensitising_step(found.terms, code) == nullptr ? std::nullopt : std::optional(found);
}

std::vector<Step> providers_steps(const ReadView& view, const contracts::Context& now,
                                  const Desensitising& request) {
    if (!request.is_open(now.time)) {
        return {};
    }
    const std::vector by{request.provider()};
    Step confirmation{Kind::kConfirmWork, State::kReady, by};
    wire::SignDraft& signature = *confirmation.operation.mutable_sign_draft();
    signature.set_draft(request.draft);
    signature.set_content(Bytes(hash(now.chain.content_hash(), {request.record.draft()}).view()));
    std::vector<std::vector<Step>> choices{{confirmation}};
    for (const std::string& person : credentialed_staff(view, now.time, request.provider())) {
        Step assignment{Kind::kAssignStaff, State::kReady, by};
        assignment.operation =
            make_staff_statement(kStaffAssignmentForm, request.product, {person});
        choices.push_back({assignment, confirmation});
    }
    for (const std::vector<Step>& choice : choices) {
        Overlay scratch(view);
        if (std::ranges::all_of(choice, [&](const Step& step) {
                return carry_out(scratch, now, by, step.operation).passed();
            })) {
            return choice;
        }
    }
    return {};
}

bool take_desensitising(Simulation& simulation, const std::string& seller) {
    const Question& question = simulation.question;
    const wire::AssetRecord asset = contracts::load_asset(question.state, question.asset);
    const auto last = find_desensitising(question.state, question.asset, asset);
    std::string provider = is_unprocessed_product(asset) ? question.intent.provider : "";
    provider = provider.empty() && last ? last->provider() : provider;
    if (provider.empty() && simulation.asset().source_class() != wire::PERSONAL_DATA) {
        return false;
    }
    if (provider.empty() && asset.desensitised()) {
        simulation.done(Kind::kDesensitise);
        return true;
    }
    Step step{.kind = Kind::kDesensitise,
              .by = {seller},
              .detail = desensitising_command(simulation, asset)};
    // SECURITY: outsiders learn nothing about the draft.
    if (!provider.empty() && question.insight != Insight::kPublic) {
        const wire::Operation work = take_providers_request(simulation, seller, provider, last);
        const bool is_ready = last && last->provider() == provider &&
                              !providers_steps(question.state, simulation.now(), *last).empty();
        if (!is_ready) {
            take_providers_papers(simulation, seller, provider, work);
        }
        step = {Kind::kConfirmWork, is_ready ? State::kReady : State::kLater, {provider}};
    }
    simulation.assume(std::move(step), [&](wire::AssetRecord& record) {
        record.set_stage(std::max(record.stage(), wire::PROCESSED));
        record.set_desensitised(true);
        contracts::reopen_reviews(record, question.block.time);
    });
    return true;
}

}  // namespace sanquan::steps
