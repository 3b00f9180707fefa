#include "client/import/trades/booked_sales.h"

#include <cstdint>
#include <set>

#include "client/api/requests.h"
#include "client/api/sales.h"
#include "client/lib/lost_history.h"
#include "client/support/pages.h"
#include "client/support/progress.h"

namespace sanquan::imports {
namespace {

// A full page of the journal costs about as much as asking for the sales of this many assets.
constexpr std::size_t kAssetsPerJournalPage = 25;

struct BookedSalesReader {
    client::LedgerClient& ledger;
    const std::string& sender;
    const std::set<std::string>& assets;
    Progress& progress;
    BookedSales booked;

    void add(const api::SaleRow& sale) {
        if (sale.sender() == sender && assets.contains(sale.asset())) {
            booked.by_reference[sale.reference()] = {
                sale.asset(),
                sale.seller(),
                sale.buyer(),
                {Amount::parse(sale.amount()).value_or(Amount()), sale.currency()},
                sale.id(),
                sale.transaction(),
                TimeMs{sale.time()}};
        }
    }

    // Whether the sales ended within so many pages.
    Result<bool> walk(api::GetJournal request, std::size_t pages_max) {
        std::string cursor;
        for (std::size_t pages = 0; pages < pages_max; ++pages) {
            SANQUAN_TRY_ASSIGN(const auto page,
                               request.kind("sale").cursor(cursor).get(patient(ledger)));
            SANQUAN_TRY_ASSIGN(const auto sales,
                               api::SaleRow::read_rows(page.tables().front().rows()));
            for (const api::SaleRow& sale : sales) {
                add(sale);
            }
            progress.update(std::to_string(booked.by_reference.size()));
            cursor = page.next_cursor();
            if (cursor.empty()) {
                return true;
            }
        }
        return false;
    }

    // The sender's whole history is the shorter way for a large file, but it may be far longer than a small one.
    Status read() {
        SANQUAN_TRY_ASSIGN(const bool has_all, walk(api::GetJournal().party(sender),
                                                    assets.size() / kAssetsPerJournalPage));
        for (auto asset = assets.begin(); !has_all && asset != assets.end(); ++asset) {
            SANQUAN_TRY(walk(api::GetJournal().asset(*asset), SIZE_MAX));
        }
        return {};
    }
};

}  // namespace

Result<BookedSales> load_booked_sales(Session& session, client::LedgerClient& ledger,
                                      const std::string& sender,
                                      const std::vector<TradeRow>& trades) {
    std::set<std::string> assets;
    for (const TradeRow& trade : trades) {
        if (!trade.asset.empty() && trade.status != TradeStatus::kSkipped) {
            assets.insert(trade.asset);
        }
    }
    Progress progress(session, session.say("Finding earlier sales", "查找已入账的交易"));
    BookedSalesReader reader{ledger, sender, assets, progress, {}};
    if (const Status read = reader.read(); !read) {
        if (!client::is_history_missing(read.error()) &&
            read.error().code != Code::kNoSuchResource) {
            return tl::unexpected(read.error());
        }
        reader.booked.is_complete = false;
    }
    return std::move(reader.booked);
}

}  // namespace sanquan::imports
