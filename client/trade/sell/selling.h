// Takes sales as far as the party's own signatures go. A failure of one sale is noted in it, and the others go on.
#pragma once

#include <set>
#include <span>
#include <utility>
#include <vector>

#include "client/support/time_source.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/moves.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

class Selling {
  public:
    Selling(Session& session, const SellingParty& party, Ledger& ledger, TimeSource& time)
        : session_(session), party_(party), ledger_(ledger), time_(time) {}

    // Finds each file's asset and reads its steps. It changes nothing.
    Status look(std::vector<Sale>& sales);
    // Signs until others must act.
    Status advance(std::vector<Sale>& sales);

  private:
    struct Turn {
        Sale* sale;
        SaleMoves moves;
    };

    Status find_asset(Sale& sale);
    Result<boost::json::object> load_steps(const Sale& sale);
    Status read_way(Sale& sale);
    Status look_at(Sale& sale);
    Status look_again(std::span<Turn> turns);
    Result<SaleMoves> moves_of(Sale& sale);
    Status send(std::span<Turn> turns);

    Session& session_;
    const SellingParty& party_;
    Ledger& ledger_;
    TimeSource& time_;
    bool has_sent_ = false;
    std::set<std::pair<const Sale*, Code>> overtaken_;  // each may happen once
};

}  // namespace sanquan::trade
