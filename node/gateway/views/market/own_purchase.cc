#include "node/gateway/views/market/own_purchase.h"

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/references.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/market/agreed_price.h"
#include "node/gateway/views/market/holding_view.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: of one buyer, for all assets.
constexpr std::size_t kOwnOrdersMax = 10'000;

// An earlier order for the asset, or a licence that came without one.
struct Holding {
    std::string reference;
    wire::OrderRecord order;
    bool is_open = false;
    bool is_licensed = false;
};

class Holdings {
  public:
    Holdings(const StateSnapshot& state, const Chain& chain, const wire::ListingRecord& listing)
        : view_(*state.view),
          block_(contracts::block_on(view_, chain, state.height.next(), state.time)),
          listing_(listing.id()),
          asset_(listing.terms().asset()),
          stem_(references::purchase(asset_, "")) {}

    void add_order(const std::string& reference, const std::string& id) {
        auto order = contracts::load<wire::OrderRecord>(view_, keys::order(id));
        if (order && order->asset() == asset_ && !contracts::sells_ownership(*order)) {
            const bool is_settled = order->status() == wire::SETTLED;
            const bool is_open = !is_settled && order->status() != wire::REFUNDED;
            const bool is_licensed = is_settled && is_running(order->usage_grant());
            found_.push_back({reference, *std::move(order), is_open, is_licensed});
        }
    }

    void add_licences(const std::string& buyer) {
        const auto held = contracts::load<wire::HolderRecord>(view_, keys::right(asset_, buyer))
                              .value_or(wire::HolderRecord());
        if (const auto grant = std::ranges::find_if(
                held.grants(), [this](const auto& id) { return is_running(id); });
            grant != held.grants().end()) {
            found_.emplace_back().is_licensed = true;
            found_.back().order.set_usage_grant(*grant);
        }
    }

    [[nodiscard]] boost::json::object decide(const std::string& buyer) const {
        const auto best =
            std::ranges::max_element(found_, {}, [this](const auto& one) { return rank(one); });
        Holding chosen;
        if (best != found_.end() && (best->is_open || best->is_licensed || goes_on(*best))) {
            chosen = *best;
        } else {
            chosen.reference = unused_reference(buyer);
        }
        return {{"already_bought", (chosen.is_open || chosen.is_licensed) && !goes_on(chosen)},
                {"reference", chosen.reference},
                {"order", chosen.order.id()},
                {"listing", chosen.order.listing()},
                {"grant", chosen.order.usage_grant()}};
    }

  private:
    [[nodiscard]] bool is_running(const std::string& id) const {
        const auto grant = contracts::peek<wire::GrantRecord>(view_, keys::grant(id));
        return grant && grant->right() == wire::USAGE &&
               contracts::describe_grant(view_, block_, id).state == Code::kOk;
    }

    // Accepting cannot be undone, so an order under the buyer's own reference is continued only under that reference.
    [[nodiscard]] bool goes_on(const Holding& one) const {
        return one.reference.starts_with(stem_) && (one.is_open || one.order.listing() == listing_);
    }

    // An open sealed order comes first, and before all one whose key is out. Only `buy` opens its copy, and silence pays for
    // wrong bytes.
    [[nodiscard]] std::tuple<bool, bool, bool, bool, bool, std::uint64_t> rank(
        const Holding& one) const {
        const bool is_sealed = one.is_open && contracts::find_seal(view_, one.order.id());
        return {is_sealed && one.order.status() == wire::DELIVERED,
                is_sealed,
                one.is_open || one.is_licensed,
                goes_on(one),
                one.order.listing() == listing_,
                one.order.placed_ms()};
    }

    // It depends on no listing, so of two orders that are on their way at once, the ledger accepts one.
    [[nodiscard]] std::string unused_reference(const std::string& buyer) const {
        std::size_t number = 1;
        while (view_.get(keys::reference(buyer, "order", stem_ + std::to_string(number)))) {
            ++number;
        }
        return stem_ + std::to_string(number);
    }

    const ReadView& view_;
    contracts::BlockContext block_;
    std::string listing_;
    std::string asset_;
    std::string stem_;
    std::vector<Holding> found_;
};

}  // namespace

Result<Answer> show_own_purchase(const LedgerService& ledger, SubjectIndex& index, const Call& call,
                                 const std::string& buyer) {
    const std::string& listing = call.value("id");
    // The price is read first. An order that uses it meanwhile then shows among the purchases.
    SANQUAN_TRY_ASSIGN(boost::json::value agreed,
                       find_agreed_price(ledger, index, call, listing, buyer));
    const Bytes prefix = keys::reference(buyer, "order", "");
    const auto [state, references] = read_range(ledger, prefix, {}, kOwnOrdersMax + 1);
    const auto offer = contracts::load<wire::ListingRecord>(*state.view, keys::listing(listing));
    if (!offer) {
        return fail(Code::kNotFound, keys::listing(listing));
    }
    if (references.size() > kOwnOrdersMax) {
        return fail(Code::kMissingField,
                    "you have too many orders to look through; give each purchase a reference");
    }
    Holdings holdings(state, ledger.chain(), *offer);
    wire::ReferenceRecord reference;
    for (const auto& [key, value] : references) {
        if (reference.ParseFromString(value)) {
            holdings.add_order(key.substr(prefix.size()), reference.subject());
        }
    }
    holdings.add_licences(buyer);
    boost::json::object body = holdings.decide(buyer);
    body["agreed"] = std::move(agreed);
    add_successor(*state.view, listing, body);
    return json_answer(stamp_of(state), std::move(body));
}

}  // namespace sanquan::node
