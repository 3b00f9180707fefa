#include "node/reports/steps/product_preview.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/sources.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/steps/dry_run.h"
#include "node/reports/steps/seller_choice.h"
#include "node/reports/steps/simulation.h"

namespace sanquan::steps {
namespace {

// The newest that outlasts the term. Failing that, a shorter one, so that the steps name the term as the obstacle.
std::string find_aggregating_grant(const Question& question, const contracts::Context& now,
                                   const std::string& source) {
    const auto held =
        contracts::peek<wire::HolderRecord>(question.state, keys::right(source, question.reader));
    std::string shorter;
    for (int place = held ? held->grants_size() - 1 : -1; place >= 0; --place) {
        const std::string& id = held->grants(place);
        const auto grant =
            contracts::load_existing<wire::GrantRecord>(question.state, keys::grant(id));
        if (std::ranges::count(grant.actions(), wire::AGGREGATE) == 0 ||
            !grant.constraints().empty() ||
            chain_in_force(question.state, now, contracts::term_chain(question.state, id))
                .refused()) {
            continue;
        }
        if (grant.valid_until_ms() - now.time.value > question.intent.term_ms) {
            return id;
        }
        shorter = shorter.empty() ? id : shorter;
    }
    return shorter;
}

// A product is guarded as strictly as its strictest source. An imported entry without a class counts as public data.
wire::RegisterAsset simulated_product(const Question& question, const ProductIdea& idea) {
    wire::RegisterAsset product;
    wire::Dataset& dataset = *product.mutable_dataset();
    dataset.set_catalogue(question.reader);
    dataset.set_identifier("rehearsal-" + std::to_string(question.block.time.value));
    dataset.mutable_title()->set_en(dataset.identifier());
    dataset.set_publisher(question.reader);
    dataset.set_media_type("text/csv");
    product.set_level(idea.level);
    product.set_source_class(wire::ENTERPRISE_DATA);
    for (const std::string& code : idea.sources) {
        const auto source = contracts::peek_asset(question.state, code);
        product.set_level(std::max(product.level(), source->level()));
        dataset.set_access(std::max(dataset.access(), source->access()));
        if (source->source_class() == wire::PERSONAL_DATA && !source->desensitised()) {
            product.set_source_class(wire::PERSONAL_DATA);
        } else if (source->source_class() <= wire::PUBLIC_DATA &&
                   product.source_class() != wire::PERSONAL_DATA) {
            product.set_source_class(wire::PUBLIC_DATA);
        }
    }
    if (idea.source_class != wire::SOURCE_CLASS_UNSPECIFIED) {
        product.set_source_class(idea.source_class);
    }
    product.set_sector(idea.sector);
    product.set_region(contracts::load_existing<wire::OrganisationRecord>(
                           question.state, keys::organisation(question.reader))
                           .region());
    product.set_content(
        Bytes(hash(question.block.chain.content_hash(), {dataset.identifier()}).view()));
    product.set_responsible_officer(question.reader);
    wire::OwnershipShare& owner = *product.add_owners();
    owner.set_organisation(question.reader);
    owner.set_basis_points(kBasisPointsWhole);
    return product;
}

contracts::Verdict simulate_registration(const Question& question, const ProductIdea& idea,
                                         Overlay& scratch, ProductPreview& preview,
                                         std::string& code) {
    const Simulation present(question);
    *preview.registration.mutable_output() = simulated_product(question, idea);
    for (const std::string& source : idea.sources) {
        const std::string grant = find_aggregating_grant(question, present.now(), source);
        if (grant.empty()) {
            return contracts::refuse(Code::kLicenceMissing, {contracts::fact("asset", source)});
        }
        wire::AggregationInput& input = *preview.registration.add_inputs();
        input.set_asset(source);
        input.set_grant(grant);
        if (contracts::peek_asset(question.state, source)->stage() < wire::LICENSED) {
            wire::LicenseAsset& licensing = *preview.first.emplace_back().mutable_license_asset();
            licensing.set_asset(source);
            licensing.set_grant(grant);
            SANQUAN_TRY_PASS(
                carry_out(scratch, present.now(), {question.reader}, preview.first.back()));
        }
    }
    wire::Operation registration;
    *registration.mutable_aggregate_assets() = preview.registration;
    return carry_out(scratch, present.now(), {question.reader}, registration, &code);
}

}  // namespace

ProductPreview preview_product(const Question& question, const ProductIdea& idea) {
    ProductPreview preview;
    Overlay scratch(question.state);
    std::string code;
    if (const auto verdict = simulate_registration(question, idea, scratch, preview, code);
        verdict.refused()) {
        preview.way.steps.push_back({.state = State::kBlocked, .refusal = verdict.refusal()});
        return preview;
    }
    Question registered{scratch,         question.block,  code,           question.offices,
                        question.reader, Insight::kWhole, question.intent};
    registered.intent.seller = question.reader;
    preview.way = find_way(registered);
    const auto sources = contracts::royalty_sources_of(scratch, code, {});
    // A way that is blocked early has no split, but the shares may be just what blocks it.
    if (preview.way.dues.empty()) {
        const Simulation present(registered);
        preview.way.dues =
            dues_of(scratch, present.now(), present.asset(), sources, question.reader);
    }
    preview.minimum_price = minimum_price_of(sources);
    std::erase_if(preview.way.steps, [](const Step& step) { return step.state == State::kDone; });
    // Somebody else may get this code first.
    for (Step& step : preview.way.steps) {
        step.operation.Clear();
        if (const auto at = step.detail.find(code); at != std::string::npos) {
            step.detail.replace(at, code.size(), "PRODUCT");
        }
    }
    return preview;
}

}  // namespace sanquan::steps
