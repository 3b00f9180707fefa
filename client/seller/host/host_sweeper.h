// Deletes what a host should no longer hold: files whose hosting has ended, raw public data, data whose consent was
// withdrawn for good, and uploads that were given up.
//
// It has a thread of its own, and deletes nothing unless a current node has given it the whole list of hosted assets.
// grammar: FOLDER/hosted/SELLER/left/ASSET   empty; its time is when the host noticed the end
#pragma once

#include <chrono>
#include <map>
#include <stop_token>
#include <string>
#include <thread>

#include "client/seller/host/upload_handler.h"
#include "client/seller/ledger_link.h"

namespace sanquan::seller {

class HostSweeper {
  public:
    // All of them must outlive it.
    HostSweeper(LedgerLink& ledger, UploadHandler& upload_handler, ServiceLog& log,
                std::chrono::milliseconds keep_after_leaving);

  private:
    using Hosted = std::map<std::string, api::HostedAsset>;  // by asset

    void run(const std::stop_token& stop);
    Status sweep(const std::stop_token& stop);
    Status sweep_seller(const std::string& seller, const Hosted& hosted);

    LedgerLink& ledger_;
    UploadHandler& upload_handler_;
    ServiceLog& log_;
    std::chrono::milliseconds keep_;
    std::jthread thread_;
};

}  // namespace sanquan::seller
