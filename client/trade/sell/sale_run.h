// One run of a seller: it prepares its sales, shows them, asks once, signs, and may wait for the others. One thread.
#pragma once

#include <vector>

#include "client/support/session.h"
#include "client/support/time_source.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

class SaleListener {
  public:
    virtual ~SaleListener() = default;

    // The file was known under `sale.moved_from` before.
    virtual void on_file_moved(const Sale& sale) = 0;
    // The asset keeps a higher level than the user has stated.
    virtual void on_level_kept(const Sale& sale) = 0;
    // Nothing is signed before this event has shown it.
    virtual void on_planned(const std::vector<Sale>& sales) = 0;
    // Whether to sign what was shown. A run asks at most once, and never while it waits.
    virtual bool agrees() = 0;
    // Whether that answer also took up the suggestion to promise the columns of a new series.
    [[nodiscard]] virtual bool promises_columns() const { return false; }
    // Before each pause. `contact` fails while no node answers.
    virtual void on_waiting(const std::vector<Sale>& sales, const Status& contact) = 0;
};

struct SaleRequest {
    SellingParty party;
    std::vector<Sale> sales;  // with their names, files and choices
    bool is_dry_run = false;
    bool waits = false;  // until every listing is open, or stuck
    bool probes =
        false;  // an API's routes, in a dry run or if the run states anything about its service
};

struct SaleOutcome {
    std::vector<Sale> sales;  // each notes its own failure
    bool is_agreed = false;   // otherwise nothing was signed or remembered
};

// It fails as a whole for a mistyped choice, before anything is signed, and for trouble with the network or the disk.
Result<SaleOutcome> run_sales(Session& session, Ledger& ledger, SaleListener& listener,
                              SaleRequest request, TimeSource& time = machine_time());

}  // namespace sanquan::trade
