// Copies the listed files that were sold, so that their buyers keep them when the seller overwrites them. Any thread.
//
// A small file is copied before its download begins. A thread of low priority copies the others, so that no download waits.
// An S3 object is never copied, because the server's disk may be far smaller than the store.
#pragma once

#include <condition_variable>
#include <deque>
#include <filesystem>
#include <map>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <utility>

#include "client/seller/service_log.h"
#include "client/seller/storage/file_locator.h"
#include "ledger/crypto/digest.h"

namespace sanquan::seller {

class EditionKeeper {
  public:
    // The locator and the log must outlive it.
    EditionKeeper(std::filesystem::path folder, HashAlgorithm algorithm, FileLocator& locator,
                  ServiceLog& log);

    // `file` has this fingerprint. A failure is logged, and the original is served as before.
    void keep(const std::string& asset, const std::string& fingerprint, const OfferedFile& file);
    // Returns at once. Nothing happens unless a listed file on this machine has the fingerprint.
    void keep_later(const std::string& asset, const std::string& fingerprint);

  private:
    using Content = std::pair<std::string, std::string>;  // asset and fingerprint

    bool claim(const Content& content);
    void copy(const Content& content, const OfferedFile& file, const std::stop_token& stop);
    void run(const std::stop_token& stop);

    std::filesystem::path folder_;
    HashAlgorithm algorithm_;
    FileLocator& locator_;
    ServiceLog& log_;
    std::mutex mutex_;
    std::condition_variable_any work_added_;
    std::map<Content, SteadyTime> busy_until_;  // waiting, being copied, or failed a while ago
    std::deque<Content> waiting_;
    std::jthread thread_;
};

}  // namespace sanquan::seller
