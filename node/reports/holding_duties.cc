#include "node/reports/holding_duties.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/base/bytes.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/listing_ends.h"
#include "node/reports/purchase_advice.h"
#include "node/reports/remedies.h"
#include "node/reports/steps/series_facts.h"

namespace sanquan::reports {
namespace {

// A customer is reminded in the last quarter of a term. Its seller hears in the last half, because offices must act too.
constexpr std::uint64_t kCustomersTermParts = 4;
constexpr std::uint64_t kSellersTermParts = 2;
constexpr std::uint64_t kPackageParts = 10;
// BOUND: the editions in which one holding looks for corrections.
constexpr std::uint32_t kRecentEditionsMax = 64;

// By listing: the earliest end of a holding that it will not be able to renew.
using BarredRenewals = std::map<std::string, std::uint64_t>;

// An agreement has reminders of its own.
bool is_part_of_holding(const Agenda& agenda, const wire::GrantRecord& grant) {
    return agenda.has_holdings() && !grant.order().empty() && grant.revoked_ms() == 0 &&
           !contracts::exists(agenda.state, keys::order_agreement(grant.order()));
}

bool has_plan(const ReadView& state, const std::string& listing) {
    return contracts::plan_of(state, listing)->has_plan();
}

// Nobody is advised to pay for a series that has stopped coming. Earlier rules keep their released rows.
bool is_renewal_unwise(const Agenda& agenda, const std::string& asset) {
    return agenda.source.context.has(contracts::Change::kSeriesHaveCalendars) &&
           steps::overdue_since_ms(agenda.state, asset, TimeMs{agenda.now_ms}) != 0;
}

bool is_outlasted(const Agenda& agenda, const wire::GrantRecord& grant, std::uint64_t end_ms) {
    const contracts::Context& now = agenda.source.context;
    const auto held = contracts::or_blank(contracts::peek<wire::HolderRecord>(
        agenda.state, keys::right(grant.asset(), grant.holder())));
    // The newest grants are the likeliest.
    return std::any_of(held->grants().rbegin(), held->grants().rend(), [&](const std::string& id) {
        const auto other =
            contracts::peek_existing<wire::GrantRecord>(agenda.state, keys::grant(id));
        const auto allows = [&](int action) {
            return std::ranges::count(other->actions(), action) > 0;
        };
        return other->right() == grant.right() && other->revoked_ms() == 0 &&
               other->valid_from_ms() <= end_ms && std::ranges::all_of(grant.actions(), allows) &&
               paid_until(agenda.state, now, id, *other) > end_ms &&
               chain_in_force(agenda.state, now, contracts::term_chain(agenda.state, id)).passed();
    });
}

class HoldingCase {
  public:
    HoldingCase(Agenda& agenda, const std::string& asset, const std::string& holder,
                contracts::Holding holding)
        : agenda_(agenda),
          asset_(asset),
          holder_(holder),
          holding_(std::move(holding)),
          order_(contracts::find_order(agenda.state, holding_.renews).record),
          bought_(contracts::find_listing(agenda.state, order_.listing()).record),
          listing_(contracts::find_listing(agenda.state, holding_.listing).record) {}

    void tell_customer() const {
        add_overdue_series();
        if (contracts::find_call_offer(agenda_.state, bought_.id()) == nullptr) {
            add_corrections();
        }
        if (is_being_renewed()) {
            return;
        }
        add_listing_news();
        // Calls may be answered although no edition comes.
        const bool buys_calls = contracts::find_call_offer(agenda_.state, bought_.id()) != nullptr;
        if (!add_low_package() && (buys_calls || !is_renewal_unwise(agenda_, asset_))) {
            add_end();
        }
    }

    void note_barred_renewal(BarredRenewals& barred) const {
        const wire::CreateListing& terms = listing_.terms();
        const std::uint64_t end_ms = holding_.until_ms;
        const bool is_offered = listing_.status() == wire::LISTED &&
                                is_on_offer(agenda_, listing_) &&
                                !contracts::plan_of(agenda_.state, listing_.id())->plan().trial();
        const bool ends_too_soon =
            terms.valid_until_ms() < end_ms ||
            shortfall(terms.licence_term_ms(), selling_right_end_ms(agenda_.state, listing_)) <
                end_ms;
        if (is_offered && ends_too_soon && !is_being_renewed() &&
            agenda_.ends_within_part(end_ms, terms.licence_term_ms(), kSellersTermParts)) {
            std::uint64_t& earliest_ms = barred.try_emplace(listing_.id(), end_ms).first->second;
            earliest_ms = std::min(earliest_ms, end_ms);
        }
    }

  private:
    [[nodiscard]] Item item(const std::string& subject, std::uint64_t deadline_ms = 0) const {
        return {keys::order(order_.id()), subject, asset_, deadline_ms};
    }

    [[nodiscard]] bool is_being_renewed() const {
        return !contracts::renewal_of(agenda_.state, order_.id()).empty();
    }

    // Adds the item with the command and the price of a renewal. False if there can be none.
    [[nodiscard]] bool add_renewal(Duty duty, Item about) const {
        const auto renewal = any_renewal(agenda_, asset_, holder_, holding_);
        if (renewal) {
            about.price = renewal->listing.terms().price();
            about.command = renewal->command;
            agenda_.add(duty, holder_, about);
        }
        return renewal.has_value();
    }

    void add_end() const {
        // A subscription's new editions can end before its licence does.
        const std::uint64_t end_ms = agenda_.now_ms < holding_.editions_until_ms
                                         ? holding_.editions_until_ms
                                         : holding_.until_ms;
        if (!agenda_.ends_within_part(end_ms, bought_.terms().licence_term_ms(),
                                      kCustomersTermParts)) {
            return;
        }
        const bool is_trial = contracts::plan_of(agenda_.state, bought_.id())->plan().trial();
        if (const Item about = item(order_.id(), end_ms);
            has_plan(agenda_.state, bought_.id()) &&
            !add_renewal(is_trial ? Duty::kTrialEnds : Duty::kHoldingEnds, about)) {
            agenda_.add(Duty::kHoldingLapses, holder_, about);
        }
    }

    // A meter sets all its calls aside when it opens, so only the deposits know how many were really made.
    [[nodiscard]] bool add_low_package() const {
        const auto newest = contracts::find_deposit(agenda_.state, order_.id());
        if (!newest || newest->calls() == 0) {
            return false;
        }
        std::uint64_t left = 0;
        for (const contracts::HeldLicence& licence : holding_.licences) {
            const auto deposit = contracts::find_deposit(agenda_.state, licence.order);
            if (deposit && agenda_.now_ms < licence.until_ms) {
                left +=
                    std::min(shortfall(deposit->claimed(), deposit->calls()), UINT64_MAX - left);
            }
        }
        Item about = item(order_.id());
        about.about =
            Cell("Calls left: " + std::to_string(left), "剩余次数：" + std::to_string(left));
        return left <= newest->calls() / kPackageParts && add_renewal(Duty::kPackageLow, about);
    }

    void add_listing_news() const {
        if (contracts::plan_of(agenda_.state, bought_.id())->plan().trial()) {
            return;
        }
        if (listing_.status() == wire::DELISTED || listing_.status() == wire::LISTING_REVOKED) {
            // Only a subscriber or a caller counts on renewing; a file stays with its buyer.
            if (contracts::find_deposit(agenda_.state, order_.id()) &&
                !any_renewal(agenda_, asset_, holder_, holding_)) {
                agenda_.add(Duty::kListingGone, holder_, item(listing_.id()));
            }
            return;
        }
        const bool has_same_terms =
            contracts::same_price(listing_.terms().price(), bought_.terms().price()) &&
            listing_.terms().licence_term_ms() == bought_.terms().licence_term_ms();
        if (!has_same_terms && agenda_.is_news(listing_.created_ms())) {
            Item about = item(listing_.id());
            about.price = listing_.terms().price();
            agenda_.add(Duty::kListingReplaced, holder_, about);
        }
    }

    // A renewal has a deposit of its own, so each order has its complaint.
    void add_overdue_series() const {
        const auto series = contracts::series_of(agenda_.state, asset_);
        if (steps::overdue_since_ms(agenda_.state, asset_, TimeMs{agenda_.now_ms}) == 0) {
            return;
        }
        const auto newest =
            contracts::find_edition(agenda_.state, asset_, std::max(series->newest(), 1U));
        for (const contracts::HeldLicence& licence : holding_.licences) {
            const auto deposit = contracts::find_deposit(agenda_.state, licence.order);
            if (!newest || !deposit || deposit->status() != wire::DEPOSIT_OPEN ||
                !contracts::plan_of(agenda_.state, licence.listing)->plan().subscription() ||
                !may_complain(agenda_.state, agenda_.as(holder_),
                              contracts::find_order(agenda_.state, licence.order).record)) {
                continue;
            }
            // The fingerprint of the last edition that came is the evidence.
            agenda_.add(
                Duty::kSeriesOverdue, holder_,
                {keys::order(licence.order), licence.order, asset_, 0, to_hex(newest->content()),
                 contracts::make_money(deposit->price().currency(),
                                       contracts::rest_of_deposit(*deposit))});
        }
    }

    void add_corrections() const {
        const std::uint32_t count = contracts::series_of(agenda_.state, asset_)->editions();
        for (std::uint32_t back = 0; back < std::min(count, kRecentEditionsMax); ++back) {
            const auto edition = contracts::find_edition(agenda_.state, asset_, count - back);
            if (edition->replaces() == 0 || !is_news_to_holder(*edition)) {
                continue;
            }
            Item about = item(asset_);
            about.detail = std::to_string(edition->number());
            about.about = edition->note();
            if (contracts::plan_of(agenda_.state, bought_.id())->plan().subscription()) {
                about.command = "sanquan fetch " + asset_ + " -o FOLDER/";
            }
            agenda_.add(Duty::kCorrected, holder_, about);
        }
    }

    // Whoever bought after a correction has never had the file that it replaces.
    [[nodiscard]] bool is_news_to_holder(const wire::EditionRecord& correction) const {
        const std::uint64_t published_ms = correction.published_ms();
        const auto was_running = [&](const contracts::HeldLicence& licence) {
            return licence.from_ms < published_ms && published_ms < licence.until_ms;
        };
        return correction.replaced_by() == 0 && correction.withdrawn_ms() == 0 &&
               agenda_.is_news(published_ms) &&
               std::ranges::any_of(holding_.licences, was_running) &&
               contracts::IncludedEditions::of_order(agenda_.state, agenda_.source.context, order_)
                   .check(agenda_.state, correction)
                   .passed();
    }

    Agenda& agenda_;
    const std::string& asset_;
    const std::string& holder_;
    contracts::Holding holding_;
    wire::OrderRecord order_;      // the latest
    wire::ListingRecord bought_;   // that order's
    wire::ListingRecord listing_;  // the one that has its place now
};

}  // namespace

void note_licence(Agenda& agenda, const std::string& id, const wire::GrantRecord& grant) {
    if (!is_part_of_holding(agenda, grant)) {
        return;
    }
    const bool is_asked = agenda.asks_about(grant.holder()) || agenda.asks_about(grant.grantor()) ||
                          contracts::share_of(*contracts::peek_asset(agenda.state, grant.asset()),
                                              agenda.party_in_question()) > 0;
    if (agenda.now_ms >= grant.valid_until_ms() &&
        !(is_asked && agenda.now_ms < paid_until(agenda.state, agenda.source.context, id, grant))) {
        return;
    }
    agenda.notes.licensed.insert(grant.asset());
    if (is_asked) {
        agenda.notes.holdings.emplace(grant.asset(), grant.holder());
    }
}

bool is_end_covered(const Agenda& agenda, const wire::GrantRecord& grant, std::uint64_t end_ms) {
    if (is_part_of_holding(agenda, grant) &&
        (has_plan(agenda.state,
                  contracts::peek_order(agenda.state, grant.order()).record->listing()) ||
         !contracts::renewal_of(agenda.state, grant.order()).empty())) {
        return true;
    }
    return agenda.has_holdings() && is_outlasted(agenda, grant, end_ms);
}

void suggest_renewal(const Agenda& agenda, const wire::GrantRecord& grant, Item& item) {
    if (!is_part_of_holding(agenda, grant) || is_renewal_unwise(agenda, grant.asset())) {
        return;
    }
    const auto order = contracts::peek_order(agenda.state, grant.order()).record;
    const auto bought = contracts::peek_listing(agenda.state, order->listing()).record;
    if (!agenda.ends_within_part(item.deadline_ms, bought->terms().licence_term_ms(),
                                 kCustomersTermParts)) {
        return;
    }
    const contracts::Holding holding =
        holding_of(agenda.state, agenda.source.context, grant.asset(), grant.holder());
    if (const auto renewal = any_renewal(agenda, grant.asset(), grant.holder(), holding)) {
        item.command = renewal->command;
        item.about = Cell("A renewal adds a whole term, so you lose no days by renewing now.",
                          "续订在现有期限之后顺延，提前续订不损失天数。");
    }
}

void add_holding_duties(Agenda& agenda) {
    BarredRenewals barred;
    for (const auto& [asset, holder] : agenda.notes.holdings) {
        contracts::Holding holding = holding_of(agenda.state, agenda.source.context, asset, holder);
        if (holding.renews.empty() || agenda.now_ms >= holding.until_ms) {
            continue;
        }
        const HoldingCase matter(agenda, asset, holder, std::move(holding));
        if (agenda.asks_about(holder)) {
            matter.tell_customer();
        }
        matter.note_barred_renewal(barred);
    }
    for (const auto& [id, end_ms] : barred) {
        add_barred_renewals(agenda, contracts::find_listing(agenda.state, id).record, end_ms);
    }
}

}  // namespace sanquan::reports
