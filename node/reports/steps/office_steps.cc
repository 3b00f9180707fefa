#include "node/reports/steps/office_steps.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "contracts/assets/office_limits.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/policy/stand_ins.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/desensitising_steps.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/provision_steps.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::steps {
namespace {

// A simulated review must outlast the simulation, and stay within the shortest term that a network can set.
constexpr std::uint64_t kSimulatedReviewMs = 1'000;

// The responsible offices come first, and then those that may stand in for them.
template <typename IsResponsible, typename StandsIn>
std::vector<std::string> deciders(const Simulation& simulation, const IsResponsible& is_responsible,
                                  const StandsIn& stands_in) {
    auto offices = simulation.offices(is_responsible);
    const auto others = simulation.offices([&](const contracts::Context& office) {
        return !is_responsible(office) && stands_in(office);
    });
    offices.insert(offices.end(), others.begin(), others.end());
    return offices;
}

std::vector<std::string> assessors(const Simulation& simulation, const wire::AssetRecord& asset,
                                   std::uint64_t due_ms) {
    const Question& question = simulation.question;
    return deciders(
        simulation,
        [&](const contracts::Context& office) {
            return assessor(question.state, office, question.asset, asset).passed();
        },
        [&](const contracts::Context& office) {
            return replaces_silent_office(question.state, office, asset, TimeMs{due_ms});
        });
}

// Whatever no further step of an office or the seller can mend.
contracts::Verdict check_unhindered(const ReadView& state, const contracts::Context& context,
                                    const std::string& code, const wire::AssetRecord& asset) {
    contracts::Verdict verdict = certified(state, context, code);
    if (verdict.refused() && verdict.refusal().code != Code::kAssetNotCertified &&
        verdict.refusal().code != Code::kAssetCertificateExpired) {
        return verdict;
    }
    if (asset.level() >= wire::CORE) {
        return contracts::refuse(Code::kLevelCore);
    }
    verdict = contracts::no_negative_review(code, asset);
    return verdict.refused() ? verdict : require_not_frozen(state, context, keys::asset(code));
}

void take_obstacles(Simulation& simulation, const wire::AssetRecord& asset) {
    const std::string& code = simulation.question.asset;
    if (asset.status() == wire::ASSET_OBJECTED && asset.open_objections() > 0) {
        const auto may_decide = [&](const contracts::Context& office) {
            return impartial_authority(simulation.question.state, office, code, asset).passed();
        };
        simulation.halt({Kind::kObjection, State::kReady, simulation.offices(may_decide)});
    }
    simulation.require([&](const ReadView& state, const contracts::Context& context) {
        return check_unhindered(state, context, code, asset);
    });
}

void take_grading(Simulation& simulation, const wire::AssetRecord& asset) {
    const Question& question = simulation.question;
    if (asset.level_reviewed() &&
        !series_lacks(simulation.scratch(), simulation.now(), question.asset).grading) {
        simulation.done(Kind::kGrade);
        return;
    }
    Step step{.kind = Kind::kGrade, .needs = {"evidence"}};
    // Nobody stands in for a second grading.
    step.by = asset.level_reviewed() ? simulation.offices([&](const contracts::Context& office) {
        return assessor(question.state, office, question.asset, asset).passed();
    })
                                     : assessors(simulation, asset, asset.notice_ends_ms());
    step.operation.mutable_review_grading()->set_asset(question.asset);
    step.operation.mutable_review_grading()->set_level(asset.level());
    wire::Operation move = step.operation;
    move.mutable_review_grading()->set_evidence(Bytes(kDigestBytes, 'x'));
    simulation.play(std::move(step), move);
}

void take_certificate(Simulation& simulation, const wire::AssetRecord& asset) {
    if (simulation.time_ms() < asset.certificate_until_ms()) {
        simulation.done(Kind::kCertify);
        return;
    }
    const std::uint64_t due_ms =
        asset.certificate().empty() ? asset.notice_ends_ms() : asset.certificate_until_ms();
    wire::Operation move;
    move.mutable_certify_asset()->set_asset(simulation.question.asset);
    simulation.play({.kind = Kind::kCertify,
                     .by = assessors(simulation, asset, due_ms),
                     .not_before_ms = due_ms,
                     .operation = move},
                    move);
}

// Fills in what the signer of a review would.
wire::Operation with_simulated_fields(const Simulation& simulation, wire::Operation move) {
    if (move.has_record_review()) {
        move.mutable_record_review()->set_evidence(Bytes(kDigestBytes, 'x'));
        move.mutable_record_review()->set_valid_until_ms(simulation.time_ms() + kSimulatedReviewMs);
    }
    return move;
}

Kind step_of_review(wire::ReviewKind kind) {
    if (kind == wire::SECRECY) {
        return Kind::kSecrecyReview;
    }
    if (kind == wire::SECURITY_REVIEW) {
        return Kind::kSecurityReview;
    }
    return kind == wire::ETHICS ? Kind::kEthicsReview : Kind::kSectorReview;
}

struct Review {
    Kind step;
    wire::ReviewKind kind;
    wire::Role role;
    std::string sector = {};  // of the role
};

void take_review(Simulation& simulation, const wire::AssetRecord& asset, const Review& review) {
    const Question& question = simulation.question;
    const std::string of_source = review.kind == wire::SECTOR_REVIEW ? review.sector : "";
    const wire::ReviewMark* mark = contracts::find_review(asset, review.kind, of_source);
    const bool is_owed_to_series =
        review.kind == wire::SECRECY &&
        series_lacks(simulation.scratch(), simulation.now(), question.asset).review;
    if (mark != nullptr && mark->passed() && simulation.time_ms() < mark->valid_until_ms() &&
        !is_owed_to_series) {
        simulation.done(review.step);
        return;
    }
    Step step{.kind = review.step, .state = State::kReady, .needs = {"evidence", "valid_until_ms"}};
    const wire::AssetRecord present = contracts::load_asset(question.state, question.asset);
    step.by = deciders(
        simulation,
        [&](const contracts::Context& office) {
            return holds_role(question.state, office, office.sender, review.role, review.sector);
        },
        [&](const contracts::Context& office) {
            return replaces_silent_reviewer(question.state, office, question.asset, present,
                                            review.kind);
        });
    std::erase_if(step.by,
                  [&](const auto& office) { return contracts::share_of(asset, office) > 0; });
    wire::RecordReview& verdict = *step.operation.mutable_record_review();
    verdict.set_asset(question.asset);
    verdict.set_kind(review.kind);
    verdict.set_passed(true);
    verdict.set_sector(of_source);
    const wire::Operation move = with_simulated_fields(simulation, step.operation);
    // The ledger would take a new verdict after a negative one, but no office owes it.
    const bool is_pointless = asset.level() >= wire::CORE || contracts::has_ended(asset.status()) ||
                              contracts::no_negative_review(question.asset, asset).refused();
    simulation.play(std::move(step), move);
    if (State& state = simulation.steps.back().state;
        state == State::kReady && (simulation.awaits_content() || is_pointless)) {
        state = State::kLater;
    }
}

void take_edition(Simulation& simulation, std::uint32_t number, std::vector<std::string> by) {
    const wire::Operation move = edition_approval(simulation.question.asset, number);
    simulation.play({.kind = Kind::kEditionReview,
                     .by = std::move(by),
                     .detail = std::to_string(number),
                     .operation = move},
                    move);
}

// Each decision stands alone, so the reader's own are tried without a simulation.
std::vector<Step> own_edition_steps(const Question& question) {
    const Simulation present(question);
    const auto series = contracts::series_of(question.state, question.asset);
    std::vector<Step> steps;
    const auto add = [&](Kind kind, std::uint32_t number) {
        if (may_decide_edition(question.state, present.now(), question.asset, number)) {
            steps.push_back({.kind = kind,
                             .state = State::kReady,
                             .by = {question.reader},
                             .detail = std::to_string(number),
                             .operation = edition_approval(question.asset, number)});
        }
    };
    for (const std::uint32_t number : series->waiting()) {
        add(Kind::kEditionReview, number);
    }
    for (const std::uint32_t number : series->appealed()) {
        add(Kind::kEditionAppeal, number);
    }
    return steps;
}

std::vector<Step> readers_own(Simulation& simulation) {
    std::erase_if(simulation.steps, [&](const Step& step) {
        return (step.state != State::kReady && step.state != State::kWaiting) ||
               step.kind == Kind::kObjection ||
               std::ranges::count(step.by, simulation.question.reader) == 0;
    });
    return std::move(simulation.steps);
}

}  // namespace

void take_certification(Simulation& simulation) {
    const wire::AssetRecord asset = simulation.asset();
    take_obstacles(simulation, asset);
    take_grading(simulation, asset);
    take_certificate(simulation, asset);
}

void take_reviews(Simulation& simulation, const std::vector<std::string>& purposes) {
    const Question& question = simulation.question;
    const wire::AssetRecord asset = simulation.asset();
    take_review(simulation, asset, {Kind::kSecrecyReview, wire::SECRECY, wire::SECRECY_AUTHORITY});
    if (static_cast<std::uint64_t>(asset.level()) >=
        parameter(question.state, simulation.now(), contracts::Parameter::kSecurityReviewLevel)) {
        take_review(simulation, asset,
                    {Kind::kSecurityReview, wire::SECURITY_REVIEW, wire::CYBER_SECURITY_AUTHORITY});
    }
    if (asset.derived()) {
        const auto made = contracts::load_existing<wire::DerivationRecord>(
            question.state, keys::derivation(question.asset));
        for (const std::string& sector : made.foreign_sectors()) {
            take_review(simulation, asset,
                        {Kind::kSectorReview, wire::SECTOR_REVIEW, wire::SECTOR_AUTHORITY, sector});
        }
    }
    const auto lacks_ethics = [&](const std::string& purpose) {
        return ethics_reviewed(simulation.scratch(), simulation.now(), question.asset, purpose)
            .refused();
    };
    if (std::ranges::any_of(purposes, lacks_ethics)) {
        take_review(simulation, asset,
                    {Kind::kEthicsReview, wire::ETHICS, wire::SECTOR_AUTHORITY,
                     std::string(sector_of(question.asset))});
    }
}

void take_first_edition(Simulation& simulation) {
    const Question& question = simulation.question;
    const auto series = contracts::series_of(simulation.scratch(), question.asset);
    if (series->waiting().empty() ||
        contracts::newest_on_sale(simulation.scratch(), question.asset) != 0) {
        return;
    }
    const auto edition =
        contracts::find_edition(simulation.scratch(), question.asset, series->waiting(0));
    for (const int role : edition->awaits()) {
        take_edition(simulation, edition->number(),
                     simulation.offices([&](const contracts::Context& office) {
                         return holds_office_for(question.state, office, question.asset,
                                                 static_cast<wire::Role>(role));
                     }));
    }
}

void take_approval(Simulation& simulation, const wire::ListingRecord& listing) {
    Step step{Kind::kApprove};
    const std::string& exchange = listing.terms().exchange();
    step.by = simulation.offices([&](const contracts::Context& office) {
        return office.sender != exchange && !listing.id().empty() &&
               replaces_silent_exchange(simulation.question.state, office, listing);
    });
    if (!exchange.empty()) {
        step.by.insert(step.by.begin(), exchange);
    }
    wire::Operation move;
    move.mutable_change_listing()->set_listing(listing.id());
    move.mutable_change_listing()->set_change(wire::APPROVE);
    if (contracts::exists(simulation.question.state, keys::listing(listing.id()))) {
        step.operation = move;
    }
    simulation.play(std::move(step), move);
}

std::vector<Step> office_steps(const Question& question) {
    Simulation simulation(question);
    take_certification(simulation);
    if (!is_reviewed_in_products(question.state, simulation.now(), question.asset)) {
        take_reviews(simulation, {});
    }
    if (const auto provision = visible_provision(question)) {
        take_channel(simulation, *provision);
    }
    std::vector<Step> steps = readers_own(simulation);
    std::ranges::move(own_edition_steps(question), std::back_inserter(steps));
    if (const auto request = find_desensitising(
            question.state, question.asset, *contracts::peek_asset(question.state, question.asset));
        request && request->provider() == question.reader) {
        std::ranges::move(providers_steps(question.state, simulation.now(), *request),
                          std::back_inserter(steps));
    }
    return steps;
}

void add_renewal(const Question& question, const wire::Operation& renewal,
                 std::vector<Step>& steps) {
    Step step{.kind = Kind::kCertify, .by = {question.reader}, .operation = renewal};
    if (renewal.has_record_review()) {
        step.kind = step_of_review(renewal.record_review().kind());
        step.needs = {"evidence", "valid_until_ms"};
    }
    const auto is_same = [&](const Step& other) {
        return other.kind == step.kind &&
               other.operation.record_review().sector() == renewal.record_review().sector();
    };
    Simulation simulation(question);
    // A negative verdict, also an inherited one, is lifted by an appeal and never in passing.
    if (std::ranges::any_of(steps, is_same) ||
        contracts::no_negative_review(question.asset, simulation.asset()).refused()) {
        return;
    }
    simulation.play(std::move(step), with_simulated_fields(simulation, renewal));
    std::ranges::move(readers_own(simulation), std::back_inserter(steps));
}

std::vector<Step> approval_steps(const Question& question, const wire::ListingRecord& listing) {
    if (listing.status() != wire::COMPLIANCE_CHECK ||
        question.block.time.value >= listing.terms().valid_until_ms()) {
        return {};
    }
    Simulation simulation(question);
    take_approval(simulation, listing);
    return readers_own(simulation);
}

}  // namespace sanquan::steps
