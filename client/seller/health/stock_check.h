// Checks every edition that the service owes against the ledger, in the background. Any thread.
//
// One thread counts: it only opens the files, so it finds what a restore has lost long before anything is hashed. Another reads
// them in full at a bounded rate, which finds bad sectors. A file's fingerprint note says when it was last read, so a restart
// repeats nothing. Editions pass by page by page: memory grows only with the assets.
// grammar: FOLDER/stock.json   a StockReport of client/api/services.yaml, for `sanquan doctor`
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "client/api/answers.h"
#include "client/seller/health/offer_health.h"
#include "client/seller/health/stock_settings.h"
#include "client/seller/host/hosted_files.h"
#include "client/seller/storage/file_locator.h"

namespace sanquan::seller {

struct OfferName {
    std::string asset;
    std::string seller = {};  // empty unless the service is its host

    auto operator<=>(const OfferName&) const = default;
};

// Where a service's files are: with its locator, or with `hosted` if it is a host.
struct OfferStock {
    FileLocator& locator;
    HostedFiles* hosted = nullptr;

    [[nodiscard]] Result<OfferedFile> open(const OfferName& name, const std::string& fingerprint,
                                           Unhashed unhashed = Unhashed::kHash) const {
        return hosted != nullptr ? hosted->open(name.seller, name.asset, fingerprint, unhashed)
                                 : locator.open(name.asset, fingerprint, unhashed);
    }
};

struct OwedAsset {
    std::string content;        // that a new order would get
    std::uint32_t edition = 0;  // its number; 0 without editions on record
    bool is_listed = false;
};

// What the ledger should say of an asset. It leaves out the file on sale, which the OfferWatch follows more closely.
struct StockVerdict {
    bool is_known = false;
    std::optional<std::uint32_t> lacking = {};  // the newest edition with a lasting fault
    std::uint64_t faults = 0;                   // of any file, lasting or not
};

class StockCheck {
  public:
    using LoadEditions =
        std::function<Result<api::EditionPage>(const std::string& asset, std::uint64_t after)>;

    // The stock and the log must outlive it.
    StockCheck(StockSettings settings, OfferStock stock, LoadEditions load_editions,
               ServiceLog& log);

    // Replaces the list of assets. New ones are counted at once.
    void take(const std::map<OfferName, OwedAsset>& assets);
    // Has the asset counted again soon, because one of its files has failed or may have been mended.
    void doubt(const OfferName& name);
    StockVerdict verdict_on(const OfferName& name);
    StockTotals totals();

  private:
    struct Entry {
        OwedAsset owed;
        StockCount count;
        std::uint64_t told = 0;  // the faults that the log has heard of
        OfferHealth health;
        std::uint32_t lacking = 0;
        SteadyTime next_count;
        SteadyTime rested;  // no doubt starts a count before this
        SteadyTime next_reading;
        TimeMs read;  // when the last whole reading ended
    };
    struct File {
        std::string content;
        std::uint32_t edition = 0;
        bool is_required = true;
    };
    using Job = void (StockCheck::*)(const OfferName&, const OwedAsset&, const std::stop_token&);

    void run_due(SteadyTime Entry::* due, Job job, const std::stop_token& stop);
    bool pause(std::chrono::duration<double> time, const std::stop_token& stop);
    Status walk(const std::string& asset, const OwedAsset& owed, const std::stop_token& stop,
                const std::function<void(const File&)>& visit);
    void count(const OfferName& name, const OwedAsset& owed, const std::stop_token& stop);
    void read(const OfferName& name, const OwedAsset& owed, const std::stop_token& stop);
    void save_report();

    StockSettings settings_;
    OfferStock stock_;
    LoadEditions load_editions_;
    ServiceLog& log_;
    std::mutex mutex_;
    SteadyTime next_report_;
    std::condition_variable_any stopping_;
    std::map<OfferName, Entry> entries_;
    bool has_assets_ = false;  // whether the ledger has answered yet
    std::jthread counter_;
    std::jthread reader_;
};

}  // namespace sanquan::seller
