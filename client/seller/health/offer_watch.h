// Checks that the service can deliver what its seller has on sale, and tells the seller and the ledger when it cannot.
//
// It also has the sold editions kept that nobody has downloaded yet. It looks only at what a new order would get, and leaves
// the other editions to the StockCheck. The ledger remembers the marks, so a restart sends nothing. It has a thread of its own.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "client/seller/health/offer_health.h"
#include "client/seller/health/stock_check.h"
#include "client/seller/ledger_link.h"
#include "client/seller/service_log.h"
#include "client/seller/storage/edition_keeper.h"

namespace sanquan::seller {

class OfferWatch {
  public:
    // All of them must outlive it. Without a `keeper`, no file is copied.
    OfferWatch(LedgerLink& ledger, OfferStock stock, StockCheck& check, EditionKeeper* keeper,
               ServiceLog& log);

    // These three may be called on any thread.

    // The fingerprint that a new order would get, as of a few seconds ago; empty if that is not known.
    std::string offered_content(const std::string& asset);
    // A request has failed, so the next round looks at the asset even if it is in a remote store.
    void doubt(const OfferName& name);
    // How many offers cannot be delivered.
    std::size_t failing();

  private:
    // What the ledger says about one asset of the seller.
    struct Offer {
        std::string content;
        std::uint32_t edition = 0;
        bool is_listed = false;
        bool is_sold = false;
        bool is_owed = false;  // an older node does not say, and would stop all sales for any gap
        std::optional<std::uint32_t> marked;  // the edition, if it is marked as undeliverable
    };
    // What the service has found out about it.
    struct Findings {
        OfferHealth health;
        SteadyTime next_look;
        SteadyTime next_report;
        std::uint64_t faults = 0;      // that the StockCheck had found at the last look
        std::uint32_t kept_up_to = 0;  // the editions that the keeper was told of
    };

    void run(const std::stop_token& stop);
    void note_last_block();
    Status load_offers();
    void look_at(const OfferName& name, const Offer& offer);
    Status keep_editions(const std::string& asset, const Offer& offer, Findings& findings);
    std::vector<wire::Operation> due_reports();
    Status report();

    LedgerLink& ledger_;
    OfferStock stock_;
    StockCheck& check_;
    EditionKeeper* keeper_;
    ServiceLog& log_;
    SteadyTime next_block_note_;
    bool may_report_ = false;
    std::map<OfferName, Findings> findings_;
    std::mutex mutex_;  // for the next three; only the watch's thread changes the offers
    std::map<OfferName, Offer> offers_;
    std::set<OfferName> doubted_;
    std::size_t failing_ = 0;
    std::jthread thread_;
};

}  // namespace sanquan::seller
