#include "contracts/market/orders/price_hold.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/payment_keys.h"

namespace sanquan::contracts {
namespace {

// The organisation, and those who hold a stake in it that the alerts count as a relation.
std::set<std::string> with_stakeholders(const ReadView& view, const Context& context,
                                        const std::string& organisation) {
    std::set<std::string> circle{organisation};
    if (const auto stakes = peek<tables::Stakes>(view, organisation)) {
        const std::uint64_t threshold = parameter(view, context, Parameter::kAlertRelated);
        for (const wire::OwnershipShare& holder : stakes->owners()) {
            if (holder.basis_points() > threshold) {
                circle.insert(holder.organisation());
            }
        }
    }
    return circle;
}

// Only a ruling can be appealed. Owners that cancel of their own accord say nothing against what was delivered.
bool was_ended_by_office(const wire::AssetRecord& asset) { return asset.appeal_ends_ms() != 0; }

// Finds the hold that decides the fate of one order's price.
class HoldSearch {
  public:
    HoldSearch(const ReadView& view, const Context& context, const wire::OrderRecord& order)
        : view_(view), context_(context), order_(order) {}

    void look_at(const std::string& code, const wire::AssetRecord& asset) {
        const bool is_over = has_ended(asset.status());
        if ((!is_over && asset.open_objections() == 0) ||
            judges_asset(view_, context_, order_.buyer(), code)) {
            return;
        }
        if (!is_over) {
            look_at_objections(code, asset);
        } else if (was_ended_by_office(asset) &&
                   (code == order_.asset() || !is_owned_by_buyers_side(asset))) {
            add({code, TimeMs{asset.appeal_ends_ms()}, true});
        }
    }

    [[nodiscard]] const std::optional<PriceHold>& found() const { return found_; }

  private:
    [[nodiscard]] bool is_buyers_side(const std::string& organisation) const {
        const auto buyers = with_stakeholders(view_, context_, order_.buyer());
        return std::ranges::any_of(with_stakeholders(view_, context_, organisation),
                                   [&](const std::string& one) { return buyers.contains(one); });
    }

    // Such a buyer could otherwise bring the ruling about and keep both data and money.
    [[nodiscard]] bool is_owned_by_buyers_side(const wire::AssetRecord& source) const {
        return std::any_of(source.owners().begin(), source.owners().end(),
                           [&](const auto& owner) { return is_buyers_side(owner.organisation()); });
    }

    void look_at_objections(const std::string& code, const wire::AssetRecord& asset) {
        const auto holds =
            load<wire::HoldsRecord>(view_, keys::holds(code)).value_or(wire::HoldsRecord());
        const auto dismissals = peek<tables::Dismissals>(view_, code);
        std::uint32_t known = dismissals ? dismissals->open_appeals() : 0;
        bool is_buyer_listed = false;
        for (const wire::OpenObjection& open : holds.objections()) {
            ++known;
            is_buyer_listed = is_buyer_listed || open.objector() == order_.buyer();
            if (open.upheld() || !is_buyers_side(open.objector())) {
                add({code, term_end(TimeMs{open.since_ms()}, open.upheld()), open.upheld()});
            }
        }
        const auto own = peek<tables::Objection>(view_, code, order_.buyer());
        if (!is_buyer_listed && own && own->state() == wire::OBJECTION_OPEN) {
            ++known;
        }
        // The list lacks objections from before the upgrade. Their term counts from the moment when use stopped.
        if (known < asset.open_objections()) {
            const auto record = peek<tables::Stops>(view_, keys::asset(code));
            const bool has_stop = record && !record->stops().empty();
            add({code, term_end(TimeMs{has_stop ? record->stops().rbegin()->from_ms() : 0}, false),
                 false});
        }
    }

    // A stand-in may decide after the review period, so the term outlasts that period however late the objection comes.
    [[nodiscard]] TimeMs term_end(TimeMs since, bool is_upheld) const {
        if (!is_upheld && context_.has(Change::kPriceHeldUntilDecided)) {
            return TimeMs{kUntilDecided};
        }
        const TimeMs overdue = period_end(view_, context_, Parameter::kReviewPeriods, since);
        return std::max(period_end(view_, context_, Parameter::kHoldPeriods, overdue, since),
                        decision_deadline(view_, context_, order_));
    }

    // The upheld objection that ends first counts, and without one the open objection that ends last.
    void add(const PriceHold& hold) {
        if (hold.is_upheld && is_key_out(view_, context_, order_.id())) {
            return;
        }
        const bool has_upheld = found_ && found_->is_upheld;
        const bool counts = hold.is_upheld ? !has_upheld || hold.until < found_->until
                                           : !has_upheld && context_.time <= hold.until &&
                                                 (!found_ || hold.until > found_->until);
        if (counts) {
            found_ = hold;
        }
    }

    const ReadView& view_;
    const Context& context_;
    const wire::OrderRecord& order_;
    std::optional<PriceHold> found_;
};

}  // namespace

std::optional<PriceHold> price_hold(const ReadView& view, const Context& context,
                                    const wire::OrderRecord& order) {
    if (!context.has(Change::kPeriodsKept) || !order.has_price() ||
        order.status() == wire::FUNDED || order.status() == wire::SETTLED ||
        order.status() == wire::REFUNDED) {
        return std::nullopt;
    }
    HoldSearch search(view, context, order);
    const auto asset = peek_existing<tables::Asset>(view, order.asset());
    search.look_at(order.asset(), *asset);
    if (asset->derived()) {
        const auto derivation = peek_existing<tables::Derivation>(view, order.asset());
        // BOUND: kSourcesMax sources, each with a bounded list of objections.
        for (const wire::AggregationInput& source :
             sources_of(view, derivation->inputs())
                 .value_or(std::vector<wire::AggregationInput>())) {
            search.look_at(source.asset(), *peek_existing<tables::Asset>(view, source.asset()));
        }
    }
    return search.found();
}

}  // namespace sanquan::contracts
