// The rules about deals and editions (docs/reference/deal-alerts.md). They judge an order when it is placed, because a
// subscription's money moves only weeks later. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "node/reports/alerts/deal_facts.h"
#include "node/reports/alerts/inspection.h"
#include "node/reports/alerts/relations.h"

namespace sanquan::alerts {

// An order, or its refund, that the rules remember.
struct NotedDeal {
    Trade trade;
    std::string order;
    std::uint64_t term_ms = 0;  // of a trial
    bool is_renewal = false;

    static auto fields(auto& self) {
        return std::tie(self.trade, self.order, self.term_ms, self.is_renewal);
    }
};
using NotedDeals = std::vector<NotedDeal>;

class DealPatterns {
  public:
    void inspect(Inspection& now, const std::string& order, const DealFacts& facts,
                 const Relations& relations);
    // Drops the deals that are too old to be part of a pattern.
    void forget(const Inspection& now);
    void list_maps(RememberedMaps& all) {
        all.insert(all.end(), {&orders_, &refunds_, &deposits_, &trials_, &repeats_, &payers_,
                               &underpaying_grants_});
    }

  private:
    // SECURITY: each sector is counted alone, so that its authority learns nothing about the others.
    using Shop = std::tuple<Name, Name, Name>;  // seller, sector, currency

    void find_swap(Inspection& now, const NotedDeal& deal);
    void find_underpayment(Inspection& now, const Underpayment& lack);
    void find_refunds(Inspection& now, const Shop& shop, const Relations& relations);
    void find_relay(Inspection& now, const NotedDeals& trials) const;
    void find_stuck_series(Inspection& now, const std::string& owner);

    Remembered<Shop, NotedDeals> orders_;
    Remembered<Shop, NotedDeals> refunds_;
    Remembered<std::pair<Name, Name>, NotedDeals> deposits_;  // by seller and buyer
    Remembered<Name, NotedDeals> trials_;                     // by asset
    Remembered<Name, Trades> repeats_;  // by asset: the first ones since its last fresh edition
    Remembered<Name, bool> payers_;     // who has ever ordered at a price
    Remembered<std::string, bool> underpaying_grants_;
};

}  // namespace sanquan::alerts
