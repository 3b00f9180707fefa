// The reader's own turn on the way from an asset to its first sale.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/named_officer.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/steps/entrusting.h"
#include "node/reports/steps/provision_operations.h"
#include "node/reports/steps/seller_choice.h"

namespace sanquan::reports {
namespace {

// BOUND: for one request. Later assets are listed without their step, so that none is lost.
constexpr std::size_t kSimulatedWaysMax = 100;

Cell step_title(steps::Kind kind) {
    static const std::vector<Cell> titles{
#define SANQUAN_STEP(Name, word, role, title, title_zh, ...) Cell(title, title_zh),
#include "node/reports/steps/steps.def"
#undef SANQUAN_STEP
    };
    return titles.at(static_cast<std::size_t>(kind));
}

class StepDuties {
  public:
    explicit StepDuties(Agenda& agenda) : agenda_(agenda), reader_(agenda.party_in_question()) {}

    Status add_all() {
        const Source& source = agenda_.source;
        SANQUAN_TRY(source.each<wire::RoleRecord>(
            "role/", [&](const std::string& path, const auto& /*role*/) { note_role(path); }));
        SANQUAN_TRY(source.each<wire::GrantRecord>(
            "grant/", [&](const std::string& /*id*/, const wire::GrantRecord& grant) {
                if (grant.holder() == reader_ && grant.right() == wire::OPERATION_MANAGEMENT) {
                    granted_.insert(grant.asset());
                }
            }));
        SANQUAN_TRY(source.each<wire::AssetRecord>(
            "asset/", [&](const std::string& code, const wire::AssetRecord& asset) {
                note_asset(code, asset);
            }));
        if (candidates_.empty()) {
            return {};
        }
        SANQUAN_TRY(source.each<wire::ListingRecord>(
            "listing/", [&](const std::string& /*id*/, const wire::ListingRecord& listing) {
                note_listing(listing);
            }));
        // A listed asset seldom has a step left, so it gets only the simulations that remain.
        for (const bool is_listed : {false, true}) {
            for (const auto& [code, candidate] : candidates_) {
                if (candidate.listing.has_value() == is_listed) {
                    add(code, candidate);
                }
            }
        }
        return {};
    }

  private:
    struct Candidate {
        bool is_owned = false;
        std::optional<wire::ListingRecord> listing = {};  // the newest that is still open
    };

    void note_role(const std::string& path) {
        const std::string holder = path.substr(0, path.find('/'));
        for (const wire::Role role :
             {wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY, wire::EXCHANGE}) {
            if (keys::role(holder, role) == "role/" + path) {
                offices_.insert(holder);
            }
        }
    }

    [[nodiscard]] bool was_just_rejected(const std::string& code,
                                         const wire::AssetRecord& asset) const {
        return std::ranges::any_of(asset.reviews(), [&](const wire::ReviewMark& mark) {
            const auto review =
                mark.passed()
                    ? nullptr
                    : contracts::peek<wire::ReviewRecord>(
                          agenda_.state,
                          keys::review(code, contracts::name_of(mark.kind()), mark.sector()));
            return review && agenda_.is_news(review->time_ms());
        });
    }

    [[nodiscard]] bool is_provision_unfinished(const std::string& code) const {
        const contracts::Context& now = agenda_.source.context;
        const auto provision = find_provision(agenda_.state, now, code);
        const auto lacks_licence = [&](const std::string& office) {
            return steps::free_licences_of(agenda_.state, now, code, office).empty();
        };
        return provision && (!service_for(agenda_.state, now, provision->provider, code) ||
                             std::ranges::any_of(provision->offices, lacks_licence));
    }

    // The platform has no step, and one task stands for all that has lapsed.
    [[nodiscard]] bool is_entrusted_without_step(const std::string& code, bool is_owned) const {
        const contracts::Context& now = agenda_.source.context;
        const auto provision = find_provision(agenda_.state, now, code);
        if (!provision || provision->way != ProvisionWay::kEntrusted) {
            return steps::is_taken_from_platform(agenda_.state, now, code);
        }
        using enum steps::Entrusting::Status;
        const auto status = steps::entrusting_of(agenda_.state, now, code, *provision).status;
        return !is_owned || status == kLapsed ||
               (status == kEntrusted && !is_provision_unfinished(code));
    }

    void note_asset(const std::string& code, const wire::AssetRecord& asset) {
        if (contracts::has_ended(asset.status())) {
            return;
        }
        const bool lacks_officer = asset.responsible_officer().empty();
        const std::string named =
            lacks_officer ? contracts::waiting_officer(agenda_.state, code, asset) : "";
        if (named == reader_) {
            Item item{keys::asset(code), code, code};
            item.title = step_title(steps::Kind::kAcceptOffice);
            agenda_.add(Duty::kStep, reader_, item);
            return;
        }
        const bool is_owned = contracts::share_of(asset, reader_) > 0;
        if (is_owned && was_just_rejected(code, asset)) {
            agenda_.add(Duty::kRejected, reader_, {keys::asset(code), code, code});
            return;
        }
        // Until the certificate, a complete registration waits only for the authority.
        const bool can_move = contracts::is_certified(asset.status()) || asset.content().empty() ||
                              (lacks_officer && named.empty());
        if (!can_move || !(is_owned || (granted_.contains(code) &&
                                        steps::operates(agenda_.state, agenda_.source.context, code,
                                                        reader_)))) {
            return;
        }
        const auto channel =
            contracts::peek<wire::ChannelRecord>(agenda_.state, keys::channel(code));
        if ((!channel || channel->channel() == wire::CHANNEL_TRADE ||
             is_provision_unfinished(code)) &&
            !is_entrusted_without_step(code, is_owned) &&
            agenda_.fits({keys::asset(code), code, code})) {
            candidates_[code].is_owned = is_owned;
        }
    }

    void note_listing(const wire::ListingRecord& listing) {
        const auto found = candidates_.find(listing.terms().asset());
        if (found == candidates_.end() || !is_on_offer(agenda_, listing)) {
            return;
        }
        auto& [is_owned, newest] = found->second;
        if ((is_owned || listing.seller() == reader_) &&
            (!newest || newest->created_ms() < listing.created_ms())) {
            newest = listing;
        }
    }

    [[nodiscard]] steps::Way simulate(const std::string& code, const Candidate& candidate) {
        std::set<std::string> offices = agenda_.authorities_of(std::string(sector_of(code)));
        offices.insert(offices_.begin(), offices_.end());
        offices.insert({reader_, agenda_.governance.informatisation_authority()});
        const contracts::Context& now = agenda_.source.context;
        steps::Question question{
            agenda_.state,
            contracts::block_on(agenda_.state, now.chain, now.height.next(),
                                TimeMs{agenda_.now_ms + 1}),
            code,
            offices,
            reader_,
            candidate.is_owned ? steps::Insight::kWhole : steps::Insight::kOwnGrant};
        if (candidate.listing) {
            question.listings.push_back(*candidate.listing);
        }
        return steps::find_way(question);
    }

    void add(const std::string& code, const Candidate& candidate) {
        Item item{keys::asset(code), code, code};
        if (ways_ == kSimulatedWaysMax) {
            if (!candidate.listing) {
                agenda_.add(Duty::kStep, reader_, item);
            }
            return;
        }
        ++ways_;
        for (const steps::Step& step : simulate(code, candidate).steps) {
            // One service delivers all of a seller's files, so it is asked for once, with a listing.
            const bool is_service = step.kind == steps::Kind::kServe;
            if (step.state == steps::State::kReady && std::ranges::count(step.by, reader_) > 0 &&
                !(is_service && (has_asked_service_ || !candidate.listing))) {
                has_asked_service_ = has_asked_service_ || is_service;
                item.title = step_title(step.kind);
                agenda_.add(Duty::kStep, reader_, item);
                return;
            }
        }
    }

    Agenda& agenda_;
    const std::string& reader_;
    std::set<std::string> offices_;
    std::set<std::string> granted_;  // assets on which the reader ever got the right to operate
    std::map<std::string, Candidate> candidates_;
    std::size_t ways_ = 0;
    bool has_asked_service_ = false;
};

}  // namespace

Status add_step_duties(Agenda& agenda) { return StepDuties(agenda).add_all(); }

}  // namespace sanquan::reports
