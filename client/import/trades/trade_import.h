// One import of a spreadsheet of sales. The caller takes its steps in order, and may show the rows between them.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/import/trades/booked_sales.h"
#include "client/import/trades/booking_order.h"
#include "client/import/trades/held_rows.h"
#include "client/import/trades/party_names.h"
#include "client/import/trades/trade_batches.h"
#include "client/import/trades/trade_warnings.h"
#include "client/support/session.h"

namespace sanquan::imports {

struct TradeFlags {
    std::string file;
    std::string as;
    std::vector<std::string> also;
    std::vector<std::string> columns;
    std::vector<std::string> where;
    std::vector<std::string> allow;
    std::string sheet;
    std::string encoding;
    std::string currency;
    std::string decimal;
    std::string date_order;
    std::string out;
    bool dry_run = false;
    bool strict = false;
    bool out_of_order = false;
    bool yes = false;
};

class TradeImport {
  public:
    TradeImport(Session& session, const TradeFlags& flags) : session_(session), flags_(flags) {}
    TradeImport(const TradeImport&) = delete;
    TradeImport& operator=(const TradeImport&) = delete;

    // Turns the file's rows into sales.
    Status read();
    // Recognises what is booked, and dry-runs the rest. Without `consent`, doubtful rows stay held.
    Status check(const TradeConsent& consent);
    // Sends the rows that passed, and notes the ledger's answers in them.
    Status send();
    // Marks the rows that passed and were not sent.
    void give_up(const std::string& reason);

    [[nodiscard]] const SheetTable& table() const { return table_; }
    [[nodiscard]] const std::vector<TradeRow>& trades() const { return trades_; }
    [[nodiscard]] const std::vector<TradeWarning>& warnings() const { return warnings_; }
    // Whether some rows are not completed sales. The caller must then send nothing.
    [[nodiscard]] bool has_unfinished() const;
    // The conditions that would leave those rows out.
    [[nodiscard]] const std::string& filter_advice() const { return filter_advice_; }
    [[nodiscard]] std::filesystem::path result_path(bool is_dry_run) const;

  private:
    Status load_table();
    Status read_rows(PartyNames& parties);
    Status recognise_earlier_readings();
    Status recognise_reading(std::vector<TradeRow> earlier);
    [[nodiscard]] bool allows(TradeDoubt doubt) const;
    Status hold_doubtful(const TradeConsent& consent);
    void review();

    Session& session_;
    const TradeFlags& flags_;
    std::string sender_;
    std::optional<client::LedgerClient> ledger_;
    std::optional<PartyNames> parties_;
    std::optional<TradeBatches> batches_;
    SheetTable table_;
    TradeRules rules_;
    std::vector<TradeRow> trades_;
    std::set<std::string> reported_;  // the references that result files call booked
    BookingOrder order_ = BookingOrder::kAsListed;
    std::string filter_advice_;
    BookedSales booked_;
    std::vector<TradeWarning> warnings_;
};

}  // namespace sanquan::imports
