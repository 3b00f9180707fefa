// Answers the delivery service's requests: who asks, what the ledger says, which file, and then the delivery. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <mutex>

#include "client/seller/delivery/buyer_limits.h"
#include "client/seller/delivery/download_counts.h"
#include "client/seller/delivery/file_body.h"
#include "client/seller/delivery/first_rows.h"
#include "client/seller/delivery/replay_guard.h"
#include "client/seller/deposit_collector.h"
#include "client/seller/health/offer_watch.h"
#include "client/seller/host/host.h"
#include "client/seller/sealed/sealed_service.h"
#include "client/seller/service_places.h"
#include "client/seller/storage/edition_keeper.h"
#include "client/seller/storage/file_locator.h"

namespace sanquan::seller {

struct DeliverySettings {
    std::filesystem::path folder;
    LedgerLinkSettings ledger;
    std::size_t downloads_per_buyer = 0;
    TimeMs start;  // older requests are refused
    bool keeps_copies = true;
    std::string copy_name = {};
    ServicePlaces places = {};
    std::optional<HostSettings> host = {};
    StockSettings stock = {};
};

class DeliveryService {
  public:
    DeliveryService(DeliverySettings settings, const SigningKey& delivery_key, ServiceLog& log);

    ServerResponse answer(const ServerRequest& request);

    // Whether a current ledger accepts the delivery key, and a host has room for uploads. kLedgerUnavailable, kStoreUnavailable.
    Status check_ready();
    ServiceGauges gauges();

    // Paid calls share the service's ledger link, limits and log. The service must outlive the links.
    CallLinks make_call_links();

  private:
    // A download on its way through the checks.
    struct Attempt {
        const ServerRequest& request;
        FileBodyParts parts;
        boost::json::object problem_members = {};
        HeaderList problem_headers = {};
    };

    Result<ServerResponse> answer_operator(const ServerRequest& request, std::string_view path);
    Status check_ledger();
    Status check_offered(std::string_view query);

    Result<ServerResponse> show_routes(const ServerRequest& request);

    // These six are in delivery_callers.cc.
    static Status check_names(const client::Download& download);
    Result<client::DownloadSigner> verify_for(const std::vector<std::string>& sellers,
                                              Attempt& attempt) const;
    Status identify(Attempt& attempt, const Result<client::Download>& download);
    Status admit_once(Attempt& attempt, const client::DownloadSigner& signer);
    Result<AccessAnswer> ask_about(Attempt& attempt);
    Result<ServerResponse> answer_seller(Attempt& attempt);

    // These three are in delivery_to_visitors.cc.
    Result<ServerResponse> answer_visitor(Attempt& attempt);
    void count_when_sent(FileBodyParts& parts, const AccessAnswer& access);
    Result<ServerResponse> report_downloads(Attempt& attempt);

    [[nodiscard]] const std::string& seller_in(const AccessQuestion& question) const {
        return host_ ? question.hosted_for : ledger_.seller();
    }
    Result<ServerResponse> answer_sample(Attempt& attempt);
    Result<ServerResponse> answer_download(Attempt& attempt);
    Result<ServerResponse> send_permitted(Attempt& attempt, AccessAnswer access);
    Result<ServerResponse> prepare_api(const client::Download& download,
                                       const AccessAnswer& access);
    Result<OfferedFile> open_file(const OfferName& name, std::uint32_t edition,
                                  const std::string& fingerprint);
    Result<ServerResponse> prepare_file(Attempt& attempt, const AccessAnswer& access);
    Result<OfferedFile> open_permitted(const Attempt& attempt, const AccessAnswer& access);
    Result<ServerResponse> prepare_opened(Attempt& attempt, const AccessAnswer& access,
                                          OfferedFile file);

    DeliverySettings settings_;
    ServiceLog& log_;
    LedgerLink ledger_;
    ReplayGuard replays_;
    BuyerLimits limits_;
    FileLocator locator_;
    DownloadCounts counts_{settings_.folder};
    FirstRows first_rows_;
    std::unique_ptr<Host> host_;  // null in a seller's own service
    OfferStock stock_{locator_, host_ ? &host_->files() : nullptr};
    SealedService sealed_{settings_.folder, ledger_, locator_, log_};
    EditionKeeper keeper_{settings_.folder, settings_.ledger.chain.content_hash(), locator_, log_};
    StockCheck check_{settings_.stock, stock_,
                      std::bind_front(&LedgerLink::load_editions, &ledger_), log_};
    OfferWatch offers_{ledger_, stock_, check_, settings_.keeps_copies ? &keeper_ : nullptr, log_};
    DepositCollector deposits_{ledger_, log_};
    std::mutex ready_mutex_;
    SteadyTime ready_checked_;
    Status ready_;
};

}  // namespace sanquan::seller
