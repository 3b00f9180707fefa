// The whole way to a sale or a provision, with the steps of the owners and the seller.
#include <algorithm>
#include <utility>

#include "contracts/access/access.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/api_routes.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/named_officer.h"
#include "contracts/rights/revenue/split.h"
#include "contracts/tenders/franchises.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/delivery_keys.h"
#include "node/reports/steps/desensitising_steps.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/office_steps.h"
#include "node/reports/steps/orderable.h"
#include "node/reports/steps/provision_steps.h"
#include "node/reports/steps/seller_choice.h"

namespace sanquan::steps {
namespace {

constexpr std::uint64_t kUsualTermMs = 86'400'000;
constexpr std::uint64_t kUsualPrice = 10'000;   // fen
constexpr std::uint64_t kUsualCallPrice = 100;  // a file's price could exceed the fee ceiling
constexpr std::uint64_t kSimulatedOfferMs = 1'000;
constexpr std::uint64_t kGrantSpareMs = 3'600'000;
constexpr RulesVersion kFirstServiceRules = 3;

class SellerSteps {
  public:
    explicit SellerSteps(const Question& question)
        : question_(question),
          code_(question.asset),
          simulation_(question),
          asset_(simulation_.asset()) {
        for (const wire::OwnershipShare& owner : asset_.owners()) {
            owners_.push_back(owner.organisation());
        }
    }

    Way walk() && {
        choose_seller(simulation_, way_);
        simulation_.hides_sellers_affairs = way_.seller != question_.reader && !way_.listing;
        take_certification(simulation_);
        if (!contracts::has_ended(asset_.status())) {
            take_amendments();
            take_source_renewals();
            take_withdrawal();
            take_grant();
            take_stages();
            take_reviews(simulation_, way_.listing ? contracts::purposes_of(way_.listing->terms())
                                                   : question_.intent.purposes);
            take_first_edition(simulation_);
            take_market();
            take_service();
            if (!way_.listing && way_.grant.empty() &&
                std::ranges::count(owners_, question_.reader) > 0) {
                note_ended_provision(simulation_);
            }
        }
        way_.steps = std::move(simulation_.steps);
        return std::move(way_);
    }

    Way walk_to(const contracts::Provision& provision) && {
        way_.seller = provision.provider;
        is_provided_ = true;
        take_certification(simulation_);
        if (!contracts::has_ended(asset_.status())) {
            take_amendments();
            if (provision.way == ProvisionWay::kEntrusted) {
                take_entrusting(simulation_, provision, owners_);
                take_first_edition(simulation_);
            } else {
                take_stages();
                take_sharing(simulation_, provision, owners_);
                take_reviews(simulation_, {});
                take_first_edition(simulation_);
                take_channel(simulation_, provision);
            }
            take_delivery(simulation_, provision);
        }
        way_.steps = std::move(simulation_.steps);
        return std::move(way_);
    }

  private:
    [[nodiscard]] std::vector<std::string> stage_signers() const {
        return is_provided_ ? owners_ : std::vector{way_.seller};
    }

    [[nodiscard]] bool is_outsider() const { return question_.insight == Insight::kPublic; }

    [[nodiscard]] std::uint64_t term_ms() const {
        return question_.intent.term_ms == 0 ? kUsualTermMs : question_.intent.term_ms;
    }

    void take_amendments() {
        wire::Operation amendment;
        amendment.mutable_amend_asset()->set_asset(code_);
        if (asset_.content().empty()) {
            wire::Operation move = amendment;
            move.mutable_amend_asset()->set_content(Bytes(kDigestBytes, 'x'));
            simulation_.play({.kind = Kind::kContent,
                              .by = owners_,
                              .operation = amendment,
                              .needs = {"content"}},
                             move);
        }
        const std::string named = contracts::waiting_officer(question_.state, code_, asset_);
        if (!named.empty() && !question_.reader.empty()) {
            simulation_.assume(
                {Kind::kAcceptOffice, State::kReady, {named}},
                [&](wire::AssetRecord& asset) { asset.set_responsible_officer(named); });
        } else if (asset_.responsible_officer().empty()) {
            amendment.mutable_amend_asset()->set_responsible_officer(owners_.front());
            simulation_.play({.kind = Kind::kOfficer, .by = owners_, .operation = amendment},
                             amendment);
        }
    }

    void take_source_renewals() {
        if (question_.insight != Insight::kWhole || contracts::share_of(asset_, way_.seller) == 0) {
            return;
        }
        for (const auto& move :
             source_renewals(question_.state, simulation_.now(), code_, way_.seller)) {
            simulation_.play({.kind = Kind::kRenewSource, .by = owners_, .operation = move}, move);
        }
    }

    // A listing cannot be amended, so one whose grant or split no longer serves must make way.
    void take_withdrawal() {
        const bool renews =
            std::ranges::count(simulation_.steps, Kind::kRenewSource, &Step::kind) > 0;
        if (!way_.listing || (way_.on_sale && !renews) || is_outsider()) {
            return;
        }
        const wire::CreateListing& terms = way_.listing->terms();
        contracts::Verdict verdict =
            check_selling_grant(simulation_, terms.grant(), terms.licence_term_ms());
        if (verdict.passed()) {
            verdict = check_listed_split(simulation_.scratch(), simulation_.now(), *way_.listing);
        }
        if (verdict.passed()) {
            return;
        }
        change_listing(Kind::kWithdraw, wire::DELIST, way_.listing->id());
        simulation_.steps.back().refusal = verdict.refusal();
        way_.listing.reset();
        simulation_.hides_sellers_affairs = way_.seller != question_.reader;
    }

    void change_listing(Kind kind, wire::ListingChange change, const std::string& listing) {
        wire::Operation move;
        move.mutable_change_listing()->set_listing(listing);
        move.mutable_change_listing()->set_change(change);
        simulation_.play({.kind = kind, .by = {way_.seller}, .detail = listing, .operation = move},
                         move);
    }

    [[nodiscard]] std::uint64_t latest_grant_end() const {
        const contracts::Context now = simulation_.now();
        std::uint64_t end_ms = longest_grant_end(simulation_.scratch(), now, code_);
        if (const auto franchise = exclusive_franchise(question_.state, now, sector_of(code_))) {
            end_ms = std::min(end_ms, franchise->record.valid_until_ms());
        }
        return end_ms;
    }

    void take_grant() {
        if (is_outsider()) {
            // Outsiders cannot read the grants, but the stage tells them that there was one.
            if (asset_.stage() > wire::REGISTERED) {
                simulation_.done(Kind::kGrant);
            } else {
                simulation_.halt({.kind = Kind::kGrant, .by = owners_});
            }
            return;
        }
        way_.grant = way_.listing && question_.intent.term_ms == 0
                         ? way_.listing->terms().grant()
                         : find_selling_grant(simulation_, way_.seller, term_ms());
        grant_ = way_.grant;
        if (!grant_.empty()) {
            way_.grant_until_ms = contracts::peek_term(question_.state, grant_)->valid_until_ms();
            simulation_.done(Kind::kGrant);
            return;
        }
        // SECURITY: an operator may not learn the terms of the grants on the asset's sources.
        if (question_.insight != Insight::kWhole) {
            simulation_.halt({.kind = Kind::kGrant, .by = owners_});
            return;
        }
        way_.grant_until_ms = latest_grant_end();
        Step step{.kind = Kind::kGrant, .by = owners_};
        step.detail =
            contracts::share_of(asset_, way_.seller) > 0 ? "" : " --operator " + way_.seller;
        // A grant that barely outlasts the term would be too short by the time it is used.
        const std::uint64_t left_ms =
            way_.grant_until_ms - std::min(way_.grant_until_ms, simulation_.time_ms());
        if (term_ms() >= left_ms - std::min(left_ms / 2, kGrantSpareMs)) {
            step.state = State::kBlocked;
            step.refusal =
                contracts::refuse(Code::kTermWidened, {},
                                  {contracts::fact("not_after", TimeMs{way_.grant_until_ms})})
                    .refusal();
            simulation_.halt(std::move(step));
            return;
        }
        step.operation = new_grant();
        const wire::Operation move = step.operation;
        grant_ = simulation_.play(std::move(step), move);
        // The co-owner who sells has the file, so it asks the others.
        auto& signers = simulation_.steps.back().by;
        std::ranges::stable_partition(signers, [&](const auto& one) { return one == way_.seller; });
    }

    [[nodiscard]] wire::Operation new_grant() const {
        wire::Operation operation;
        wire::GrantRight& grant = *operation.mutable_grant_right();
        grant.set_asset(code_);
        grant.set_holder(way_.seller);
        grant.set_right(wire::OPERATION_MANAGEMENT);
        for (const auto action :
             {wire::AGGREGATE, wire::PROCESS, wire::LIST, wire::PRICE, wire::SUBLICENSE}) {
            grant.add_actions(action);
        }
        grant.set_valid_from_ms(question_.block.time.value);
        grant.set_valid_until_ms(way_.grant_until_ms);
        *grant.mutable_constraints() = inherited_constraints();
        return operation;
    }

    [[nodiscard]] google::protobuf::RepeatedPtrField<wire::Constraint> inherited_constraints()
        const {
        return contracts::load<wire::DerivationRecord>(question_.state, keys::derivation(code_))
            .value_or(wire::DerivationRecord())
            .constraints();
    }

    void skip_stage(Kind kind, wire::Stage stage) {
        if (asset_.stage() >= stage) {
            simulation_.done(kind);
            return;
        }
        Step step{.kind = kind, .by = stage_signers(), .needs = {"reason"}};
        step.operation.mutable_declare_stage_not_needed()->set_asset(code_);
        step.operation.mutable_declare_stage_not_needed()->set_stage(stage);
        wire::Operation move = step.operation;
        move.mutable_declare_stage_not_needed()->set_reason("not needed");
        simulation_.play(std::move(step), move);
    }

    void take_stages() {
        const Kind license = is_provided_ ? Kind::kOwnLicense : Kind::kLicense;
        if (asset_.stage() >= wire::LICENSED) {
            simulation_.done(license);
        } else {
            Step step{.kind = license, .by = stage_signers()};
            step.operation.mutable_license_asset()->set_asset(code_);
            wire::Operation move = step.operation;
            step.operation.mutable_license_asset()->set_grant(way_.grant);
            move.mutable_license_asset()->set_grant(grant_);
            simulation_.play(std::move(step), move);
        }
        skip_stage(is_provided_ ? Kind::kOwnAggregate : Kind::kAggregate, wire::AGGREGATED);
        if (!take_desensitising(simulation_, way_.seller)) {
            skip_stage(is_provided_ ? Kind::kOwnProcess : Kind::kProcess, wire::PROCESSED);
        }
    }

    // Returns the minimum price that the owners have set.
    wire::Money find_dues() {
        if (grant_.empty()) {
            return {};
        }
        const ReadView& state = simulation_.scratch();
        const auto sources = contracts::royalty_sources_of(state, code_, grant_);
        const auto dues = dues_of(state, simulation_.now(), asset_, sources, way_.seller);
        if (const auto payable = contracts::require_payable(dues); payable.refused()) {
            simulation_.halt({.state = State::kBlocked, .refusal = payable.refusal()});
        } else if (simulation_.now().has(contracts::Change::kPromisedSharesPaid)) {
            const wire::Split split =
                contracts::split_of(state, simulation_.now(), {code_, grant_, way_.seller});
            for (const wire::SplitShare& share : split.shares()) {
                way_.dues[share.organisation()] += share.basis_points();
            }
        } else if (!dues.empty()) {
            for (const auto& portion : portions_of(state, simulation_.now(), dues, way_.seller)) {
                way_.dues[portion.payee] = portion.basis_points;
            }
        }
        way_.dues.erase(way_.seller);
        return minimum_price_of(sources);
    }

    [[nodiscard]] wire::CreateListing planned_listing(const wire::Money& minimum_price) const {
        const Intent& intent = question_.intent;
        wire::CreateListing terms;
        terms.set_asset(code_);
        terms.set_grant(grant_);
        terms.set_reference("rehearsal/" + std::to_string(question_.block.time.value));
        terms.set_mode(wire::TRADE_MODE);
        *terms.mutable_price() = intent.price.currency().empty() ? minimum_price : intent.price;
        if (terms.price().currency().empty()) {
            // One fen stays below every ceiling, but cannot be shared with owners.
            const std::uint64_t call_price = way_.dues.empty() ? 1 : kUsualCallPrice;
            *terms.mutable_price() =
                contracts::make_money("CNY", Amount(sells_calls() ? call_price : kUsualPrice));
        }
        const auto pay = [&](wire::SplitPart part, const std::string& payee, std::uint64_t points) {
            if (points > 0) {
                wire::SplitShare& share = *terms.add_split();
                share.set_part(part);
                share.set_organisation(payee);
                share.set_basis_points(static_cast<std::uint32_t>(points));
            }
        };
        std::uint64_t rest = kBasisPointsWhole;
        for (const auto& [owner, due] : way_.dues) {
            rest -= due;
        }
        pay(wire::OPERATOR, way_.seller, rest);
        for (const auto& [owner, due] : way_.dues) {
            pay(wire::OWNER, owner, due);
        }
        terms.add_actions(wire::USE);
        if (!grant_.empty()) {
            *terms.mutable_constraints() = contracts::load_existing<wire::GrantRecord>(
                                               simulation_.scratch(), keys::grant(grant_))
                                               .constraints();
        }
        terms.set_licence_term_ms(term_ms());
        terms.set_valid_until_ms(simulation_.time_ms() + kSimulatedOfferMs);
        terms.mutable_purposes()->Add(intent.purposes.begin(), intent.purposes.end());
        const bool is_chosen = !intent.exchange.empty() || way_.exchanges.empty();
        terms.set_exchange(is_chosen ? intent.exchange : way_.exchanges.front());
        return terms;
    }

    wire::ListingRecord take_offer(const wire::Money& minimum_price) {
        wire::Operation move;
        *move.mutable_create_listing() = planned_listing(minimum_price);
        Step step{.kind = Kind::kOffer, .by = {way_.seller}};
        // `sanquan sell` undoes a withdrawal only when it is told to.
        if (way_.last_listing && (way_.last_listing->status() == wire::DELISTED ||
                                  way_.last_listing->status() == wire::LISTING_REVOKED)) {
            step.detail = " --again";
        }
        wire::ListingRecord listing;
        *listing.mutable_terms() = move.create_listing();
        if (is_outsider() || listing.terms().exchange().empty()) {
            simulation_.halt(std::move(step));
            return listing;
        }
        step.operation = move;
        wire::CreateListing& shown = *step.operation.mutable_create_listing();
        shown.set_grant(way_.grant);
        shown.clear_reference();
        shown.clear_valid_until_ms();
        step.needs = {"reference", "price", "licence_term_ms", "valid_until_ms"};
        listing.set_id(simulation_.play(std::move(step), move));
        return listing;
    }

    void take_market() {
        const wire::Money minimum_price = find_dues();
        if (way_.listing) {
            simulation_.done(Kind::kOffer);
        }
        const wire::ListingRecord listing =
            way_.listing ? *way_.listing : take_offer(minimum_price);
        if (listing.status() == wire::LISTED || listing.status() == wire::PAUSED) {
            simulation_.done(Kind::kApprove);
        } else {
            take_approval(simulation_, listing);
        }
        if (listing.status() == wire::PAUSED) {
            change_listing(Kind::kUnpause, wire::UNPAUSE, listing.id());
        }
        simulation_.require([&](const ReadView& state, const contracts::Context& context) {
            return check_orderable(state, context,
                                   contracts::find_listing(state, listing.id()).record);
        });
    }

    // Opening is suggested only for data that anybody may see.
    [[nodiscard]] std::vector<contracts::Fact> ways_for_raw_data() const {
        std::vector<contracts::Fact> ways;
        if (asset_.access() == wire::PUBLIC && asset_.level() == wire::GENERAL) {
            ways.push_back(contracts::fact(
                "command",
                simulation_.now().has(contracts::Change::kProvision)
                    ? "sanquan provide FILE --asset " + code_ + " --open"
                    : "sanquan asset channel --asset " + code_ + " --channel CHANNEL_OPEN"));
        }
        ways.push_back(simulation_.now().has(contracts::Change::kProvision)
                           ? contracts::fact("command", "sanquan sell PRODUCT-FILE --from " +
                                                            code_ + " --price PRICE --term TERM")
                           : contracts::fact("operation", "process_asset"));
        return ways;
    }

    [[nodiscard]] bool sells_calls() const {
        return question_.intent.sells_calls ||
               (way_.listing
                    ? contracts::find_call_offer(question_.state, way_.listing->id()) != nullptr
                    : !question_.intent.is_sale() &&
                          !stated_routes(question_.state, simulation_.now(), code_).empty());
    }

    void take_service() {
        if (question_.block.rules < kFirstServiceRules) {
            return;
        }
        wire::CreateListing offered;
        offered.set_asset(code_);
        if (!is_outsider() && !sells_calls() &&
            contracts::decide_listed_file(question_.state, question_.block, offered) ==
                Code::kAccessRawPublicData) {
            const auto ways_out =
                contracts::refuse(Code::kAccessRawPublicData, {}, ways_for_raw_data());
            simulation_.steps.push_back({.kind = Kind::kServe,
                                         .state = State::kBlocked,
                                         .by = {way_.seller},
                                         .refusal = ways_out.refusal()});
            return;
        }
        if (contracts::service_for(question_.state, simulation_.now(), way_.seller, code_)) {
            simulation_.done(Kind::kServe);
        } else {
            simulation_.steps.push_back({Kind::kServe, State::kReady, {way_.seller}});
        }
    }

    const Question& question_;
    const std::string& code_;
    Simulation simulation_;
    wire::AssetRecord asset_;  // before any step
    std::vector<std::string> owners_;
    std::string grant_;  // the real one, or the one that the simulation made
    bool is_provided_ = false;
    Way way_;
};

}  // namespace

Way find_way(const Question& question) {
    Overlay intended(question.state);
    if (auto obstacle = state_intent(question, intended)) {
        Way way;
        way.steps.push_back(std::move(*obstacle));
        return way;
    }
    const Question stated{intended,         question.block,  question.asset,
                          question.offices, question.reader, question.insight};
    const auto provision = visible_provision(stated);
    // Whoever names a price or calls asks about a sale.
    return provision && !question.intent.is_sale() ? SellerSteps(stated).walk_to(*provision)
                                                   : SellerSteps(question).walk();
}

}  // namespace sanquan::steps
