#include "node/reports/steps/provision_steps.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "contracts/access/access.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/gate/hosting.h"
#include "contracts/registry.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/provision_operations.h"

namespace sanquan::steps {

std::optional<contracts::Provision> visible_provision(const Question& question) {
    auto provision =
        find_provision(question.state, contracts::question_context(question.block), question.asset);
    if (provision && provision->way == ProvisionWay::kEntrusted) {
        // Whoever names the platform as the seller asks about a sale of the data itself.
        const bool may_know =
            question.insight == Insight::kWhole || question.reader == provision->platform;
        return may_know && question.intent.seller != provision->platform ? provision : std::nullopt;
    }
    if (provision && question.insight != Insight::kWhole &&
        (provision->way == ProvisionWay::kShared
             ? !std::ranges::binary_search(provision->offices, question.reader)
             : !provision->in_force)) {
        provision.reset();
    }
    return provision;
}

std::optional<Step> state_intent(const Question& question, Overlay& scratch) {
    if (!question.intent.way || question.insight != Insight::kWhole ||
        visible_provision(question)) {
        return std::nullopt;
    }
    wire::Operation move;
    wire::MakeStatement& statement = *move.mutable_make_statement();
    statement.set_form(kProvisionForm);
    statement.set_subject(keys::asset(question.asset));
    wire::Fact& way = *statement.add_values();
    way.set_name("way");
    way.set_value(std::string(word_of(*question.intent.way)));
    const auto asset = contracts::peek_asset(question.state, question.asset);
    std::set<std::string> owners;
    for (const wire::OwnershipShare& owner : asset->owners()) {
        owners.insert(owner.organisation());
    }
    const std::string& sender =
        owners.contains(question.reader) ? question.reader : *owners.begin();
    const contracts::BlockContext& block = question.block;
    const contracts::Context context{block.chain, block.height, block.time, {},
                                     0,           sender,       owners,     block.rules};
    scratch.begin();
    const contracts::Execution execution = contracts::execute(move, context, scratch);
    if (const auto* refusal = std::get_if<contracts::Refusal>(&execution.result)) {
        scratch.rollback();
        return Step{.state = State::kBlocked, .refusal = *refusal};
    }
    scratch.commit();
    return std::nullopt;
}

void take_sharing(Simulation& simulation, const contracts::Provision& provision,
                  const std::vector<std::string>& owners) {
    const Question& question = simulation.question;
    if (question.insight != Insight::kWhole) {
        return;
    }
    const contracts::Context now = simulation.now();
    const auto take = [&](Kind kind, bool is_done, const wire::Operation& move) {
        if (is_done) {
            simulation.done(kind);
        } else {
            simulation.play({.kind = kind, .by = owners, .operation = move}, move);
        }
    };
    for (const std::string& office : provision.offices) {
        take(Kind::kConsent,
             find_consent(question.state, now, kDeliveryConsentForm, question.asset, office)
                 .has_value(),
             consent_operation(question.asset, office));
        take(Kind::kShare, !free_licences_of(question.state, now, question.asset, office).empty(),
             free_licence(question.state, now, question.asset, office));
    }
    // The ledger would take a consent before the certificate, but it is signed with its licence.
    const bool shares_later = std::ranges::any_of(simulation.steps, [](const Step& step) {
        return step.kind == Kind::kShare && step.state == State::kLater;
    });
    for (Step& step : simulation.steps) {
        if (shares_later && step.kind == Kind::kConsent && step.state == State::kReady) {
            step.state = State::kLater;
        }
    }
}

void take_entrusting(Simulation& simulation, const contracts::Provision& provision,
                     const std::vector<std::string>& owners) {
    const Question& question = simulation.question;
    const std::string& code = question.asset;
    const contracts::Context now = simulation.now();
    const auto [status, successor] = entrusting_of(question.state, now, code, provision);
    if (status == Entrusting::Status::kLapsed && successor != provision.platform) {
        simulation.steps.push_back(
            {Kind::kEntrustAgain, successor.empty() ? State::kLater : State::kReady, owners});
        return;
    }
    const auto asset = contracts::peek_asset(question.state, code);
    const auto take = [&](Kind kind, bool is_done, const wire::Operation& move) {
        if (is_done) {
            simulation.done(kind);
            return;
        }
        simulation.play({.kind = kind, .by = owners, .operation = move}, move);
        // The ledger would take the consent earlier, but all three are signed together.
        if (State& state = simulation.steps.back().state;
            state == State::kReady && !contracts::is_certified(asset->status())) {
            state = State::kLater;
        }
    };
    take(Kind::kPlatformConsent,
         find_consent(question.state, now, kDeliveryConsentForm, code, provision.platform)
             .has_value(),
         consent_operation(code, provision.platform));
    take(Kind::kEntrust, !provision.awaits_grant,
         entrusting_operation(question.state, now, code, provision));
    // The step stays done, because the owners need not renew.
    if (status == Entrusting::Status::kEntrusted && !successor.empty()) {
        simulation.steps.back().operation =
            entrusting_operation(question.state, now, code, provision);
    }
    wire::Operation licensing;
    licensing.mutable_license_asset()->set_asset(code);
    take(Kind::kEntrustLicense, asset->stage() >= wire::LICENSED, licensing);
}

void take_channel(Simulation& simulation, const contracts::Provision& provision) {
    const Question& question = simulation.question;
    if (!provision.refusal.empty()) {
        const auto refused = contracts::refuse(Code::kProvisionRefused,
                                               {contracts::fact("reason", provision.refusal)});
        simulation.halt(
            {.kind = Kind::kChannel, .state = State::kBlocked, .refusal = refused.refusal()});
        return;
    }
    if (!provision.awaits_authority) {
        simulation.done(Kind::kChannel);
        return;
    }
    const auto is_authority = [&](const contracts::Context& office) {
        return holds_role(question.state, office, office.sender, wire::SECTOR_AUTHORITY,
                          sector_of(question.asset));
    };
    wire::Operation move;
    *move.mutable_set_channel() = channel_for(question.asset, provision);
    simulation.play(
        {.kind = Kind::kChannel, .by = simulation.offices(is_authority), .operation = move}, move);
    // The ledger would let an authority that owns the data set the channel before the stages.
    if (State& state = simulation.steps.back().state;
        state == State::kReady &&
        tradable(question.state, simulation.now(), question.asset, {}).refused()) {
        state = State::kLater;
    }
}

void take_delivery(Simulation& simulation, const contracts::Provision& provision) {
    const Question& question = simulation.question;
    if (std::ranges::all_of(simulation.steps,
                            [](const Step& step) { return step.state == State::kDone; })) {
        const Code code = decide_provided_file(question.state, question.block, question.asset);
        if (code != Code::kOk && code != Code::kNotDeliverable) {
            simulation.halt(
                {.state = State::kBlocked, .refusal = contracts::refuse(code).refusal()});
        }
    }
    if (service_for(question.state, simulation.now(), provision.provider, question.asset)) {
        simulation.done(Kind::kOwnServe);
    } else {
        simulation.steps.push_back({Kind::kOwnServe, State::kReady, {provision.provider}});
    }
}

void note_ended_provision(Simulation& simulation) {
    const Question& question = simulation.question;
    std::vector<Step>& steps = simulation.steps;
    const bool asks_about_sale =
        !question.intent.seller.empty() || !question.intent.price.currency().empty();
    if (asks_about_sale || question.insight != Insight::kWhole) {
        return;
    }
    if (is_taken_from_platform(question.state, simulation.now(), question.asset)) {
        std::erase_if(steps, [](const Step& step) { return step.state == State::kReady; });
    } else if (!contracts::approved_way(question.state, question.asset) ||
               std::ranges::count(steps, State::kBlocked, &Step::state) == 0) {
        return;
    }
    std::erase_if(steps, [](const Step& step) {
        return step.kind != Kind::kObstacle &&
               (step.state == State::kBlocked || step.state == State::kLater);
    });
    steps.insert(steps.begin(),
                 Step{.state = State::kBlocked,
                      .refusal = contracts::refuse(Code::kProvisionEnded).refusal()});
}

}  // namespace sanquan::steps
