// The part of a delivery service that works for other sellers. The service identifies each caller first. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "client/seller/host/host_request.h"
#include "client/seller/host/host_settings.h"
#include "client/seller/host/host_sweeper.h"

namespace sanquan::seller {

struct HostedOffer {
    std::string seller;
    std::string content;  // that a new order would get
};

class Host {
  public:
    // The ledger, the locator and the log must outlive it.
    Host(std::filesystem::path folder, HostSettings settings, LedgerLink& ledger,
         FileLocator& locator, ServiceLog& log);

    HostedFiles& files() { return files_; }

    // For whom it delivers the asset now; those who have uploaded something come first. kFileNotServed if for nobody.
    Result<std::vector<HostedOffer>> load_offers(const std::string& asset);

    // Any verb but kFetch, which is a download.
    Result<boost::json::object> perform(const HostRequest& asked);

  private:
    std::uint64_t quota_of(const std::string& seller);
    boost::json::object list_files(const HostRequest& asked);
    Status remove(const HostRequest& asked);

    std::filesystem::path folder_;
    HostSettings settings_;
    LedgerLink& ledger_;
    ServiceLog& log_;
    HostedFiles files_;
    UploadHandler upload_handler_{files_,
                                  [this](const std::string& seller) { return quota_of(seller); }};
    HostSweeper sweeper_{ledger_, upload_handler_, log_, settings_.keep_after_leaving};
};

}  // namespace sanquan::seller
