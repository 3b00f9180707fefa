// Takes sales as far as the party's own signatures go. A failure of one sale is noted in it, and the others go on.
#pragma once

#include <span>
#include <vector>

#include "client/cli/sell/moves.h"
#include "client/cli/sell/sale.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

class Selling {
  public:
    Selling(Context& context, const SellingParty& party, client::LedgerClient& ledger)
        : context_(context), party_(party), ledger_(ledger) {}

    // Finds each file's asset and reads its steps. It changes nothing.
    Status look(std::vector<Sale>& sales);
    // Signs until others must act.
    Status advance(std::vector<Sale>& sales);

  private:
    struct Turn {
        Sale* sale;
        SaleMoves moves;
    };

    Status note_failure(Sale& sale, const Status& status);
    Status find_asset(Sale& sale);
    Status read_way(Sale& sale);
    Status look_at(Sale& sale);
    Result<boost::json::object> record_at(const std::string& key);
    Status ask_co_owners(Sale& sale, SaleMoves& moves);
    Result<SaleMoves> moves_of(Sale& sale);
    Status send(std::span<Turn> turns);

    Context& context_;
    const SellingParty& party_;
    client::LedgerClient& ledger_;
    std::uint64_t height_ = 0;  // of the last transaction; older answers are stale
    std::set<std::pair<const Sale*, Code>> overtaken_;  // each may happen once
};

}  // namespace sanquan::cli
