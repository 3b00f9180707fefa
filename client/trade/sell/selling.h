// Takes sales as far as the party's own signatures go. A failure of one sale is noted in it, and the others go on.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "client/support/progress.h"
#include "client/support/time_source.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/listing/tariff.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"
#include "client/trade/sell/seller_market.h"

namespace sanquan::trade {

class Selling {
  public:
    Selling(Session& session, const SellingParty& party, Ledger& ledger, TimeSource& time)
        : session_(session), party_(party), ledger_(ledger), time_(time) {}

    // Finds each file's asset and reads its steps. It changes nothing.
    Status look(std::vector<Sale>& sales, bool (*is_finished)(const Sale&) = nullptr);
    // Signs until others must act.
    Status advance(std::vector<Sale>& sales);

  private:
    void find_new_files(const std::vector<Sale*>& sales);
    Status find_asset(Sale& sale);
    Result<api::AssetSteps> load_steps(const Sale& sale, const SaleTerms& terms);
    Status read_listing(Sale& sale);
    Status read_tariff(Sale& sale);
    Status read_grants(Sale& sale);
    Status read_effects(Sale& sale);
    Status read_way(Sale& sale);
    Status read_sale(Sale& sale);
    Status look_at(Sale& sale);
    Status look_again(std::span<SaleTurn> turns);
    Result<SaleMoves> moves_of(Sale& sale);
    // Sends the first `count` of the turns that are left as one transaction.
    Status send(std::span<SaleTurn> left, std::size_t count);
    Status send_round(std::span<SaleTurn> left, Progress& progress);

    Session& session_;
    const SellingParty& party_;
    Ledger& ledger_;
    TimeSource& time_;
    SellerMarket market_{ledger_};
    std::optional<Tariffs> tariffs_;
    bool has_sent_ = false;
    std::set<const Sale*> new_files_;   // found to be unregistered, for one look
    std::set<const Sale*> sent_alone_;  // their batch was refused, and each of them may be too
    std::set<std::pair<const Sale*, Code>> overtaken_;  // each may happen once
};

}  // namespace sanquan::trade
